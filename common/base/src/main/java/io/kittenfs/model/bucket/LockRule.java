package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.model.ObjectLock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Whether the versions of a bucket can be locked, and the period that a new one gets by default.
 * Immutable.
 *
 * @param mode null without a default
 * @param days 0 if the default has years
 * @param renews whether the default also sets {@link ObjectLock#daysAfter}. A backup needs its old
 *     files as much as its new ones, and most programs do not extend their locks
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record LockRule(
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean enabled,
    ObjectLock.Mode mode,
    @JsonSetter(nulls = Nulls.AS_EMPTY) int days,
    @JsonSetter(nulls = Nulls.AS_EMPTY) int years,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean renews) {
  /** The rule of a new bucket: no object lock. */
  public static final LockRule OFF = new LockRule(false, null, 0, 0, false);

  /** Object lock without a default retention period. */
  public static final LockRule ON = new LockRule(true, null, 0, 0, false);

  /**
   * The longest period, unless {@code --max-retention} sets another. It leaves room for a period of
   * one year.
   */
  public static final Duration DEFAULT_MAX_RETENTION = Duration.ofDays(400);

  /** The rule that {@code kittenfs bucket create --lock} sets. */
  public static LockRule withRenewingRetention(int days) {
    return new LockRule(true, ObjectLock.Mode.COMPLIANCE, days, 0, true);
  }

  /**
   * The length of the default retention period, with the most leap days that its years can have.
   */
  public Duration defaultRetention() {
    return Duration.ofDays(days + 365L * years + (years + 3L) / 4);
  }

  /**
   * The lock that a new version gets by default, with a retention period that ends at this time.
   */
  public ObjectLock lockUntil(Instant end) {
    return new ObjectLock(
        Optional.of(new ObjectLock.RetentionPeriod(mode, end)),
        Optional.empty(),
        renews ? days : 0);
  }

  /** Whether a present value lacks the protection that a new one would get. */
  public boolean lacksDefaultProtection(ObjectLock lock, Instant now) {
    return renews
        ? lock.daysAfter() < days
        : lock.daysAfter() == 0 && !lock.isHeld() && lock.periodAt(now).isEmpty();
  }

  /** The refusal of a period that is too long. */
  public static String tooLongMessage(Duration max) {
    return "A lock lasts at most "
        + max.toDays()
        + " days. Only the operator can raise that, with --max-retention. Nothing was changed.";
  }
}
