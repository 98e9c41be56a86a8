package io.kittenfs.worker.registration;

import io.kittenfs.model.history.CheckedTime;
import io.kittenfs.model.history.ClockSkew;
import io.kittenfs.wire.cluster.HeartbeatReply;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This worker's wall clock, and how far it is from the median of all workers' clocks. Replies to
 * heartbeats have the time of the master's steady clock and how far the median is from it. Between
 * replies this worker's own steady clock is used, so a change of the wall clock is noticed at once.
 * Safe for use by many threads.
 *
 * <p>After a start, writes, lists and reads of keys with a time to live wait up to four seconds for
 * the first comparison, and deletions in the background up to a minute. Then this clock is trusted.
 * A clock is treated as skewed once it is more than 2 s off, until it is less than 1.5 s off.
 */
public final class WorkerClock implements InstantSource {
  private static final Logger LOGGER = LoggerFactory.getLogger(WorkerClock.class);

  /**
   * Replies that take longer than this many milliseconds are not used, because the time at which a
   * reply was made is uncertain by half of its round trip.
   */
  private static final long MAX_ROUND_TRIP_MILLIS = 500;

  /**
   * For how many milliseconds after a start this clock counts as unchecked if no comparison with
   * the other workers' clocks arrives. After that it is trusted.
   */
  private static final long MAX_UNCHECKED_MILLIS = 60_000;

  private final InstantSource wall;
  private final long startedAtSteadyMillis;
  private final LongSupplier nanoTime;
  private final CompletableFuture<Void> firstComparison = new CompletableFuture<>();

  /**
   * The offset from this steady clock to the master's, in milliseconds; null before the first
   * reply.
   */
  private volatile Long steadyToMasterOffsetMillis;

  /**
   * The offset from this steady clock to the median of the wall clocks; null before a reply has it.
   */
  private volatile Long steadyToMedianOffsetMillis;

  /**
   * The offset from this steady clock to the last median on which most workers agreed; null before
   * there is one.
   */
  private volatile Long steadyToAgreedMedianOffsetMillis;

  /**
   * Whether the skew was last logged as too large. Only the thread that sends the heartbeats uses
   * this field.
   */
  private boolean isSkewLogged;

  /**
   * A clock whose skew is not known yet.
   *
   * @param wall the wall clock
   * @param nanoTime a steady clock, which is never set, in nanoseconds
   */
  public WorkerClock(InstantSource wall, LongSupplier nanoTime) {
    this.wall = wall;
    this.nanoTime = nanoTime;
    this.startedAtSteadyMillis = steadyMillis();
  }

  @Override
  public Instant instant() {
    return wall.instant();
  }

  /** The time of the steady clock, in milliseconds since an arbitrary moment. */
  long steadyMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
  }

  /**
   * Learns from the clocks in a reply that has just arrived. Called by the thread that sends the
   * heartbeats.
   *
   * @param clockInReply the clocks in the reply; null when it has none
   * @param sentAtSteadyMillis what {@link #steadyMillis} was when the heartbeat was sent
   */
  void learn(HeartbeatReply.Clock clockInReply, long sentAtSteadyMillis) {
    long roundTrip = steadyMillis() - sentAtSteadyMillis;
    if (clockInReply == null) {
      // No comparison will come, so there is nothing to wait for.
      stopWaitingForComparison();
      return;
    }
    if (roundTrip > MAX_ROUND_TRIP_MILLIS) {
      return;
    }
    long master = clockInReply.steadyMs() - (sentAtSteadyMillis + roundTrip / 2);
    steadyToMasterOffsetMillis = master;
    if (clockInReply.medianOffsetMs() != null) {
      if (Objects.equals(clockInReply.agreed(), true)) {
        steadyToAgreedMedianOffsetMillis = master + clockInReply.medianOffsetMs();
      }
      steadyToMedianOffsetMillis = master + clockInReply.medianOffsetMs();
      ClockSkew skew = skew().orElseThrow();
      logSkewIfChanged(skew);
      // The stores may stop waiting if most workers agree on the time, or if this clock is near
      // the median. With only two clocks that differ, it is unknown which is right, so they keep
      // waiting.
      if (steadyToAgreedMedianOffsetMillis != null || !skew.isFar()) {
        stopWaitingForComparison();
      }
    }
  }

  /**
   * Completes when the right time is known for the first time, or by {@link
   * #stopWaitingForComparison}.
   */
  public CompletableFuture<?> firstComparison() {
    return firstComparison;
  }

  /** Lets the stores use this clock, whether or not it was compared. */
  public void stopWaitingForComparison() {
    firstComparison.complete(null);
  }

  /** Forgets the steady clock of the master, because another one has answered. */
  void forgetMaster() {
    steadyToMasterOffsetMillis = null;
  }

  private void logSkewIfChanged(ClockSkew skew) {
    boolean before = isSkewLogged;
    isSkewLogged = skew.isTooLargeToLead(before);
    if (isSkewLogged && !before) {
      LOGGER.warn(
          "The clock of this machine is {} the median of the store's clocks, so other"
              + " copies answer instead of its own. Set it, for example with NTP",
          skew);
    } else if (before && !isSkewLogged) {
      LOGGER.info("The clock of this machine agrees with those of the others again");
    }
  }

  /**
   * The offset from the master's steady clock to this wall clock, in milliseconds; empty while
   * unknown.
   */
  Optional<Long> offsetFromMasterMillis() {
    return wallClockLeadMillis(steadyToMasterOffsetMillis);
  }

  /** How far this clock is from the median of all workers' clocks; empty while unknown. */
  public Optional<ClockSkew> skew() {
    return wallClockLeadMillis(steadyToMedianOffsetMillis).map(ClockSkew::new);
  }

  /**
   * The present time, together with how far it can be trusted, for example to date writes or to
   * delete expired data.
   *
   * @param expectsOtherWorkers whether this worker is part of a cluster, so that a median will
   *     arrive
   */
  public CheckedTime checked(boolean expectsOtherWorkers) {
    Long median = steadyToMedianOffsetMillis;
    Long agreed = steadyToAgreedMedianOffsetMillis;
    long now = wall.millis();
    long steady = steadyMillis();
    if (median != null) {
      return CheckedTime.of(now, steady + median, agreed == null ? null : steady + agreed);
    }
    return expectsOtherWorkers && steady - startedAtSteadyMillis < MAX_UNCHECKED_MILLIS
        ? CheckedTime.unchecked(now)
        : CheckedTime.trusted(now);
  }

  /**
   * How many milliseconds the wall clock is ahead of another clock. {@code otherClockOffsetMillis}
   * is that other clock's offset from the steady clock; if it is null, the result is empty.
   */
  private Optional<Long> wallClockLeadMillis(Long otherClockOffsetMillis) {
    // The wall clock is read first, so that a pause of this thread in between never looks like a
    // fast clock.
    long now = wall.millis();
    return Optional.ofNullable(otherClockOffsetMillis)
        .map(millis -> now - (steadyMillis() + millis));
  }

  /**
   * The reason why replicated groups must not store the time of this clock, and the remedy; empty
   * while they may.
   */
  public Optional<String> whyWritesAreRefused() {
    return skew()
        .filter(ClockSkew::isFarAhead)
        .map(skew ->
            "The clock of this machine is "
                + skew
                + " the median of the store's clocks, so it accepts reads but no writes, which"
                + " would move the time forward for the whole store. Nothing was stored; set the"
                + " clock, for example with NTP.");
  }
}
