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
  private final Semaphore corePermits;
  private long bytesHashedInline;

  /**
   * The block that is being filled; the next field is the block that the hashing task reads. Null
   * while this digest has no permit to use another core.
   */
  private byte[] blockBeingFilled;

  private byte[] blockBeingHashed;
  private int filledBytes;

  /** The task that hashes the last full block; null before the first. */
  private ForkJoinTask<?> task;

  /**
   * @param corePermits limits how many values have buffers at a time; see {@link #release}
   */
  public ParallelDigest(MessageDigest digest, Semaphore corePermits) {
    this.corePermits = corePermits;
    this.digest = digest;
  }

  /** Adds the next bytes. */
  public void update(byte[] bytes, int offset, int length) {
    if (blockBeingFilled == null && bytesHashedInline >= BLOCK_BYTES && corePermits.tryAcquire()) {
      blockBeingFilled = new byte[BLOCK_BYTES];
      blockBeingHashed = new byte[BLOCK_BYTES];
    }
    if (blockBeingFilled == null) {
      digest.update(bytes, offset, length);
      bytesHashedInline += length;
    } else {
      collect(bytes, offset, length);
    }
  }

  private void collect(byte[] bytes, int offset, int length) {
    for (int done = 0; done < length; ) {
      int count = Math.min(length - done, BLOCK_BYTES - filledBytes);
      System.arraycopy(bytes, offset + done, blockBeingFilled, filledBytes, count);
      filledBytes += count;
      done += count;
      if (filledBytes == BLOCK_BYTES) {
        awaitTask();
        byte[] full = blockBeingFilled;
        blockBeingFilled = blockBeingHashed;
        blockBeingHashed = full;
        filledBytes = 0;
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
    if (blockBeingFilled != null) {
      digest.update(blockBeingFilled, 0, filledBytes);
    }
    return digest.digest();
  }

  /**
   * Releases this digest's permit to hash on another core, so that another value can use it. Call
   * this at the end, also after a failure. Idempotent.
   */
  public void release() {
    if (blockBeingFilled != null) {
      blockBeingFilled = null;
      corePermits.release();
    }
  }
}
