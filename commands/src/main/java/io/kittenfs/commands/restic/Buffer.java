package io.kittenfs.commands.restic;

import com.google.common.io.ByteSink;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import io.kittenfs.commands.TempFiles;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Bytes of any number: in memory up to the size of a chunk, and beyond that in a temporary file.
 * Not thread-safe.
 */
public final class Buffer extends ByteSink implements Closeable {
  /** A chunk, with room for what compression and encryption may add. */
  static final int MAX_BYTES_IN_MEMORY = PackWriter.CHUNK_BYTES + (64 << 10);

  private final TempFiles tempFiles;
  private byte[] memory = {};
  private long size;

  /** The file and its stream are null while the bytes are in memory. */
  private Path file;

  private OutputStream fileStream;

  Buffer(TempFiles tempFiles) {
    this.tempFiles = tempFiles;
  }

  static Buffer of(byte[] bytes, TempFiles tempFiles) {
    Buffer buffer = new Buffer(tempFiles);
    buffer.memory = bytes;
    buffer.size = bytes.length;
    return buffer;
  }

  /** Fills a buffer. */
  interface Filler {
    void fill(Buffer buffer) throws IOException;
  }

  /** Returns a new buffer, which the caller closes, or leaves nothing behind. */
  static Buffer filledBy(TempFiles tempFiles, Filler filler) throws IOException {
    Buffer buffer = new Buffer(tempFiles);
    try {
      filler.fill(buffer);
      return buffer;
    } catch (IOException | RuntimeException e) {
      try (buffer) {
        throw e;
      }
    }
  }

  /** Drops what the buffer has. The stream need not be closed. */
  @Override
  public OutputStream openStream() throws IOException {
    close();
    return new OutputStream() {
      @Override
      public void write(int oneByte) throws IOException {
        append(new byte[] {(byte) oneByte}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        append(bytes, offset, length);
      }
    };
  }

  private void append(byte[] bytes, int offset, int length) throws IOException {
    if (file == null && size + length > MAX_BYTES_IN_MEMORY) {
      file = tempFiles.create();
      fileStream = new BufferedOutputStream(Files.newOutputStream(file), 64 << 10);
      fileStream.write(memory, 0, (int) size);
      memory = new byte[0];
    }
    if (file != null) {
      fileStream.write(bytes, offset, length);
    } else {
      if (size + length > memory.length) {
        memory =
            Arrays.copyOf(memory, Math.clamp(2 * size, (int) size + length, MAX_BYTES_IN_MEMORY));
      }
      System.arraycopy(bytes, offset, memory, (int) size, length);
    }
    size += length;
  }

  long size() {
    return size;
  }

  /** The bytes so far. They can be read until the buffer is written to again, or closed. */
  public ByteSource bytes() throws IOException {
    if (file == null) {
      return ByteSource.wrap(memory).slice(0, size);
    }
    fileStream.flush();
    return MoreFiles.asByteSource(file);
  }

  /** Drops the bytes. The buffer can be used again. */
  @Override
  public void close() throws IOException {
    size = 0;
    if (file != null) {
      try (OutputStream _ = fileStream) {
        Files.delete(file);
      } finally {
        file = null;
      }
    }
  }
}
