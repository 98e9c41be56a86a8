package io.kittenfs.e2e.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.e2e.Node;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Freezes a random node for a while, as SIGSTOP does, and then resumes it. At most one node is
 * frozen at any time.
 */
final class RandomPauses implements AutoCloseable {
  private static final int MIN_MILLIS = 100;

  private final List<Node> nodes;
  private final Random random;
  private final int longestMillis;
  private final Semaphore end = new Semaphore(0);
  private final Thread thread = new Thread(this::run, "random-pauses");
  private final AtomicInteger pauses = new AtomicInteger();
  private volatile Throwable failure;

  /**
   * @param nodes that may be frozen
   * @param seed of the choice; a failing test should report it
   * @param longestMillis maximum length of a pause
   */
  RandomPauses(List<Node> nodes, long seed, int longestMillis) {
    this.nodes = nodes;
    this.random = new Random(seed);
    this.longestMillis = longestMillis;
  }

  /** Starts the pauses. */
  RandomPauses start() {
    thread.start();
    return this;
  }

  private void run() {
    try {
      while (!end.tryAcquire(random.nextInt(1_000), TimeUnit.MILLISECONDS)) {
        Node frozen = nodes.get(random.nextInt(nodes.size()));
        frozen.suspend();
        try {
          // Mostly long enough for an election, and sometimes just too short.
          long millis = (long) MIN_MILLIS + random.nextInt(longestMillis - MIN_MILLIS);
          Uninterruptibles.sleepUninterruptibly(millis, TimeUnit.MILLISECONDS);
        } finally {
          frozen.resume();
        }
        pauses.incrementAndGet();
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      failure = e;
    }
  }

  /** The number of finished pauses. */
  int pauses() {
    return pauses.get();
  }

  /** Ends the pauses while no node is frozen, and fails if one could not be frozen or resumed. */
  void stop() {
    close();
    if (failure != null) {
      throw new AssertionError("A node could not be frozen.", failure);
    }
  }

  @Override
  public void close() {
    end.release();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
