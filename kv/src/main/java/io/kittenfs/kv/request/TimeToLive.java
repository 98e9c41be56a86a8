package io.kittenfs.kv.request;

import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.text.DurationText;
import java.time.Duration;
import java.util.Optional;

/**
 * Reads the time to live of a key: {@code ?ttl=90}, in seconds, or with a unit, {@code ?ttl=10m}.
 */
public final class TimeToLive {
  private static final String TTL_PARAMETER = "ttl";

  private static final Duration MAX_TTL = Duration.ofDays(3650);

  private TimeToLive() {}

  /**
   * The time to live of a new value; empty if it does not expire.
   *
   * @throws KittenException INVALID_REQUEST when it is invalid
   */
  public static Optional<Duration> of(Exchange exchange) {
    return of(exchange.query().get(TTL_PARAMETER));
  }

  /**
   * Parses the time to live of a new value from the text of its parameter; empty if there is none.
   */
  public static Optional<Duration> of(Optional<String> parameter) {
    Optional<Duration> ttl = parameter.map(text -> parse(TTL_PARAMETER, text));
    if (ttl.filter(Duration::isZero).isPresent()) {
      throw invalid(TTL_PARAMETER, "");
    }
    return ttl;
  }

  /**
   * Reads the new time to live of an existing key. Empty for {@code ?ttl=0}, which means that the
   * key no longer expires.
   *
   * @throws KittenException INVALID_REQUEST when it is missing or invalid
   */
  public static Optional<Duration> newTtlOfExistingKey(Exchange exchange) {
    Duration ttl = parse(exchange, TTL_PARAMETER).orElseThrow(TimeToLive::missingTtlError);
    return ttl.isZero() ? Optional.empty() : Optional.of(ttl);
  }

  /**
   * A time span in another parameter; empty if it is missing.
   *
   * @throws KittenException INVALID_REQUEST when it is invalid
   */
  public static Optional<Duration> parse(Exchange exchange, String parameterName) {
    return exchange.query().get(parameterName).map(text -> parse(parameterName, text));
  }

  private static Duration parse(String parameterName, String text) {
    Optional<Duration> ttl =
        text.matches("[0-9]{1,9}")
            ? Optional.of(Duration.ofSeconds(Long.parseLong(text)))
            : DurationText.parse(text);
    return ttl.filter(time -> time.compareTo(MAX_TTL) <= 0)
        .orElseThrow(() -> invalid(parameterName, DurationText.adviceOnMonths(text)));
  }

  private static KittenException missingTtlError() {
    return invalid(TTL_PARAMETER, ". 0 removes the expiry time");
  }

  private static KittenException invalid(String parameterName, String extraAdvice) {
    return KittenException.invalid(
        "The parameter ?"
            + parameterName
            + "= must be a time such as 30s, 10m, 2h or 7d, or a number of seconds, and"
            + " at most ten years"
            + extraAdvice
            + ".");
  }
}
