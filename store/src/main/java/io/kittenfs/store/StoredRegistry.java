package io.kittenfs.store;

import io.kittenfs.log.CommandLog;
import io.kittenfs.store.command.SaveRegistryCommand;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.wire.cluster.SavedRegistry;

/**
 * The registry of the masters in a store. It belongs to no slot, so clients never see it and it
 * never moves. Methods throw as those of {@link Store} do, but need no free space. Thread-safe.
 */
public final class StoredRegistry {
  private final CommandLog log;
  private final StoreView view;

  StoredRegistry(CommandLog log, StoreView view) {
    this.log = log;
    this.view = view;
  }

  /** The latest registry. */
  public SavedRegistry read() {
    return log.read(view::registry);
  }

  /**
   * The version of the registry, as far as this leader knows. Writes nothing to the log, unlike
   * {@link #read}.
   */
  public long knownVersion() {
    log.requireLeader();
    return view.registry().version();
  }

  /**
   * Replaces the registry. Refused with PRECONDITION_FAILED unless the stored one has the expected
   * version.
   */
  public void replace(long expectedVersion, SavedRegistry next) {
    log.submitAndWait(new SaveRegistryCommand(expectedVersion, next.version(), next.content()));
  }
}
