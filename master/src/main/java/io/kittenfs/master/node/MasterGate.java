package io.kittenfs.master.node;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.UpgradeGate;
import java.util.List;

/** The gate of a rolling upgrade on a master, which can name the workers that keep it closed. */
record MasterGate(MasterNode node) implements UpgradeGate {
  @Override
  public boolean isOpen() {
    return Releases.isUpgraded(node.view().format());
  }

  /** Throws CONFLICT with the workers that are behind, or UNAVAILABLE if none of them is known. */
  @Override
  public void require() {
    RegistrySnapshot now = node.withStore(store -> store.registry().snapshot());
    if (!isOpen()) {
      List<Member> behind = now.workersNotUpgraded();
      throw behind.isEmpty()
          ? new KittenException(
              ErrorCode.UNAVAILABLE,
              "This server waits for a disk to report. Start one, and try again. Nothing was changed.")
          : Releases.notUpgraded(behind);
    }
  }
}
