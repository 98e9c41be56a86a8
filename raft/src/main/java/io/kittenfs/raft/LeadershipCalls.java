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
  private static final long NO_TERM = 0;

  private final int group;
  private final Scheduler scheduler;

  // Guarded by this object's monitor.
  private Leadership listener;

  /** The term in which this node leads. */
  private long ledTerm = NO_TERM;

  /**
   * The term for which the listener was last notified that this node leads; {@code NONE} once it
   * was notified that this leadership has ended.
   */
  private long announcedTerm = NO_TERM;

  private boolean hasListenerSucceeded;
  private boolean isNotifying;
  private boolean isWaitingToRetry;

  LeadershipCalls(int group, Scheduler scheduler) {
    this.group = group;
    this.scheduler = scheduler;
  }

  /** Notifies this listener from now on. */
  synchronized void listen(Leadership newListener) {
    listener = newListener;
    startNotifyingIfNeeded();
  }

  /** Records that this node leads in the given term; the listener is notified on another thread. */
  synchronized void lead(long term) {
    ledTerm = term;
    startNotifyingIfNeeded();
  }

  /** Records that this node has stopped leading; the listener is notified on another thread. */
  synchronized void follow() {
    ledTerm = NO_TERM;
    startNotifyingIfNeeded();
  }

  private boolean isUpToDate() {
    return listener == null
        || (ledTerm == announcedTerm
            && (ledTerm == NO_TERM || hasListenerSucceeded || isWaitingToRetry));
  }

  private void startNotifyingIfNeeded() {
    if (!isNotifying && !isUpToDate()) {
      isNotifying = true;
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
        isNotifying = false;
        return false;
      }
      ends = announcedTerm != NO_TERM && announcedTerm != ledTerm;
      term = ends ? announcedTerm : ledTerm;
    }
    if (ends) {
      notifyLeadershipEnded();
    } else {
      notifyLeadershipBegan(term);
    }
    return true;
  }

  private void notifyLeadershipEnded() {
    try {
      listener.following();
    } catch (RuntimeException | Error e) {
      LOGGER.error("This disk failed to stop answering for disk set {}", group, e);
    }
    synchronized (this) {
      announcedTerm = NO_TERM;
    }
  }

  private void notifyLeadershipBegan(long term) {
    boolean again;
    synchronized (this) {
      again = announcedTerm == term;
      announcedTerm = term;
      hasListenerSucceeded = false;
    }
    boolean done = false;
    try {
      listener.leading();
      done = true;
    } catch (RuntimeException | Error e) {
      logListenerFailure(again, e);
    }
    synchronized (this) {
      hasListenerSucceeded = done;
      isWaitingToRetry = !done;
    }
    if (!done) {
      scheduler.after(Duration.ofNanos(RaftLimits.RETRY_NANOS), this::retry);
    }
  }

  private synchronized void retry() {
    isWaitingToRetry = false;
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
  private void logListenerFailure(boolean isRetry, Throwable failure) {
    if (isRetry || isLossOfLeadership(failure)) {
      LOGGER.debug("Beginning the leadership of group {} failed", group, failure);
    } else {
      LOGGER.error(
          "This disk failed to begin answering for disk set {}, and tries again", group, failure);
    }
  }
}
