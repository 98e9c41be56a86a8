package io.kittenfs.worker.values;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.concurrent.ForkJoinTask;

/**
 * Computes the digest of what is written, for a large value on another core: an MD5 takes as long
 * as receiving and storing. If no core is free, the writer computes it. Used by one thread.
 */
final class ParallelDigest extends FilterOutputStream {
  /** So much is digested in one task. The first block is digested at once, without a buffer. */
  private static final int BLOCK_BYTES = 256 << 10;

  private final MessageDigest digest;
  private long digestedAtOnce;

  /** The block that is being filled, and the one that the task reads. Null for a small value. */
  private byte[] filling;

  private byte[] digesting;
  private int filled;

  /** Null before the first one. */
  private ForkJoinTask<?> task;

  ParallelDigest(OutputStream out, MessageDigest digest) {
    super(out);
    this.digest = digest;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (digestedAtOnce < BLOCK_BYTES) {
      digest.update(bytes, offset, length);
      digestedAtOnce += length;
    } else {
      collect(bytes, offset, length);
    }
    out.write(bytes, offset, length);
  }

  private void collect(byte[] bytes, int offset, int length) {
    if (filling == null) {
      filling = new byte[BLOCK_BYTES];
      digesting = new byte[BLOCK_BYTES];
    }
    for (int done = 0; done < length; ) {
      int count = Math.min(length - done, BLOCK_BYTES - filled);
      System.arraycopy(bytes, offset + done, filling, filled, count);
      filled += count;
      done += count;
      if (filled == BLOCK_BYTES) {
        awaitTask();
        byte[] full = filling;
        filling = digesting;
        digesting = full;
        filled = 0;
        task = ForkJoinTask.adapt(() -> digest.update(full)).fork();
      }
    }
  }

  /** Runs the task on this thread if no other has begun it. */
  private void awaitTask() {
    if (task != null) {
      task.join();
    }
  }

  /** The digest, after the last write. */
  byte[] digest() {
    awaitTask();
    if (filling != null) {
      digest.update(filling, 0, filled);
    }
    return digest.digest();
  }
}
