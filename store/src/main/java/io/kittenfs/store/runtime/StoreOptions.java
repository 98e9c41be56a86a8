package io.kittenfs.store.runtime;

import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.UpgradeGate;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The options of a store.
 *
 * @param slots the number of slots among which the keys are divided; never changes
 * @param owned whether a new store owns its slots; otherwise each must be assigned to it
 * @param inlineMax the maximum size, in bytes, of values that are stored in their record; larger
 *     ones are stored in a blob
 * @param verifyRate the maximum read rate of the verification of the disk, in bytes per second; 0
 *     for no verification
 * @param pause the time after which the store looks for background work again
 * @param keepDeleted how long deleted and replaced values are kept, queried at each use; zero if
 *     they are not; empty while it is unknown: then new ones are not kept, and the others stay
 * @param upgrade closed while some worker of its cluster may not read all that this one writes
 */
@RecordBuilder
public record StoreOptions(
    int slots,
    boolean owned,
    int inlineMax,
    long verifyRate,
    Duration pause,
    Supplier<Optional<Duration>> keepDeleted,
    ClusterBuckets buckets,
    UpgradeGate upgrade)
    implements StoreOptionsBuilder.With {
  /**
   * The default size, in bytes, up to which a value is stored in its record instead of a file. The
   * measurements behind it are in the package io.kittenfs.store.blob.
   */
  public static final int DEFAULT_INLINE_MAX = 64 << 10;

  /** Options with a pause of one second, and without verification of the disk. */
  public StoreOptions(int slots, boolean owned, int inlineMax) {
    this(
        slots,
        owned,
        inlineMax,
        0,
        Duration.ofSeconds(1),
        () -> Optional.of(Duration.ZERO),
        ClusterBuckets.NONE,
        UpgradeGate.OPEN);
  }

  /** The options of a worker's store of node-local keys. */
  public static StoreOptions ownStore() {
    return new StoreOptions(1, true, DEFAULT_INLINE_MAX);
  }

  /** The options of a store of cluster keys. */
  public static StoreOptions clusterStore() {
    return new StoreOptions(SlotTable.SLOTS, false, DEFAULT_INLINE_MAX);
  }
}
