package io.kittenfs.http;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.concurrent.CompletableFuture;

/**
 * A source of bytes that may not all have arrived in this process yet, and that can be read without
 * waiting for them. Used by one thread at a time.
 */
public interface NonBlockingChannel extends Closeable {
  /**
   * Reads what has arrived, and may wait for the disk. Returns 0 if nothing has, and -1 at the end.
   */
  int tryRead(ByteBuffer target) throws IOException;

  /** After a read of 0 bytes: completes when another read is worth trying. */
  CompletableFuture<?> readable();

  /** Wraps a file. All of its bytes are available, so the result is always readable. */
  static NonBlockingChannel of(ReadableByteChannel file) {
    return new NonBlockingChannel() {
      @Override
      public int tryRead(ByteBuffer target) throws IOException {
        return file.read(target);
      }

      @Override
      public CompletableFuture<?> readable() {
        return CompletableFuture.completedFuture(null);
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }
}
