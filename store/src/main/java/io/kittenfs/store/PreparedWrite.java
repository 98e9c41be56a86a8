package io.kittenfs.store;

import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A write that has passed its checks, and is ready for the log. Writes that are submitted before
 * any result is awaited share their syncs. Used once, by one thread.
 */
@FunctionalInterface
public interface PreparedWrite<R> {

  /**
   * Submits the write without waiting. The returned supplier waits for the result, or throws the
   * failure.
   */
  Supplier<R> submit();

  /** Submits the write, and waits for its result. */
  default R run() {
    return submit().get();
  }

  /** This write with a further step, which awaits the result and may handle a failure. */
  default <T> PreparedWrite<T> then(Function<Supplier<R>, T> finish) {
    return () -> {
      Supplier<R> result = submit();
      return () -> finish.apply(result);
    };
  }

  /** A write whose result is known already, so that nothing is submitted. */
  static <R> PreparedWrite<R> done(R result) {
    return () -> () -> result;
  }
}
