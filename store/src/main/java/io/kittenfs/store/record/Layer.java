package io.kittenfs.store.record;

/**
 * What a generation of a slot contains. The layers have generation numbers of their own: that of
 * the values, with one more bit. So counters, digests, sweeps and snapshots work on each of them.
 */
public enum Layer {
  /** The records that users see. */
  VALUES(0, 1),
  /** Deleted and replaced values that are kept for a while, at most one for each key. */
  KEPT(1 << 31, 3),
  /** The results of writes that their clients may repeat. */
  ANSWERS(1 << 30, 4),

  /**
   * As {@link #KEPT}, but neither a later change nor a full disk displaces them. A key is in at
   * most one of the two.
   */
  HELD(1 << 29, 5),

  /** The last {@link Mark} of each key, in a slot with a horizon. */
  MARKS(1 << 28, 6);

  private final int bit;
  private final byte code;

  /**
   * @param bit generations count up from 0, so none has it
   * @param code of the records in a {@link TransferFormat}
   */
  Layer(int bit, int code) {
    this.bit = bit;
    this.code = (byte) code;
  }

  /**
   * The number of this layer's generation.
   *
   * @param generation that of the values
   */
  public int in(int generation) {
    return generation | bit;
  }

  /** The inverse of {@link #in}. */
  public static int valuesOf(int generation) {
    return generation & ~of(generation).bit;
  }

  /** The layer that has a generation with this number. */
  public static Layer of(int generation) {
    for (Layer layer : values()) {
      if (layer != VALUES && (generation & layer.bit) != 0) {
        return layer;
      }
    }
    return VALUES;
  }

  /** Distinguishes the layers in streams and commands. */
  public byte code() {
    return code;
  }

  /**
   * The layer with this code.
   *
   * @throws IllegalArgumentException when there is none
   */
  public static Layer ofCode(byte code) {
    for (Layer layer : values()) {
      if (layer.code == code) {
        return layer;
      }
    }
    throw new IllegalArgumentException("no layer has code " + code);
  }
}
