package io.kittenfs.http;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.concurrent.CompletableFuture;

/** Bytes that may still be on their way to this process. Used by one thread at a time. */
public interface NonBlockingChannel extends Closeable {
  /**
   * Reads what has arrived, and may wait for the disk. Returns 0 if nothing has, and -1 at the end.
   */
  int tryRead(ByteBuffer target) throws IOException;

  /** After a read of 0 bytes: completes when another read is worth trying. */
  CompletableFuture<?> readable();

  /** The bytes of a file, which are all there. */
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
