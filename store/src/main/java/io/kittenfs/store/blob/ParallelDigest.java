package io.kittenfs.store.blob;

import java.security.MessageDigest;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Semaphore;

/**
 * Computes a digest. For a large value it uses another core, because hashing takes as long as
 * receiving and storing. If no core is free, the writing thread does the work. Used by one thread.
 */
public final class ParallelDigest {
  /** The bytes that one task hashes. The first block is hashed at once, without a buffer. */
  private static final int BLOCK_BYTES = 256 << 10;

  private final MessageDigest digest;
  private final Semaphore cores;
  private long bytesHashedInline;

  /**
   * The block that is being filled; the next field is the block that the hashing task reads. Null
   * while this digest has no permit to use another core.
   */
  private byte[] filling;

  private byte[] digesting;
  private int filled;

  /** The task that hashes the last full block; null before the first. */
  private ForkJoinTask<?> task;

  /**
   * @param cores limits how many values have buffers at a time; see {@link #release}
   */
  public ParallelDigest(MessageDigest digest, Semaphore cores) {
    this.cores = cores;
    this.digest = digest;
  }

  /** Adds the next bytes. */
  public void update(byte[] bytes, int offset, int length) {
    if (filling == null && bytesHashedInline >= BLOCK_BYTES && cores.tryAcquire()) {
      filling = new byte[BLOCK_BYTES];
      digesting = new byte[BLOCK_BYTES];
    }
    if (filling == null) {
      digest.update(bytes, offset, length);
      bytesHashedInline += length;
    } else {
      collect(bytes, offset, length);
    }
  }

  private void collect(byte[] bytes, int offset, int length) {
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

  /** Waits for the task, or runs it on this thread if no other thread has begun it. */
  private void awaitTask() {
    if (task != null) {
      task.join();
    }
  }

  /** The digest, after the last write. */
  public byte[] digest() {
    awaitTask();
    if (filling != null) {
      digest.update(filling, 0, filled);
    }
    return digest.digest();
  }

  /**
   * Releases this digest's permit to hash on another core, so that another value can use it. Call
   * this at the end, also after a failure. Idempotent.
   */
  public void release() {
    if (filling != null) {
      filling = null;
      cores.release();
    }
  }
}
