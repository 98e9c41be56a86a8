package io.kittenfs.worker.disk;

import io.kittenfs.store.database.StoreDatabases;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Checks the stores that have no other copy, before a start changes anything in their directory.
 */
public final class StartCheck {
  private StartCheck() {}

  /** Throws if a file is missing or cut short, and a start cannot repair that. */
  public static void check(Path dataDirectory) throws IOException {
    Optional<WorkerIdentity.SavedIndexAndView> saved =
        WorkerIdentity.readSaved(dataDirectory).filter(it -> it.index() != null);
    Path own = dataDirectory.resolve("own");
    if (!StoreDatabases.checkFilesAndHasDatabase(own) && saved.isPresent()) {
      throw missingDatabaseException(
          own, "move that folder away, and create the empty file " + own.resolve("db/RUNNING"));
    }
    if (saved.isPresent()) {
      int group = saved.get().index();
      Path solo = dataDirectory.resolve("cluster/" + group);
      // A missing folder is accepted: the start cannot harm any data then, and the master reports
      // the slots as lost.
      if (Files.exists(solo)
          && !StoreDatabases.checkFilesAndHasDatabase(solo)
          && saved.get().view().slots().slotCountOf(group) > 0) {
        throw missingDatabaseException(solo, "move that folder away");
      }
    }
  }

  private static IOException missingDatabaseException(Path store, String howToGiveUpKeys) {
    return new IOException(
        "The database in "
            + store
            + " is missing. Restore it from a backup of the directory. To give up its keys instead, "
            + howToGiveUpKeys
            + ".");
  }
}
