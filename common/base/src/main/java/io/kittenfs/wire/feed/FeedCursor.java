package io.kittenfs.wire.feed;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.base.Preconditions;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Key;
import io.kittenfs.model.cluster.SlotTable;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * A consumer's place in the feed of changes, with one position for each slot. A single version
 * number for all slots would miss changes, because each store takes its versions from its own
 * clock.
 */
public record FeedCursor(List<FeedPosition> slots) {
  private static final int FORMAT = 1;

  /** Copies the list. */
  public FeedCursor {
    slots = List.copyOf(slots);
  }

  /** The same position in all slots. */
  public static FeedCursor of(FeedPosition position) {
    return new FeedCursor(Collections.nCopies(SlotTable.SLOTS, position));
  }

  /**
   * This cursor as text: compressed, and in URL-safe Base64. Each slot refers to its position by a
   * number, and each distinct position is written out only at its first use.
   */
  @JsonValue
  public String text() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Map<FeedPosition, Integer> numbers = new HashMap<>();
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
      out.writeByte(FORMAT);
      for (FeedPosition position : slots) {
        boolean isFirst = numbers.putIfAbsent(position, numbers.size()) == null;
        out.writeShort(numbers.get(position));
        if (isFirst) {
          out.writeLong(position.version());
          out.writeLong(position.backlog());
          out.writeUTF(position.after());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
  }

  /**
   * The inverse of {@link #text}.
   *
   * @throws KittenException INVALID_REQUEST for any other text
   */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static FeedCursor parse(String text) {
    try (DataInputStream in =
        new DataInputStream(
            new BufferedInputStream(
                new InflaterInputStream(
                    new ByteArrayInputStream(Base64.getUrlDecoder().decode(text)))))) {
      Preconditions.checkArgument(in.readByte() == FORMAT);
      List<FeedPosition> known = new ArrayList<>();
      List<FeedPosition> slots = new ArrayList<>();
      while (slots.size() < SlotTable.SLOTS) {
        int number = in.readUnsignedShort();
        if (number == known.size()) {
          known.add(new FeedPosition(in.readLong(), in.readLong(), in.readUTF()));
        }
        Preconditions.checkArgument(
            number < known.size() && known.get(number).after().length() <= Key.MAX_BYTES);
        slots.add(known.get(number));
      }
      // Reading to the end of the stream also makes the inflater verify its checksum.
      Preconditions.checkArgument(in.read() < 0);
      return new FeedCursor(slots);
    } catch (IOException | IllegalArgumentException e) {
      throw KittenException.invalid(
          "The parameter ?since= must be now, start, or a cursor exactly as it was returned.");
    }
  }
}
