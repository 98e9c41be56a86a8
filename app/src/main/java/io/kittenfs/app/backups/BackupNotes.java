package io.kittenfs.app.backups;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.snapshots.Stop;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.files.TextFile;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.backup.BackupStatus;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a server remembers of its backups across a restart, in a file of its directory. The
 * repository has all that matters, so the file may be deleted.
 *
 * @param hasRepository whether the target has had a repository, so that none is made if it is gone
 * @param since from when a backup was expected, if there is none
 * @param last the last complete backup; may be null
 * @param stop why no snapshot is removed; may be null
 * @param stoppedAt the id of the snapshot that a confirmation of that stop names; may be null
 * @param damage what the last check of all snapshots has found; may be null
 */
@RecordBuilder
record BackupNotes(
    String target,
    boolean hasRepository,
    Instant since,
    BackupStatus.Backup last,
    Stop stop,
    String stoppedAt,
    String damage)
    implements BackupNotesBuilder.With {

  static final String FILE = "backups.json";

  /** The file with the id of the snapshot up to which somebody has confirmed that all is right. */
  static final String CONFIRMATION_FILE = "backups-confirmed";

  private static final Logger LOGGER = LoggerFactory.getLogger(BackupNotes.class);

  static BackupNotes first(String target, Instant now) {
    return new BackupNotes(target, false, now, null, null, null, null);
  }

  /** Empty if the directory has none that can be read. */
  static Optional<BackupNotes> readIn(Path directory) {
    try {
      return Optional.of(
          WireJson.read(Files.readAllBytes(directory.resolve(FILE)), BackupNotes.class));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Only logs a failure, because a bad disk is no reason to do without backups. */
  void writeTo(Path directory) {
    try {
      SyncedFile.replace(directory.resolve(FILE), WireJson.write(this));
    } catch (IOException e) {
      LOGGER.warn("{} cannot be written: {}", FILE, CommandFailure.of(e).getMessage());
    }
  }

  /** The snapshot that was confirmed last in a directory. */
  static Optional<HashCode> confirmedIn(Path directory) {
    try {
      return Optional.of(
          HashCode.fromString(TextFile.readValue(directory.resolve(CONFIRMATION_FILE))));
    } catch (IOException | IllegalArgumentException | KittenException e) {
      return Optional.empty();
    }
  }
}
