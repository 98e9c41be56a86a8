package io.kittenfs.store.runtime;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.CommandLog;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.history.ClockSkew;
import io.kittenfs.model.history.ClockTrust;
import io.kittenfs.store.command.ClockCommand;
import io.kittenfs.store.record.GapState;
import io.kittenfs.store.record.JumpState;
import io.kittenfs.store.record.LastVersion;
import io.kittenfs.store.record.StoreView;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Notices on a leader when the clock has gone back to before the store's last change; see {@link
 * JumpState}. Thread-safe.
 *
 * @param wakeJanitor wakes the janitor, which then corrects the wrong dates
 */
public record ClockWatch(
    StoreView view, CommandLog log, StoreOptions options, StoreClock clock, Runnable wakeJanitor) {
  /**
   * The latest time to which the store's versions may jump ahead. It leaves room for later
   * versions, whose numbers overflow in the year 2248.
   */
  private static final Instant LATEST_TIME_VERSIONS_MAY_SKIP_TO =
      Instant.parse("2200-01-01T00:00:00Z");

  /**
   * Submits a command that records a jump of the clock, if there was one. That command precedes all
   * that the caller submits afterwards. Does not wait for the log.
   */
  public CompletableFuture<?> checkForBackwardJump() {
    // Read the store before the clock, or a pause of this thread would look like a jump.
    LastVersion last = view.lastVersion();
    JumpState state = view.jumpState();
    long now = clock.millisForDating();
    if ((state.isSettled() && !last.isAheadOf(now)) || !maySubmitClockCommands()) {
      return CompletableFuture.completedFuture(null);
    }
    boolean isBelieved = isClockTrusted(now);
    return state.next(last, now, isBelieved).equals(state)
        ? CompletableFuture.completedFuture(null)
        : log.submit(new ClockCommand.Check(now, isBelieved)).thenRun(wakeJanitor);
  }

  private boolean maySubmitClockCommands() {
    return clock.objection().get().isEmpty();
  }

  /**
   * Whether the clock is trusted. A new worker knows no earlier time to compare with, so the clock
   * must also not be far behind the time when the store began.
   */
  private boolean isClockTrusted(long nowMillis) {
    ClockTrust trust = clock.trust().get();
    return trust == ClockTrust.CONFIRMED
        || (trust != ClockTrust.DOUBTED
            && !new ClockSkew(
                    view.gapState().map(GapState::surelyReachedMillis).orElse(0L) - nowMillis)
                .isFarAhead());
  }

  /**
   * Prepares the store for a version that is about to arrive with a slot or from a backup. If the
   * version lies far in the future, raises the store's last version without moving its time
   * forward, so that no key expires early.
   */
  public void prepareForVersion(long version) {
    long now = clock.millisForDating();
    Instant time = Metadata.timeOf(version);
    if (version > view.lastVersion().version()
        && new ClockSkew(time.toEpochMilli() - now).isFarAhead()
        && time.isBefore(LATEST_TIME_VERSIONS_MAY_SKIP_TO)
        && maySubmitClockCommands()
        && isClockTrusted(now)
        && wrongDatesFailure().isEmpty()) {
      var _ = log.submit(new ClockCommand.Skip(version, now));
    }
  }

  /**
   * Refuses a read of a past time while the history has wrong dates.
   *
   * @throws KittenException UNAVAILABLE if the store corrects the dates by itself, and otherwise
   *     GONE
   */
  public void requireRightDates() {
    Optional<KittenException> doubt = wrongDatesFailure();
    if (doubt.isPresent()) {
      var _ = checkForBackwardJump();
      throw doubt.get();
    }
  }

  /** Whether the clock has jumped ahead, and may still be corrected. */
  public boolean mayBeAhead() {
    return clock.trust().get() == ClockTrust.AHEAD;
  }

  /**
   * Whether retention times may be ended by comparing the dates in the store with the clock. False
   * while a jump of the clock is being handled, or the clock may be ahead.
   */
  public boolean mayEndRetentionPeriods() {
    return view.jumpState().isSettled() && !mayBeAhead();
  }

  private Optional<KittenException> wrongDatesFailure() {
    LastVersion last = view.lastVersion();
    JumpState state = view.jumpState();
    long now = clock.millisForDating();
    if (last.isAheadOf(now) && !(maySubmitClockCommands() && isClockTrusted(now))) {
      return Optional.of(
          new KittenException(
              ErrorCode.GONE,
              "The clock has gone back behind the last change, so the store cannot tell what was there at a time. kittenfs status shows what to do."));
    }
    return last.isAheadOf(now) || !state.isSettled()
        ? Optional.of(
            new KittenException(
                ErrorCode.UNAVAILABLE,
                "The store corrects its history after a jump of the clock. Try again in a moment."))
        : Optional.empty();
  }
}
