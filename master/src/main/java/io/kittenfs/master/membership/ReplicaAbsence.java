package io.kittenfs.master.membership;

import io.kittenfs.wire.cluster.GroupReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A period in which a copy of a replicated group does not take part although its worker is up. A
 * copy that opens and fails repeatedly is absent the whole time. The time in which it is being
 * replaced with the leader's copy is excluded, since that may take long. Immutable.
 *
 * @param since when the absence began, moved forward by the excluded time
 * @param back since when the copy takes part again; null while it does not
 * @param renewing when the worker last reported that the copy is being replaced; null when it is
 *     not
 */
record ReplicaAbsence(Instant since, Instant back, Instant renewing) {
  /** How long a copy must take part until its absence is over. */
  private static final Duration MIN_PRESENCE_TO_END_ABSENCE = Duration.ofMinutes(1);

  /**
   * The absence after a heartbeat.
   *
   * @param before the previous absence; null for none
   * @param copy the heartbeat's report of the copy; empty when it has none
   * @param now the time of the heartbeat
   * @return empty when the copy is not absent
   */
  static Optional<ReplicaAbsence> afterHeartbeat(
      ReplicaAbsence before, Optional<GroupReport> copy, Instant now) {
    Instant since = before == null ? now : before.startExcludingRenewalTime(now);
    if (copy.filter(GroupReport::takesPart).isEmpty()) {
      boolean isRenewing = copy.filter(GroupReport::renewing).isPresent();
      return Optional.of(new ReplicaAbsence(since, null, isRenewing ? now : null));
    }
    return Optional.ofNullable(before)
        .map(known -> new ReplicaAbsence(since, known.back == null ? now : known.back, null))
        .filter(known -> known.back.plus(MIN_PRESENCE_TO_END_ABSENCE).isAfter(now));
  }

  private Instant startExcludingRenewalTime(Instant now) {
    return renewing == null ? since : since.plus(Duration.between(renewing, now));
  }

  /** Whether the copy is absent now and is not being replaced. */
  boolean isOngoing() {
    return back == null && renewing == null;
  }
}
