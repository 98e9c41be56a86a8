package io.kittenfs.store.record;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;

/**
 * The kinds of records in a slot: present values, former values, and bookkeeping records. A
 * generation is the set of a slot's records from one clear or import to the next. Each layer is
 * stored as a generation of its own, whose number is that of the values with one more bit set. So
 * counters, digests, sweeps and snapshots work on every layer.
 */
public enum Layer {
  /** The records that users see. */
  VALUES(0, 1),
  /** Deleted and replaced values that are kept for a while, at most one for each key. */
  KEPT(1 << 31, 3),
  /** The results of writes that their clients may repeat. */
  ANSWERS(1 << 30, 4),

  /**
   * Values that a safe_write token has deleted or replaced. Unlike in {@link #KEPT}, a key can have
   * any number of them, and neither a later change nor a full disk removes them.
   */
  HELD(1 << 29, 5),

  /**
   * The last {@link ChangeMark} of each key. Only slots that the feed tracks (those with a horizon)
   * have marks.
   */
  MARKS(1 << 28, 6),
  /**
   * Old versions and delete markers, any number for each key. They stay until they are removed by
   * id.
   */
  VERSIONS(1 << 27, 7),

  /** Events that wait for a webhook, each under the hash of its own name. */
  EVENTS(1 << 26, 8);

  /** The layers with the former values of keys. */
  public static final ImmutableSet<Layer> WITH_FORMER_VALUES =
      Sets.immutableEnumSet(KEPT, HELD, VERSIONS);

  private final int generationBit;
  private final byte code;

  /**
   * @param generationBit marks the layer in a generation number; generations count up from 0, so
   *     none reaches this bit
   * @param code identifies the layer's records in a {@link TransferFormat}
   */
  Layer(int generationBit, int code) {
    this.generationBit = generationBit;
    this.code = (byte) code;
  }

  /**
   * The number of this layer's generation.
   *
   * @param generation the generation of the present values
   */
  public int generationNumber(int generation) {
    return generation | generationBit;
  }

  /**
   * Returns the generation number of the present values, given the generation number of any layer.
   * The inverse of {@link #generationNumber}.
   */
  public static int generationOfPresentValues(int generation) {
    return generation & ~of(generation).generationBit;
  }

  /** The layer that has a generation with this number. */
  public static Layer of(int generation) {
    for (Layer layer : values()) {
      if (layer != VALUES && (generation & layer.generationBit) != 0) {
        return layer;
      }
    }
    return VALUES;
  }

  /**
   * The address (the last part of the database key) under which this layer stores a record. Old
   * versions and held values are stored under the hash of their key combined with their id; the
   * version {@code null} has the id 0. All other records, including held values without an origin,
   * are stored under the plain hash.
   */
  public KeyHash addressOf(Metadata record) {
    KeyHash hash = record.key().hash();
    if (this == VERSIONS) {
      return hash.withId(record.versionId().value());
    }
    return this == HELD && record.origin().born() != 0 ? hash.withId(record.historyId()) : hash;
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
