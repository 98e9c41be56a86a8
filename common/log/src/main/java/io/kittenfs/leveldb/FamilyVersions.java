package io.kittenfs.leveldb;

import com.google.common.primitives.Bytes;
import io.kittenfs.files.IoAction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Counts the changes of some families of rows; a family is all rows whose keys have the same first
 * byte. What was read through one cursor can then be reused for another cursor with the same count.
 * A count is odd during a change. One thread at a time makes changes; any thread may read.
 */
final class FamilyVersions {

  private final byte[] families;

  /** By the position in {@link #families}; replaced, and never modified. */
  private volatile long[] changeCounts;

  FamilyVersions(byte... families) {
    this.families = families.clone();
    this.changeCounts = new long[families.length];
  }

  /**
   * Runs a write, and raises the count of each family that it changes. If the write fails, those
   * counts stay odd, so that nothing read from these families is reused.
   */
  void runWrite(Changes writes, IoAction write) throws IOException {
    long[] during = changeCounts.clone();
    for (ByteBuffer key : writes.rows().keySet()) {
      int position = Bytes.indexOf(families, key.get(0));
      if (position >= 0) {
        during[position] |= 1;
      }
    }
    changeCounts = during;
    write.run();
    changeCounts = Arrays.stream(during).map(count -> count + (count & 1)).toArray();
  }

  /** Notes that all rows were replaced. Nothing may read or write meanwhile. */
  void markAllFamiliesChanged() {
    changeCounts = Arrays.stream(changeCounts).map(count -> (count | 1) + 1).toArray();
  }

  /** The current counts, for {@link #versionsIfUnchangedSince}. */
  long[] currentCounts() {
    return changeCounts;
  }

  /**
   * A function that returns a family's count, or empty if the family is being changed or has
   * changed since the given counts were taken.
   */
  Function<Byte, OptionalLong> versionsIfUnchangedSince(long[] earlierCounts) {
    long[] after = changeCounts;
    return family -> {
      int position = Bytes.indexOf(families, family);
      return earlierCounts[position] == after[position] && after[position] % 2 == 0
          ? OptionalLong.of(after[position])
          : OptionalLong.empty();
    };
  }
}
