package io.kittenfs.kv;

import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Query;
import io.kittenfs.model.GivenTimes;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the parameters of a PUT that set the times of its value. */
public final class TimeParameters {
  /** When the value was last changed. */
  public static final String MODIFIED = "modified_at";

  /** When the key expires. */
  public static final String EXPIRES = "expires_at";

  private static final String TTL = "ttl";
  private static final List<String> ALL = List.of(TTL, MODIFIED, EXPIRES);

  /** HTTP dates have four digits for the year. */
  private static final Instant MAX = Instant.parse("9999-12-31T23:59:59Z");

  private TimeParameters() {}

  /**
   * The times that a request gives.
   *
   * @throws KittenException INVALID_REQUEST when they are invalid
   */
  static GivenTimes of(Exchange exchange) {
    Query query = exchange.query();
    if (query.get(EXPIRES).isPresent() && query.get(TTL).isPresent()) {
      throw KittenException.invalid("Give either ?ttl= or ?expires_at=. Nothing was stored.");
    }
    return new GivenTimes(
        query.get(MODIFIED).map(text -> parse(MODIFIED, text)),
        query.get(EXPIRES).map(text -> parse(EXPIRES, text)));
  }

  /** These parameters and the time to live as they were sent, for the owner of the key. */
  static Map<String, String> sent(Exchange exchange) {
    Map<String, String> sent = new TreeMap<>();
    ALL.forEach(name -> exchange.query().get(name).ifPresent(text -> sent.put(name, text)));
    return sent;
  }

  private static Instant parse(String name, String text) {
    try {
      Instant time = Instant.parse(text);
      if (!time.isBefore(Instant.EPOCH) && !time.isAfter(MAX)) {
        return time;
      }
    } catch (DateTimeParseException e) {
      // Refused like a time that is out of range.
    }
    throw KittenException.invalid(
        "The parameter ?"
            + name
            + "= must be a time since 1970, such as 2026-03-01T12:00:00Z. Nothing was stored.");
  }
}
