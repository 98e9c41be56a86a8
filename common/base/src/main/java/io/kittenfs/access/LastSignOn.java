package io.kittenfs.access;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * When the provider last vouched for a {@link Person}. OpenID has no call that asks whether a user
 * still exists, so a person's rights last only for a period after each sign-on. Checking the period
 * needs no provider, so keys keep working while the provider is down.
 *
 * @param time by the clock of the store, and up to a day before the real one
 */
public record LastSignOn(Instant time) {
  /** How long the keys and links of a person work after a sign-on. */
  public static final Duration PERIOD = Duration.ofDays(30);

  /** Sign-ons are recorded this rarely, so that most need no master. */
  private static final Duration PRECISION = Duration.ofDays(1);

  /** Empty while no sign-on is recorded. */
  public static Optional<LastSignOn> of(Account account) {
    return Optional.ofNullable(account.signedOnAt()).map(LastSignOn::new);
  }

  /** Whether the person's rights have ended, until the next sign-on. */
  public boolean hasLapsed(Instant now) {
    return !now.isBefore(time.plus(PERIOD).plus(PRECISION));
  }

  /** Whether a sign-on at this time needs no new record. */
  public boolean isRecent(Instant now) {
    return Duration.between(time, now).abs().compareTo(PRECISION) < 0;
  }

  /** A copy of a person's token with this record. */
  public Credential addTo(Credential person) {
    return person.with(person.account().withSignedOnAt(time.truncatedTo(ChronoUnit.SECONDS)));
  }
}
