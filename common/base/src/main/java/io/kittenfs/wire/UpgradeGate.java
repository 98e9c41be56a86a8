package io.kittenfs.wire;

import java.util.function.IntSupplier;

/**
 * The one gate of a rolling upgrade. It opens when all workers of the cluster have reported that
 * they read the format of this release, and then stays open. Whatever the previous release would
 * misread must wait for it.
 */
@FunctionalInterface
public interface UpgradeGate {
  /** The gate of a store or node that shares no data with others. */
  UpgradeGate OPEN = () -> true;

  /**
   * The gate of a node that learns the format of its cluster.
   *
   * @param clusterFormat the newest format that all workers read; 0 while it is unknown
   */
  static UpgradeGate of(IntSupplier clusterFormat) {
    return () -> Releases.isUpgraded(clusterFormat.getAsInt());
  }

  /** Whether all workers run this release. */
  boolean isOpen();

  /** Throws CONFLICT unless all workers run this release. */
  default void require() {
    if (!isOpen()) {
      throw Releases.notUpgraded();
    }
  }
}
