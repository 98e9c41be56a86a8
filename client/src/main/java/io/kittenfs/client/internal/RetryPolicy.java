package io.kittenfs.client.internal;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Decides whether a request is sent again after all nodes have failed. */
@FunctionalInterface
public interface RetryPolicy {
  /** The time between two attempts. */
  Duration PAUSE = Duration.ofSeconds(1);

  /**
   * Waits for the next attempt after this many have failed. Returns false if there is none.
   *
   * @param closed opens when the client is closed, which should end the wait
   */
  boolean awaitNext(int failed, CountDownLatch closed) throws InterruptedException;
}
