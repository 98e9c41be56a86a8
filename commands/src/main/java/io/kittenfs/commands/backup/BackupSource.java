package io.kittenfs.commands.backup;

import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.InternalKeys;
import java.io.IOException;
import java.util.function.Predicate;

/**
 * The part of a store that a backup reads.
 *
 * @param folder the prefix of the keys
 * @param isPartial whether some disks do not answer, so that the lists lack their keys
 */
public record BackupSource(RemoteKeys keys, String folder, boolean isPartial) {

  /** Finds out whether all disks answer, and reports a failure if only some do. */
  public static BackupSource open(RemoteKeys keys, String folder, FailureLog failures)
      throws IOException {
    try {
      new KeyVersions(keys).requireHistories(folder);
      return new BackupSource(keys, folder, false);
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.UNAVAILABLE)) {
        throw e;
      }
      RemoteKeys survivors = keys.withPartialLists();
      new KeyVersions(survivors).requireHistories(folder);
      failures.add("The objects on some disks are left out", e.getMessage());
      return new BackupSource(survivors, folder, true);
    }
  }

  /**
   * Fails if there is nothing to save, because a backup of the wrong store or folder must not take
   * the place of a good one. A store that was emptied after an earlier backup is not a wrong one.
   */
  void requireObjects(Predicate<String> hasEarlierBackupOfStore) throws IOException {
    if (hasObjects()) {
      return;
    }
    if (!folder.isEmpty()) {
      throw CommandFailure.nothingUnder(ClientCommand.printable(folder));
    }
    if (!hasEarlierBackupOfStore.test(keys.storeId())) {
      throw new CommandFailure(
          "The store has no objects, so no backup was made. If it should have some, check"
              + " KITTEN_URL, and that the store's disks are mounted.",
          CommandFailure.NOT_FOUND);
    }
  }

  /** Whether there is an object, or a former value that a backup saves. */
  public boolean hasObjects() throws IOException {
    return keys.hasAny(folder, this::isOfUser)
        || new KeyVersions(keys)
            .hasAny(
                folder,
                entry ->
                    entry.value() != null
                        && isOfUser(entry.key())
                        && SavedHistory.isSavedAsHistory(entry));
  }

  /** False for the records that the store keeps about buckets and uploads. */
  private boolean isOfUser(String key) {
    return !InternalKeys.isInReservedFolder(key) || !folder.isEmpty();
  }
}
