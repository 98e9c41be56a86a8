package io.kittenfs.leveldb;

import io.kittenfs.files.RunningFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.iq80.leveldb.util.SliceInput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cuts the logs of a LevelDB directory at their first hole. A loss of power may take any page that
 * was not synced, from the middle of a log as well as from the end of an older one. LevelDB skips
 * what it cannot read and continues behind it, so it would keep a later write and lose an earlier
 * one. After the cut, the database is in the state after one of its writes. Neither the missing nor
 * the removed writes were ever synced.
 *
 * <p>A killed process can only leave half a record at the end, which is cut, too: the native engine
 * would refuse it. Any other hole is damage. Skipping it would bring overwritten values back.
 */
final class LogRecovery {
  private static final Logger LOGGER = LoggerFactory.getLogger(LogRecovery.class);

  /** A batch in a log begins with number(8) and count(4). */
  private static final int BATCH_HEADER_BYTES = 12;

  private final Path directory;
  private final RunningFile running;

  /** For a directory that is not open in this process; another process may have it open. */
  LogRecovery(Path directory, RunningFile running) {
    this.running = running;
    this.directory = directory;
  }

  /**
   * Cuts the logs durably at their first hole, and logs a warning. Does nothing while another
   * process has the directory open, because this one cannot open it then.
   *
   * @throws DamagedDatabaseException when no crash explains a hole
   */
  void run() throws IOException {
    try (FileChannel channel =
            FileChannel.open(
                directory.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock()) {
      if (lock != null) {
        Optional<DatabaseFiles.Manifest> manifest = DatabaseFiles.check(directory, running);
        if (manifest.isPresent()) {
          CurrentFile.restore(manifest.get().file());
          truncateLogsFrom(manifest.get().oldestLog());
        }
      }
    } catch (OverlappingFileLockException e) {
      // This process has the directory open already, so the engine will refuse to open it again.
    }
  }

  private void truncateLogsFrom(long oldestLogNumber) throws IOException {
    BatchOrder order = new BatchOrder();
    List<Path> logs =
        LogFiles.list(directory).stream()
            .filter(log -> LogFiles.number(log) >= oldestLogNumber)
            .toList();
    if (!logs.isEmpty() && LogFiles.number(logs.get(0)) != oldestLogNumber) {
      // The oldest log in use is missing, with everything in it.
      order.startLog();
    }
    for (Path log : logs) {
      order.startLog();
      truncate(
          log,
          LogRecords.read(
              log, (offset, record) -> followsPreviousBatch(order, offset, record.input())));
    }
  }

  private static boolean followsPreviousBatch(BatchOrder order, long offset, SliceInput batch) {
    return batch.available() < BATCH_HEADER_BYTES
        || order.followsPreviousBatch(offset, batch.readLong(), batch.readInt());
  }

  private void truncate(Path log, LogRecords.UsablePrefix usable) throws IOException {
    long rest = Files.size(log) - usable.length();
    if (rest == 0) {
      return;
    }
    boolean isDamaged =
        usable.hasMore()
            ? !running.indicatesPowerLoss()
            : running.wasClosed() && !hasOnlyZerosFrom(log, usable.length());
    if (isDamaged) {
      throw new DamagedDatabaseException(
          log + " cannot be read from byte " + usable.length() + " on." + DatabaseFiles.REMEDY);
    }
    if (usable.hasMore()) {
      LOGGER.warn(
          "The power failed while {} was written; removed {} unsynced bytes after its first gap",
          log,
          rest);
    }
    try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
      channel.truncate(usable.length());
      channel.force(true);
    }
  }

  /** Whether only zeros follow, as where the native engine has allocated space ahead. */
  private static boolean hasOnlyZerosFrom(Path log, long startOffset) throws IOException {
    try (InputStream rest = new BufferedInputStream(Files.newInputStream(log))) {
      rest.skipNBytes(startOffset);
      int next = rest.read();
      while (next == 0) {
        next = rest.read();
      }
      return next < 0;
    }
  }
}
