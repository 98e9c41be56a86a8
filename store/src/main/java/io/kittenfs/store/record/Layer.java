package io.kittenfs.store.record;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;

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
   * As {@link #KEPT}, but any number for each key. Neither a later change nor a full disk displaces
   * them.
   */
  HELD(1 << 29, 5),

  /** The last {@link ChangeMark} of each key, in a slot with a horizon. */
  MARKS(1 << 28, 6),
  /**
   * Old versions and delete markers, any number for each key. They stay until they are removed by
   * id.
   */
  VERSIONS(1 << 27, 7),

  /** Events that wait for a webhook, each under the hash of its own name. */
  EVENTS(1 << 26, 8);

  /** The layers with the former values of keys. */
  public static final ImmutableSet<Layer> FORMER = Sets.immutableEnumSet(KEPT, HELD, VERSIONS);

  private final int bit;
  private final byte code;

  /**
   * @param bit marks the layer in a generation number; generations count up from 0, so none reaches
   *     this bit
   * @param code identifies the layer's records in a {@link TransferFormat}
   */
  Layer(int bit, int code) {
    this.bit = bit;
    this.code = (byte) code;
  }

  /**
   * The number of this layer's generation.
   *
   * @param generation the generation of the present values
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

  /**
   * Where a record lies in this layer. A value that an earlier release has held lies under the hash
   * of its key, and the version {@code null} under the id 0.
   */
  public KeyHash addressOf(Metadata record) {
    KeyHash hash = record.key().hash();
    if (this == VERSIONS) {
      return hash.withId(record.versionId().value());
    }
    return this == HELD && record.origin().born() != 0 ? hash.withId(record.id()) : hash;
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
