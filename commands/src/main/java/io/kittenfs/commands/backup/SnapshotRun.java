package io.kittenfs.commands.backup;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.TempFiles;
import io.kittenfs.commands.restic.Blob;
import io.kittenfs.commands.restic.BlobReader;
import io.kittenfs.commands.restic.Lock;
import io.kittenfs.commands.restic.Session;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.commands.snapshots.BackupRepository;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.SnapshotHistory;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Makes one snapshot of a whole store.
 *
 * @param secret of the store, if the caller has it
 * @param isPackToRead selects the packs that are read back first, to find damage
 */
public record SnapshotRun(
    BackupRepository repository,
    BackupSource source,
    FailureLog failures,
    BackupSnapshot.Kind kind,
    Optional<String> secret,
    Predicate<HashCode> isPackToRead) {

  /** Keeps a snapshot small. More damage than this is found again in its turn. */
  private static final int MAX_DAMAGED_PACKS = 1_000;

  /**
   * A snapshot that was made.
   *
   * @param summary the line for the user that sums up what was read
   * @param omissions the line that says what the snapshot lacks
   */
  public record Result(BackupSnapshot snapshot, String summary, String omissions) {}

  /**
   * Runs it.
   *
   * @param store the id of the store
   * @param seen is asked at the end
   */
  public Result run(String store, Lock lock, Supplier<SnapshotHistory.Observations> seen)
      throws IOException {
    Instant time = repository.around().clock().instant().truncatedTo(ChronoUnit.MILLIS);
    TempFiles tempFiles = repository.around().tempFiles();
    SnapshotHistory history = repository.history();
    try (Session session = repository.session(true)) {
      session.check(isPackToRead.or(BackupRepository.damagedPacks(history)::contains));
      // ETags identify a value only within one store.
      Optional<BackupSnapshot> last = history.last(it -> it.isBackup() && it.isOf(store));
      try (SnapshotArchive earlier = last.isPresent() ? readIntactPart(last.get(), session) : null;
          SnapshotWriter writer =
              new SnapshotWriter(
                  session.writer(), tempFiles, Optional.ofNullable(earlier), secret, time)) {
        BackupRun run =
            new BackupRun(
                source, new Selection(), Optional.ofNullable(earlier), failures, tempFiles);
        Manifest manifest = run.write(writer, time);
        if (!manifest.isOfStore(store)) {
          throw new CommandFailure(
              "The store has stopped answering, or another has taken its place.");
        }
        session.commit();
        BackupSnapshot.Facts facts =
            new BackupSnapshot.Facts(
                store,
                kind,
                failures.count() == 0 && manifest.settings().isPresent(),
                writer.objectCount(),
                writer.objectBytes(),
                session.writer().addedBytes(),
                session.damagedPacks().stream().limit(MAX_DAMAGED_PACKS).toList());
        return new Result(
            repository.add(facts, time, writer.tree(), seen.get(), lock),
            run.summary(),
            manifest.omissionsMessage(List.of(), secret.isPresent()));
      }
    }
  }

  /** Leaves out what is damaged or missing in the repository, so that the run saves it again. */
  private SnapshotArchive readIntactPart(BackupSnapshot snapshot, Session session)
      throws IOException {
    BlobReader blobs = session.reader();
    return SnapshotArchive.read(
        snapshot,
        blobs,
        repository.around().tempFiles(),
        new SnapshotArchive.Scope(
            "",
            file ->
                file.chunks().stream()
                    .allMatch(id -> blobs.has(HashCode.fromString(id), Blob.Type.DATA)),
            _ -> {}));
  }
}
