package io.kittenfs.e2e.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.e2e.Node;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Kills a random node every few seconds, as {@code kill -9} does, and restarts it with its data. At
 * most one node is down at any time, because it must be healthy before the next is killed.
 */
final class RandomKills implements AutoCloseable {
  private static final long MAX_PAUSE_MILLIS = 2_000;

  private final Supplier<List<Node>> nodes;
  private final Random random;
  private final Semaphore end = new Semaphore(0);
  private final Thread thread = new Thread(this::run, "random-kills");
  private volatile Throwable failure;
  private final AtomicInteger kills = new AtomicInteger();

  /**
   * @param nodes that may be killed now
   * @param seed of the choice; a failing test should report it
   */
  RandomKills(Supplier<List<Node>> nodes, long seed) {
    this.nodes = nodes;
    this.random = new Random(seed);
  }

  /** Starts the kills. */
  RandomKills start() {
    thread.start();
    return this;
  }

  private void run() {
    try {
      while (!end.tryAcquire(
          500 + random.nextInt((int) MAX_PAUSE_MILLIS - 500), TimeUnit.MILLISECONDS)) {
        List<Node> candidates = nodes.get();
        Node victim = candidates.get(random.nextInt(candidates.size()));
        victim.kill();
        kills.incrementAndGet();
        victim.start();
      }
    } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
      failure = e;
    }
  }

  /** The number of killed nodes so far. */
  int kills() {
    return kills.get();
  }

  /** Ends the kills while all nodes run, and fails if one could not be restarted. */
  void stop() {
    close();
    if (failure != null) {
      throw new AssertionError("A killed node did not start again.", failure);
    }
  }

  @Override
  public void close() {
    end.release();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
