package io.kittenfs.store.record;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import com.google.common.primitives.Bytes;
import io.kittenfs.model.Span;
import io.kittenfs.model.history.Gap;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Stream;

/**
 * The format of the rows with the {@link Gap}s of each top-level folder. For each gap: prefix(2+n)
 * from(8) to(8).
 */
public final class GapRows {
  /** The longest folder name with a row of its own. No bucket has a longer name. */
  private static final int MAX_NAME_LENGTH = 63;

  private GapRows() {}

  /**
   * The folder whose row has the gaps of a prefix, with its slash; empty text for all other keys.
   */
  public static String folderOf(String prefix) {
    int slash = prefix.indexOf('/');
    return slash > MAX_NAME_LENGTH ? "" : prefix.substring(0, slash + 1);
  }

  public static byte[] encode(List<Gap> gaps) {
    ByteArrayDataOutput out = ByteStreams.newDataOutput();
    for (Gap gap : gaps) {
      byte[] prefix = gap.prefix().getBytes(StandardCharsets.UTF_8);
      out.writeShort(prefix.length);
      out.write(prefix);
      out.writeLong(gap.span().from());
      out.writeLong(gap.span().to());
    }
    return out.toByteArray();
  }

  /** Reads a row; null stands for no gaps. */
  public static List<Gap> decode(byte[] row) {
    List<Gap> gaps = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(row == null ? new byte[0] : row);
    while (in.hasRemaining()) {
      byte[] prefix = new byte[in.getShort()];
      in.get(prefix);
      gaps.add(
          Gap.of(new String(prefix, StandardCharsets.UTF_8), new Span(in.getLong(), in.getLong())));
    }
    return gaps;
  }

  /** The gaps of each folder among the resident rows of a store. */
  public static Stream<List<Gap>> all(NavigableMap<byte[], byte[]> resident) {
    byte[] prefix = RowKeys.gaps("");
    return resident.subMap(prefix, Bytes.concat(prefix, new byte[] {(byte) 0xff})).values().stream()
        .map(row -> Formats.decode(row, GapRows::decode));
  }
}
