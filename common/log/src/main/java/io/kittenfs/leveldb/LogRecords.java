package io.kittenfs.leveldb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.iq80.leveldb.env.Env;
import org.iq80.leveldb.env.SequentialFile;
import org.iq80.leveldb.fileenv.EnvImpl;
import org.iq80.leveldb.impl.LogMonitor;
import org.iq80.leveldb.impl.LogReader;
import org.iq80.leveldb.util.Slice;

/** Reads a log or a manifest of LevelDB, which share their format. */
final class LogRecords {
  /** A record is cut into one fragment for each block that it touches. */
  private static final int BLOCK_BYTES = 32 << 10;

  /** A fragment begins with checksum(4), length(2) and type(1). */
  private static final int FRAGMENT_HEADER_BYTES = 7;

  private LogRecords() {}

  /** Handles one record; returns whether to continue with the next. */
  interface RecordReader {
    boolean read(long offset, Slice record);
  }

  /**
   * The usable beginning of a file.
   *
   * @param length up to the end of the last record that the reader took
   * @param hasMore whether a complete record follows this beginning
   */
  record UsablePrefix(long length, boolean hasMore) {}

  /** Reads what LevelDB's own recovery would, until the reader stops. */
  static UsablePrefix read(Path file, RecordReader reader) throws IOException {
    Env files = EnvImpl.createEnv();
    try (SequentialFile in = files.newSequentialFile(files.toFile(file.toString()))) {
      LogReader records = new LogReader(in, new FailOnReadErrors(), true, 0);
      long end = 0;
      for (Slice record = records.readRecord(); record != null; record = records.readRecord()) {
        if (!reader.read(records.getLastRecordOffset(), record)) {
          return new UsablePrefix(end, true);
        }
        end = recordEndOffset(records.getLastRecordOffset(), record.length());
      }
      return new UsablePrefix(end, false);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /**
   * Throws on a read error. LevelDB's reader would treat the error as the end of the file, and the
   * log would be cut there.
   */
  private static final class FailOnReadErrors implements LogMonitor {
    @Override
    public void corruption(long bytes, String reason) {}

    @Override
    public void corruption(long bytes, Throwable reason) {
      throw new UncheckedIOException(new IOException("A log cannot be read: " + reason, reason));
    }
  }

  private static long recordEndOffset(long offset, int length) {
    long end = offset;
    long left = length;
    do {
      long fragment = Math.min(left, BLOCK_BYTES - end % BLOCK_BYTES - FRAGMENT_HEADER_BYTES);
      end += FRAGMENT_HEADER_BYTES + fragment;
      left -= fragment;
    } while (left > 0);
    return end;
  }
}
