package io.kittenfs.store;

import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A write that has passed its checks, and is ready for the log. Many that are submitted before any
 * result is awaited share their syncs. Used once, by one thread.
 */
@FunctionalInterface
public interface PreparedWrite<R> {

  /** Submits it without waiting. What this returns waits for the result, or throws its failure. */
  Supplier<R> submit();

  /** Submits it, and waits for its result. */
  default R run() {
    return submit().get();
  }

  /** The same write, with a step that awaits its result, and may handle its failure. */
  default <T> PreparedWrite<T> then(Function<Supplier<R>, T> finish) {
    return () -> {
      Supplier<R> result = submit();
      return () -> finish.apply(result);
    };
  }

  /** A write that has its result without the log. */
  static <R> PreparedWrite<R> done(R result) {
    return () -> () -> result;
  }
}
