package io.kittenfs.leveldb;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;
import org.iq80.leveldb.env.Env;
import org.iq80.leveldb.env.SequentialFile;
import org.iq80.leveldb.fileenv.EnvImpl;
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
 */
final class LogRecovery {
  private static final Logger LOGGER = LoggerFactory.getLogger(LogRecovery.class);

  /** A batch in a log begins with number(8) and count(4). */
  private static final int BATCH_HEADER_BYTES = 12;

  /** No log is in use: LevelDB refuses the directory, or creates a new database in it. */
  private static final long NONE = Long.MAX_VALUE;

  private final Env files = EnvImpl.createEnv();
  private final Path directory;

  /** Handles one record; returns whether to continue with the next. */
  private interface RecordReader {
    boolean read(long offset, Slice record);
  }

  /** For a directory that is not open in this process; another process may have it open. */
  LogRecovery(Path directory) {
    this.directory = directory;
  }

  /**
   * Cuts the logs durably at their first hole, and logs a warning. Does nothing while another
   * process has the directory open, because this one cannot open it then.
   */
  void cutAtFirstHole() throws IOException {
    try (FileChannel channel =
            FileChannel.open(
                directory.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock()) {
      if (lock != null) {
        cutLogsFrom(oldestLogInUse());
      }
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
      OptionalLong hole =
          readRecords(log, (offset, record) -> follows(order, offset, record.input()));
      if (hole.isPresent()) {
        cut(log, hole.getAsLong());
      }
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

  /** Reads what LevelDB's own recovery would; returns the offset at which the reader stopped. */
  private OptionalLong readRecords(Path file, RecordReader reader) throws IOException {
    try (SequentialFile in = files.newSequentialFile(files.toFile(file.toString()))) {
      LogReader records = new LogReader(in, null, true, 0);
      for (Slice record = records.readRecord(); record != null; record = records.readRecord()) {
        if (!reader.read(records.getLastRecordOffset(), record)) {
          return OptionalLong.of(records.getLastRecordOffset());
        }
      }
      return OptionalLong.empty();
    }
  }

  private static void cut(Path log, long length) throws IOException {
    try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
      LOGGER.warn(
          "The power failed while {} was written; removed {} unsynced bytes after its first gap",
          log,
          channel.size() - length);
      channel.truncate(length);
      channel.force(true);
    }
  }
}
