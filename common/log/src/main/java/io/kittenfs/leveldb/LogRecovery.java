package io.kittenfs.leveldb;

import io.kittenfs.files.RunningFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.iq80.leveldb.env.Env;
import org.iq80.leveldb.env.SequentialFile;
import org.iq80.leveldb.fileenv.EnvImpl;
import org.iq80.leveldb.impl.LogMonitor;
import org.iq80.leveldb.impl.LogReader;
import org.iq80.leveldb.impl.VersionEdit;
import org.iq80.leveldb.util.Slice;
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

  /** A record is cut into one fragment for each block that it touches. */
  private static final int BLOCK_BYTES = 32 << 10;

  /** A fragment begins with checksum(4), length(2) and type(1). */
  private static final int FRAGMENT_HEADER_BYTES = 7;

  /** No log is in use: LevelDB refuses the directory, or creates a new database in it. */
  private static final long NONE = Long.MAX_VALUE;

  private final Env files = EnvImpl.createEnv();
  private final Path directory;
  private final RunningFile running;

  /** Handles one record; returns whether to continue with the next. */
  private interface RecordReader {
    boolean read(long offset, Slice record);
  }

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
        cutLogsFrom(oldestLogInUse());
      }
    } catch (OverlappingFileLockException e) {
      // This process has it open, so the engine refuses it.
    }
  }

  private void cutLogsFrom(long oldest) throws IOException {
    BatchOrder order = new BatchOrder();
    List<Path> logs =
        LogFiles.list(directory).stream().filter(log -> LogFiles.number(log) >= oldest).toList();
    if (!logs.isEmpty() && LogFiles.number(logs.get(0)) != oldest) {
      // The oldest log in use is missing, with everything in it.
      order.startLog();
    }
    for (Path log : logs) {
      order.startLog();
      cut(log, readRecords(log, (offset, record) -> follows(order, offset, record.input())));
    }
  }

  private static boolean follows(BatchOrder order, long offset, SliceInput batch) {
    return batch.available() < BATCH_HEADER_BYTES
        || order.follows(offset, batch.readLong(), batch.readInt());
  }

  /**
   * The number of the log that the manifest names. The content of older logs is in synced tables.
   */
  private long oldestLogInUse() throws IOException {
    Path current = directory.resolve("CURRENT");
    if (!Files.exists(current)) {
      return NONE;
    }
    Path manifest = directory.resolve(Files.readString(current, StandardCharsets.US_ASCII).strip());
    if (!Files.isRegularFile(manifest)) {
      return NONE;
    }
    long[] oldest = {NONE};
    readRecords(
        manifest,
        (offset, record) -> {
          Long number = new VersionEdit(record).getLogNumber();
          oldest[0] = number == null ? oldest[0] : number;
          return true;
        });
    return oldest[0];
  }

  /**
   * The usable beginning of a file.
   *
   * @param length up to the end of the last record that the reader took
   * @param hasMore whether a complete record lies behind that
   */
  private record Prefix(long length, boolean hasMore) {}

  /** Reads what LevelDB's own recovery would, until the reader stops. */
  private Prefix readRecords(Path file, RecordReader reader) throws IOException {
    try (SequentialFile in = files.newSequentialFile(files.toFile(file.toString()))) {
      LogReader records = new LogReader(in, new FailOnReadErrors(), true, 0);
      long end = 0;
      for (Slice record = records.readRecord(); record != null; record = records.readRecord()) {
        if (!reader.read(records.getLastRecordOffset(), record)) {
          return new Prefix(end, true);
        }
        end = endOf(records.getLastRecordOffset(), record.length());
      }
      return new Prefix(end, false);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** The reader takes a read that fails for the end of the file, which must not be cut there. */
  private static final class FailOnReadErrors implements LogMonitor {
    @Override
    public void corruption(long bytes, String reason) {}

    @Override
    public void corruption(long bytes, Throwable reason) {
      throw new UncheckedIOException(new IOException("A log cannot be read: " + reason, reason));
    }
  }

  private static long endOf(long offset, int length) {
    long end = offset;
    long left = length;
    do {
      long fragment = Math.min(left, BLOCK_BYTES - end % BLOCK_BYTES - FRAGMENT_HEADER_BYTES);
      end += FRAGMENT_HEADER_BYTES + fragment;
      left -= fragment;
    } while (left > 0);
    return end;
  }

  private void cut(Path log, Prefix usable) throws IOException {
    long rest = Files.size(log) - usable.length();
    if (rest == 0) {
      return;
    }
    boolean isDamaged =
        usable.hasMore()
            ? !running.indicatesPowerLoss()
            : running.wasClosed() && !isBlank(log, usable.length());
    if (isDamaged) {
      throw new DamagedDatabaseException(
          log
              + " cannot be read from byte "
              + usable.length()
              + " on. Restore a backup. To give up the writes from there on instead, put an"
              + " empty file RUNNING beside it, replacing any that is there.");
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
  private static boolean isBlank(Path log, long from) throws IOException {
    try (InputStream rest = new BufferedInputStream(Files.newInputStream(log))) {
      rest.skipNBytes(from);
      int next = rest.read();
      while (next == 0) {
        next = rest.read();
      }
      return next < 0;
    }
  }
}
