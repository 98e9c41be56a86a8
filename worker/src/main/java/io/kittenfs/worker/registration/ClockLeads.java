package io.kittenfs.worker.registration;

import com.google.common.collect.Iterables;
import io.kittenfs.model.history.ClockSkew;
import io.kittenfs.model.history.SkippedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * How far the wall clock has been ahead of the {@link CautiousClock} lately. That lead grows while
 * the machine is off, and when its clock jumps ahead. It shrinks only when the clock is set back,
 * which is plausible if it returns to an earlier lead. Immutable.
 *
 * @param millis the leads, the present one last
 * @param confirmedAt when the operator has last confirmed the clock; null if never
 * @param skipped the jumps ahead that the worker saw while it ran
 */
record ClockLeads(List<Long> millis, Instant confirmedAt, SkippedTime skipped) {
  static final ClockLeads INITIAL = confirmedAt(null);

  private static final int MAX_LEADS = 8;

  /**
   * A clock that is set back counts as corrected even if it stays ahead of an earlier lead by up to
   * the size of the correction divided by this number. That allows for restarts in between, which
   * add to the lead.
   */
  private static final int CORRECTION_TOLERANCE_DIVISOR = 10;

  /**
   * A jump of more than this needs the operator's confirmation. Few machines are off for so long,
   * but a wrong year is a common mistake.
   */
  private static final Duration MAX_PLAUSIBLE_JUMP = Duration.ofDays(300);

  ClockLeads {
    millis = millis == null || millis.isEmpty() ? List.of(0L) : List.copyOf(millis);
    skipped = skipped == null ? SkippedTime.NONE : skipped;
  }

  static ClockLeads confirmedAt(Instant time) {
    return new ClockLeads(List.of(0L), time, SkippedTime.NONE);
  }

  /** A jump ahead that is too large to be believed without the operator. */
  Optional<Duration> implausibleForwardJump() {
    return IntStream.range(1, millis.size())
        .mapToObj(i -> Duration.ofMillis(millis.get(i) - millis.get(i - 1)))
        .filter(ClockLeads::isImplausible)
        .findFirst();
  }

  long lastLeadMillis() {
    return Iterables.getLast(millis);
  }

  /** These leads, all shifted by the same amount so that the last one equals this lead. */
  ClockLeads shiftedToEndAt(long leadMillis) {
    return new ClockLeads(
        millis.stream().map(it -> it + leadMillis - lastLeadMillis()).toList(),
        confirmedAt,
        skipped);
  }

  ClockLeads withSkipped(SkippedTime changed) {
    return new ClockLeads(millis, confirmedAt, changed);
  }

  /**
   * Returns this record updated with a newly measured lead of the wall clock, in milliseconds.
   * Empty if the clock was set back to a lead that matches none of the earlier ones.
   */
  Optional<ClockLeads> withMeasuredLead(long leadMillis) {
    long last = lastLeadMillis();
    if (!new ClockSkew(leadMillis - last).isFar()) {
      return Optional.of(this);
    }
    if (leadMillis > last) {
      return Optional.of(truncatedAndAppended(millis.size(), leadMillis));
    }
    for (int i = millis.size() - 2; i >= 0; i--) {
      long above = leadMillis - millis.get(i);
      if (!new ClockSkew(above).isFar()
          || (above > 0 && above <= (last - leadMillis) / CORRECTION_TOLERANCE_DIVISOR)) {
        return Optional.of(truncatedAndAppended(i, leadMillis));
      }
    }
    return Optional.empty();
  }

  /**
   * The first {@code keptLeadCount} leads, followed by this one. If they become too many, the
   * oldest is dropped, unless it shows a far jump.
   */
  private ClockLeads truncatedAndAppended(int keptLeadCount, long leadMillis) {
    List<Long> kept = new ArrayList<>(millis.subList(0, keptLeadCount));
    kept.add(leadMillis);
    if (kept.size() > MAX_LEADS) {
      kept.remove(isImplausible(Duration.ofMillis(kept.get(1) - kept.get(0))) ? 2 : 0);
    }
    return new ClockLeads(kept, confirmedAt, skipped);
  }

  private static boolean isImplausible(Duration jump) {
    return jump.compareTo(MAX_PLAUSIBLE_JUMP) > 0;
  }
}
