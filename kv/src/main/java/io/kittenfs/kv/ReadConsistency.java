package io.kittenfs.kv;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Query;
import io.kittenfs.model.DurationText;
import io.kittenfs.wire.KvProtocol;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * How old the value may be that a read returns: {@code ?consistency=stale&max_stale=30s}. By
 * default a read is linearizable.
 *
 * @param maxStale the greatest age that is accepted; empty for a linearizable read
 */
public record ReadConsistency(Optional<Duration> maxStale) {
  private static final Duration DEFAULT_MAX_STALE = Duration.ofSeconds(10);
  private static final ReadConsistency LINEARIZABLE = new ReadConsistency(Optional.empty());

  /**
   * Reads the parameters of a request.
   *
   * @throws KittenException INVALID_REQUEST when they are invalid
   */
  public static ReadConsistency of(Exchange exchange) {
    Query query = exchange.query();
    if (query.raw().isEmpty()) {
      return LINEARIZABLE;
    }
    return switch (query.get(KvProtocol.CONSISTENCY).orElse("linearizable")) {
      case "linearizable" -> LINEARIZABLE;
      case KvProtocol.STALE ->
          new ReadConsistency(
              Optional.of(
                  query
                      .get(KvProtocol.MAX_STALE)
                      .map(ReadConsistency::span)
                      .orElse(DEFAULT_MAX_STALE)));
      default ->
          throw invalid("The parameter ?consistency= must be linearizable, the default, or stale.");
    };
  }

  private static Duration span(String text) {
    if (text.matches("[0-9]{1,18}")) {
      return Duration.ofMillis(Long.parseLong(text));
    }
    return DurationText.parse(text)
        .orElseThrow(
            () ->
                invalid(
                    "The parameter ?max_stale= must be a time such as 500ms, 30s, 10min, 1h or 2d,"
                        + " or a number of milliseconds."));
  }

  /** These as query parameters. */
  Map<String, String> parameters() {
    return maxStale
        .map(
            most ->
                Map.of(
                    KvProtocol.CONSISTENCY,
                    KvProtocol.STALE,
                    KvProtocol.MAX_STALE,
                    Long.toString(most.toMillis())))
        .orElse(Map.of());
  }
}
