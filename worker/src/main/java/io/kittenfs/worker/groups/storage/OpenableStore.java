package io.kittenfs.worker.groups.storage;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.LogStatus;
import io.kittenfs.store.Store;
import io.kittenfs.store.keys.StoreAccess;
import io.kittenfs.tasks.Openable;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;

/** A store of a worker, open or closed. Safe for use by many threads. */
public final class OpenableStore extends Openable<Store> implements StoreAccess {
  /** Creates a closed store. */
  public OpenableStore(Opener<Store> opener, Scheduler scheduler) {
    super(opener, scheduler);
  }

  /** Whether the store is open but refuses writes, because its disk failed. */
  public boolean hasFailed() {
    return applyIfOpen(Store::logStatus)
        .filter(log -> log.role() == LogStatus.Role.STOPPED)
        .isPresent();
  }

  @Override
  public void with(Use<Store> use) throws IOException {
    if (!use(use)) {
      throw closedException();
    }
  }

  /** The refusal of a store that is not open. */
  public static KittenException closedException() {
    return new KittenException(
        ErrorCode.UNAVAILABLE,
        "This disk's database is closed. Open it with POST /worker/INDEX at its port;"
            + " GET /getindex returns the index.");
  }
}
