package io.kittenfs.leveldb;

import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Detects that LevelDB began a new log, which LevelDB does not report. After each write it reads
 * the next header of the newest log that it knows: if the write is not there, it went to a new log.
 * This is exact and costs one read of a few bytes; listing the directory would cost more with every
 * table. Used by one thread at a time, except for {@link #logSizeBytes}.
 *
 * <p>A log consists of blocks of 32 KiB, and a block of chunks, which never cross its end:
 * checksum(4) length(2, little-endian) type(1) data. If a batch has several chunks, only the last
 * one has type 4.
 */
final class LogFollower implements Closeable {
  private static final int BLOCK_BYTES = 32 << 10;
  private static final int HEADER_BYTES = 7;
  private static final byte NO_CHUNK = 0;
  private static final byte WHOLE_BATCH_CHUNK = 1;
  private static final byte LAST_CHUNK = 4;

  private final Path directory;
  private final ByteBuffer header =
      ByteBuffer.allocateDirect(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  private FileChannel log;
  private long end;
  private volatile long logSizeBytes;

  /** Starts with the newest log of a database that was just opened. */
  LogFollower(Path directory) throws IOException {
    this.directory = directory;
    open();
  }

  /** Whether the latest write began a new log. Call this after every write. */
  boolean sawNewLog() throws IOException {
    if (skipBatch()) {
      return false;
    }
    log.close();
    open();
    return true;
  }

  /** The size of the log of the latest write. */
  long logSizeBytes() {
    return logSizeBytes;
  }

  private FileChannel openNewest() throws IOException {
    try {
      return FileChannel.open(LogFiles.newest(directory), StandardOpenOption.READ);
    } catch (NoSuchFileException | FileNotFoundException e) {
      // A compaction has just replaced the log. One retry is enough, because no further log can
      // begin before the current write ends.
      return FileChannel.open(LogFiles.newest(directory), StandardOpenOption.READ);
    }
  }

  private void open() throws IOException {
    log = openNewest();
    end = 0;
    logSizeBytes = 0;
    while (skipBatch()) {
      // The next write will be after the last batch.
    }
  }

  /** Skips the next batch, which has one or more chunks; returns false when there is none. */
  private boolean skipBatch() throws IOException {
    while (readHeader()) {
      byte type = header.get(HEADER_BYTES - 1);
      if (type == NO_CHUNK) {
        return false;
      }
      end += HEADER_BYTES + Short.toUnsignedInt(header.getShort(HEADER_BYTES - 3));
      long left = BLOCK_BYTES - end % BLOCK_BYTES;
      if (left < HEADER_BYTES) {
        end += left;
      }
      if (type == WHOLE_BATCH_CHUNK || type == LAST_CHUNK) {
        logSizeBytes = end;
        return true;
      }
    }
    return false;
  }

  private boolean readHeader() throws IOException {
    header.clear();
    return log.read(header, end) == HEADER_BYTES;
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}
