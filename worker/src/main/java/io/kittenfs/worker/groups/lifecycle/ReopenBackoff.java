package io.kittenfs.worker.groups.lifecycle;

import io.kittenfs.tasks.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Decides, for each group, when a failed action such as opening its copy is tried again. The first
 * pause takes ten seconds, and each further one twice as long as the last. Used by one thread.
 */
public final class ReopenBackoff {
  private final Backoff backoff;
  private final LongSupplier nanoTime;
  private final Map<Integer, Pause> pauses = new HashMap<>();

  private record Pause(long sinceNanos, Duration length) {
    boolean hasPassed(int times, long now) {
      return now - sinceNanos >= times * length.toNanos();
    }
  }

  /**
   * @param nanoTime as {@link System#nanoTime}
   */
  public ReopenBackoff(Duration longest, LongSupplier nanoTime) {
    this.backoff = new Backoff(Duration.ofSeconds(10), longest);
    this.nanoTime = nanoTime;
  }

  /**
   * Checks whether the pause after a failure is over, and begins the first pause if none is
   * running. Call this repeatedly for as long as the action fails.
   *
   * @return whether to try again now; if so, an attempt is counted
   */
  boolean isRetryDue(int group) {
    long now = nanoTime.getAsLong();
    Pause pause = pauses.get(group);
    if (pause == null) {
      pauses.put(group, new Pause(now, backoff.first()));
      return false;
    }
    if (!pause.hasPassed(1, now)) {
      return false;
    }
    pauses.put(group, new Pause(now, backoff.pauseAfter(pause.length())));
    return true;
  }

  /**
   * Whether an attempt may begin now: the first one at once, and later ones after their pause
   * ({@link #isRetryDue}). Once twice the last pause has passed since the last attempt, the next
   * one counts as a first attempt again.
   */
  public boolean mayTry(int group) {
    resetAfterPauses(group, 2);
    boolean isFirst = !pauses.containsKey(group);
    return isRetryDue(group) || isFirst;
  }

  /** Lets the next attempt begin at once. */
  public void reset(int group) {
    pauses.remove(group);
  }

  /**
   * Records that the action currently works; call this repeatedly. The pause is reset only after
   * the last one has passed, so that an action that fails soon after each attempt is not retried
   * constantly.
   */
  void recordSuccess(int group) {
    resetAfterPauses(group, 1);
  }

  private void resetAfterPauses(int group, int pauseCount) {
    pauses.computeIfPresent(
        group, (id, pause) -> pause.hasPassed(pauseCount, nanoTime.getAsLong()) ? null : pause);
  }
}
