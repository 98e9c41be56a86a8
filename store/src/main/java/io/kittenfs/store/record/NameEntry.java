package io.kittenfs.store.record;

import com.google.common.primitives.Ints;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.Arrays;

/**
 * An entry of the ordered name index: the slot of a key and every generation that holds it. More
 * than one generation holds a key while a new one is filled beside the visible one, or until an old
 * one is swept.
 *
 * <p>As a row: slot(2), then each generation(4). If any has several records of the key, the slot
 * has its highest bit set, and the number of records(4) of each generation follows at the end.
 *
 * @param slot the slot of the key
 * @param generations their numbers, none twice; shared and never changed
 * @param counts how many records of the key each generation has; shared and never changed
 */
public record NameEntry(int slot, int[] generations, int[] counts) {
  private static final int HAS_COUNTS_BIT = 1 << 15;

  /** The entry of a key that no generation holds. */
  public static NameEntry empty(int slot) {
    return new NameEntry(slot, new int[0], new int[0]);
  }

  /** Whether this generation holds the key. */
  public boolean isIn(int generation) {
    return Ints.contains(generations, generation);
  }

  /** How many records of the key a generation has. */
  public int recordCountIn(int generation) {
    int index = Ints.indexOf(generations, generation);
    return index < 0 ? 0 : counts[index];
  }

  /** The entry with one more record in a generation. */
  public NameEntry withRecordAddedIn(int generation) {
    return isIn(generation)
        ? withCountChangedBy(generation, 1)
        : new NameEntry(
            slot,
            Ints.concat(generations, new int[] {generation}),
            Ints.concat(counts, new int[] {1}));
  }

  /** The entry with one record less in a generation. */
  public NameEntry withRecordRemovedFrom(int generation) {
    if (recordCountIn(generation) > 1) {
      return withCountChangedBy(generation, -1);
    }
    int[] others = Arrays.stream(generations).filter(held -> held != generation).toArray();
    return new NameEntry(slot, others, Arrays.stream(others).map(this::recordCountIn).toArray());
  }

  private NameEntry withCountChangedBy(int generation, int delta) {
    int[] changed = counts.clone();
    changed[Ints.indexOf(generations, generation)] += delta;
    return new NameEntry(slot, generations, changed);
  }

  /** The row, as {@link #decode} reads it. */
  public byte[] encode() {
    boolean hasCounts = counts.length > 0 && Ints.max(counts) > 1;
    int[] numbers = hasCounts ? Ints.concat(generations, counts) : generations;
    ByteBuffer out = ByteBuffer.allocate(Short.BYTES + numbers.length * Integer.BYTES);
    out.putShort((short) (hasCounts ? slot | HAS_COUNTS_BIT : slot)).asIntBuffer().put(numbers);
    return out.array();
  }

  /**
   * Reads a row.
   *
   * @param encoded not null
   * @throws RuntimeException when it is damaged
   */
  public static NameEntry decode(byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    int head = Short.toUnsignedInt(in.getShort());
    boolean hasCounts = head >= HAS_COUNTS_BIT;
    IntBuffer numbers = in.asIntBuffer();
    int[] generations = new int[numbers.remaining() / (hasCounts ? 2 : 1)];
    int[] counts = new int[generations.length];
    numbers.get(generations);
    if (hasCounts) {
      numbers.get(counts);
    } else {
      Arrays.fill(counts, 1);
    }
    return new NameEntry(head & ~HAS_COUNTS_BIT, generations, counts);
  }
}
