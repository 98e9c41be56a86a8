package io.kittenfs.store.record;

import com.google.common.collect.ImmutableList;
import io.kittenfs.model.Origin;
import io.kittenfs.model.Span;
import io.kittenfs.model.Timeline;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Encodes an {@link Origin}, on the disk and between nodes: born(8) traits(1) stored by(1+n) ended
 * by(1+n). With the highest bit of the traits follow: earlier spans(1+16n) since(8) lost(16)
 * expiring since(8) twin(8) added by(1+n) added at(8). With the next bit follow: stored(8)
 * written(8). The id of a deletion stands before "ended by", as 0xff(1) id(8); no name is so long.
 */
final class OriginFormat {
  /** The traits in the order of their bits, from the lowest. */
  private static final ImmutableList<Origin.Trait> TRAITS =
      ImmutableList.of(
          Origin.Trait.HAS_ID,
          Origin.Trait.MARKER,
          Origin.Trait.RESTORED,
          Origin.Trait.HELD,
          Origin.Trait.LINK,
          Origin.Trait.UNDONE);

  private static final int EXTENDED_FLAG = 0x80;
  private static final int DATED_FLAG = 0x40;
  private static final byte DELETION_TAG = (byte) 0xff;

  private OriginFormat() {}

  static int size(Origin origin) {
    return Long.BYTES
        + 3
        + origin.storedBy().length()
        + origin.endedBy().length()
        + (origin.deletion() == 0 ? 0 : 1 + Long.BYTES)
        + (isExtended(origin)
            ? 2
                + (6 + 2 * origin.timeline().earlier().size()) * Long.BYTES
                + origin.added().by().length()
            : 0)
        + (isDated(origin) ? 2 * Long.BYTES : 0);
  }

  private static boolean isDated(Origin origin) {
    return !origin.dates().equals(Origin.WriteTimes.NONE);
  }

  private static boolean isExtended(Origin origin) {
    return origin.twin() != 0
        || !origin.timeline().equals(Timeline.UNINTERRUPTED)
        || !origin.added().equals(Origin.BackupRestore.NONE);
  }

  static byte[] encode(Origin origin) {
    ByteBuffer out = ByteBuffer.allocate(size(origin)).putLong(origin.born());
    int bits = (isExtended(origin) ? EXTENDED_FLAG : 0) | (isDated(origin) ? DATED_FLAG : 0);
    for (Origin.Trait trait : origin.traits()) {
      bits |= 1 << TRAITS.indexOf(trait);
    }
    out.put((byte) bits);
    put(out, origin.storedBy());
    if (origin.deletion() != 0) {
      out.put(DELETION_TAG).putLong(origin.deletion());
    }
    put(out, origin.endedBy());
    if ((bits & EXTENDED_FLAG) != 0) {
      Timeline timeline = origin.timeline();
      out.put((byte) timeline.earlier().size());
      timeline.earlier().forEach(span -> put(out, span));
      put(out.putLong(timeline.since()), timeline.lost());
      put(out.putLong(timeline.expiringSince()).putLong(origin.twin()), origin.added().by());
      out.putLong(origin.added().at());
    }
    if ((bits & DATED_FLAG) != 0) {
      out.putLong(origin.dates().stored()).putLong(origin.dates().written());
    }
    return out.array();
  }

  private static void put(ByteBuffer out, String name) {
    out.put((byte) name.length()).put(name.getBytes(StandardCharsets.US_ASCII));
  }

  private static void put(ByteBuffer out, Span span) {
    out.putLong(span.from()).putLong(span.to());
  }

  /** Reads an origin. Throws any RuntimeException when the bytes are damaged. */
  static Origin decode(ByteBuffer in) {
    long born = in.getLong();
    int bits = in.get();
    Set<Origin.Trait> traits = EnumSet.allOf(Origin.Trait.class);
    traits.removeIf(trait -> (bits & (1 << TRAITS.indexOf(trait))) == 0);
    boolean isExtended = (bits & EXTENDED_FLAG) != 0;
    String storedBy = readText(in);
    long deletion =
        in.get(in.position()) == DELETION_TAG ? in.position(in.position() + 1).getLong() : 0;
    return new Origin(
        born,
        traits,
        storedBy,
        readText(in),
        isExtended ? readTimeline(in) : Timeline.UNINTERRUPTED,
        isExtended ? in.getLong() : 0,
        isExtended
            ? new Origin.BackupRestore(readText(in), in.getLong())
            : Origin.BackupRestore.NONE,
        (bits & DATED_FLAG) == 0
            ? Origin.WriteTimes.NONE
            : new Origin.WriteTimes(in.getLong(), in.getLong()),
        deletion);
  }

  private static Timeline readTimeline(ByteBuffer in) {
    List<Span> earlier = new ArrayList<>();
    for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
      earlier.add(readSpan(in));
    }
    return new Timeline(earlier, in.getLong(), readSpan(in), in.getLong());
  }

  private static Span readSpan(ByteBuffer in) {
    return new Span(in.getLong(), in.getLong());
  }

  private static String readText(ByteBuffer in) {
    byte[] bytes = new byte[Byte.toUnsignedInt(in.get())];
    in.get(bytes);
    return new String(bytes, StandardCharsets.US_ASCII);
  }
}
