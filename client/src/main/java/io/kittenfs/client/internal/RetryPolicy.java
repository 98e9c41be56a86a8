package io.kittenfs.client.internal;

/** Decides whether a request is sent again after it has had no effect on any node. */
@FunctionalInterface
public interface RetryPolicy {
  /** Waits for the next attempt after this many have failed. Returns false if there is none. */
  boolean awaitNext(int failed);
}
