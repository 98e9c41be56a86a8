package io.kittenfs.raft;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.Leadership;
import io.kittenfs.tasks.Scheduler;
import java.time.Duration;
import java.util.EnumSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies a listener when this node begins or stops to lead, with one call at a time, since the
 * listener may block on commands. If the listener fails when the node begins to lead, it is called
 * again after a pause, as long as the node leads. Thread-safe.
 */
final class LeadershipCalls {
  private static final Logger LOGGER = LoggerFactory.getLogger(LeadershipCalls.class);
  private static final long NONE = 0;

  private final int group;
  private final Scheduler scheduler;

  // Guarded by this object's monitor.
  private Leadership listener;

  /** The term in which this node leads. */
  private long ledTerm = NONE;

  /**
   * The term for which the listener was last notified that this node leads; {@code NONE} once it
   * was notified that this leadership has ended.
   */
  private long announcedTerm = NONE;

  private boolean succeeded;
  private boolean running;
  private boolean paused;

  LeadershipCalls(int group, Scheduler scheduler) {
    this.group = group;
    this.scheduler = scheduler;
  }

  /** Notifies this listener from now on. */
  synchronized void listen(Leadership one) {
    listener = one;
    startNotifyingIfNeeded();
  }

  /** Records that this node leads in the given term; the listener is notified on another thread. */
  synchronized void lead(long term) {
    ledTerm = term;
    startNotifyingIfNeeded();
  }

  /** Records that this node has stopped leading; the listener is notified on another thread. */
  synchronized void follow() {
    ledTerm = NONE;
    startNotifyingIfNeeded();
  }

  private boolean isUpToDate() {
    return listener == null
        || (ledTerm == announcedTerm && (ledTerm == NONE || succeeded || paused));
  }

  private void startNotifyingIfNeeded() {
    if (!running && !isUpToDate()) {
      running = true;
      scheduler.threads("leadership-calls-" + group).execute(this::run);
    }
  }

  private void run() {
    boolean more = true;
    while (more) {
      more = step();
    }
  }

  private boolean step() {
    long term;
    boolean ends;
    synchronized (this) {
      if (isUpToDate()) {
        running = false;
        return false;
      }
      ends = announcedTerm != NONE && announcedTerm != ledTerm;
      term = ends ? announcedTerm : ledTerm;
    }
    if (ends) {
      end();
    } else {
      begin(term);
    }
    return true;
  }

  private void end() {
    try {
      listener.following();
    } catch (RuntimeException | Error e) {
      LOGGER.error("Ending the leadership of group {} failed", group, e);
    }
    synchronized (this) {
      announcedTerm = NONE;
    }
  }

  private void begin(long term) {
    boolean again;
    synchronized (this) {
      again = announcedTerm == term;
      announcedTerm = term;
      succeeded = false;
    }
    boolean done = false;
    try {
      listener.leading();
      done = true;
    } catch (RuntimeException | Error e) {
      logListenerFailure(again, e);
    }
    synchronized (this) {
      succeeded = done;
      paused = !done;
    }
    if (!done) {
      scheduler.after(Duration.ofNanos(RaftLimits.RETRY_NANOS), this::retry);
    }
  }

  private synchronized void retry() {
    paused = false;
    startNotifyingIfNeeded();
  }

  private static boolean isLossOfLeadership(Throwable failure) {
    return failure instanceof KittenException refusal
        && EnumSet.of(ErrorCode.NOT_LEADER, ErrorCode.UNAVAILABLE, ErrorCode.OUTCOME_UNKNOWN)
            .contains(refusal.code());
  }

  /**
   * Logs a failure as an error once for each leadership. A leadership or a majority that was lost
   * meanwhile is not an error.
   */
  private void logListenerFailure(boolean again, Throwable failure) {
    if (again || isLossOfLeadership(failure)) {
      LOGGER.debug("Beginning the leadership of group {} failed", group, failure);
    } else {
      LOGGER.error(
          "Beginning the leadership of group {} failed and will be retried while it lasts",
          group,
          failure);
    }
  }
}
