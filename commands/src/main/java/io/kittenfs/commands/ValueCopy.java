package io.kittenfs.commands;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.client.internal.CheckedStream;
import io.kittenfs.client.internal.ValueChangedException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Copies a value to a stream. For a large value, a second thread writes each block while the next
 * is received and hashed, because both take about as long.
 */
final class ValueCopy {
  static final int BLOCK_BYTES = 512 << 10;

  /** How long a block is filled. A slow source must not look like a silent one to the target. */
  private static final Duration MAX_FILL_TIME = Duration.ofMillis(50);

  private ValueCopy() {}

  /**
   * Copies all bytes. When this returns or throws, nothing writes to the stream any more.
   *
   * @param expectedSize only chooses the buffers
   */
  static void copy(InputStream in, long expectedSize, OutputStream out) throws IOException {
    if (expectedSize > BLOCK_BYTES) {
      copyInTwoThreads(in, out);
      return;
    }
    byte[] block = new byte[Math.clamp(expectedSize, 1, BLOCK_BYTES)];
    for (int count = fill(block, in); count > 0; count = fill(block, in)) {
      out.write(block, 0, count);
    }
  }

  private static void copyInTwoThreads(InputStream in, OutputStream out) throws IOException {
    byte[][] blocks = new byte[2][BLOCK_BYTES];
    try (ExecutorService writer = Executors.newSingleThreadExecutor()) {
      for (int turn = 0, count = fill(blocks[0], in); count > 0; turn = 1 - turn) {
        Future<?> write = writer.submit(writeOf(blocks[turn], count, out));
        try {
          count = fill(blocks[1 - turn], in);
        } finally {
          await(write);
        }
      }
    }
  }

  private static Callable<Void> writeOf(byte[] block, int count, OutputStream out) {
    return () -> {
      out.write(block, 0, count);
      return null;
    };
  }

  private static void await(Future<?> write) throws IOException {
    try {
      Uninterruptibles.getUninterruptibly(write);
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw (IOException) e.getCause();
    }
  }

  /**
   * Returns the number of bytes that it has read; 0 at the end. Throws a {@link CommandFailure}, so
   * that callers can tell a failure of the node from one of the output.
   */
  private static int fill(byte[] block, InputStream value) throws CommandFailure {
    long deadline = System.nanoTime() + MAX_FILL_TIME.toNanos();
    int count = 0;
    try {
      while (count == 0 || (count < block.length && System.nanoTime() - deadline < 0)) {
        int more = value.read(block, count, block.length - count);
        if (more < 0) {
          break;
        }
        count += more;
      }
      return count;
    } catch (CheckedStream.DamagedException | ValueChangedException e) {
      throw CommandFailure.of(e);
    } catch (IOException e) {
      throw new CommandFailure(
          "the object broke off ("
              + e.getMessage()
              + "). kittenfs status shows whether it is damaged.");
    }
  }
}
