package io.kittenfs.kv.request;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Query;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.wire.KvProtocol;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The parameters of a request for a list of keys: {@code
 * ?prefix=&delimiter=&deleted=&after=&limit=}. An empty {@code after} is the beginning, and an
 * empty {@code delimiter} none.
 */
public final class ListQuery {
  /** Whether to list deleted keys. */
  public static final String DELETED_PARAMETER = "deleted";

  private static final int MAX_LIMIT = 10_000;

  private final Query query;
  private final String prefix;
  private final Optional<Key> after;

  private ListQuery(Query query) {
    this.query = query;
    this.prefix = query.get("prefix").orElse("");
    if (prefix.getBytes(StandardCharsets.UTF_8).length > Key.MAX_BYTES) {
      throw invalid("The ?prefix= is longer than any key: more than " + Key.MAX_BYTES + " bytes.");
    }
    this.after = query.get("after").filter(text -> !text.isEmpty()).map(ListQuery::cursor);
    limit(MAX_LIMIT);
  }

  /**
   * Reads a query.
   *
   * @throws KittenException INVALID_REQUEST when a parameter is invalid
   */
  public static ListQuery of(Exchange exchange) {
    return new ListQuery(exchange.query());
  }

  private static Key cursor(String text) {
    try {
      return Key.of(text);
    } catch (KittenException e) {
      throw new KittenException(
          e.code(),
          "The cursor ?after= is not a key. Use the next of the previous page, or leave it out.",
          e);
    }
  }

  /** Which keys to list, and up to which delimiter. */
  public ListScope scope() {
    return new ListScope(
        prefix,
        query.get("delimiter").orElse(""),
        kind(),
        query.flag("salvage"),
        Long.MAX_VALUE,
        query.flag(KvProtocol.PARTIAL_PARAMETER));
  }

  private ListScope.Kind kind() {
    if (query.get(DELETED_PARAMETER).filter("all"::equals).isPresent()) {
      return ListScope.Kind.KEPT;
    }
    return query.flag(DELETED_PARAMETER) ? ListScope.Kind.DELETED : ListScope.Kind.PRESENT;
  }

  /** Only keys after this one. */
  public Optional<Key> after() {
    return after;
  }

  /**
   * The maximum number of keys to list: {@code ?limit=}, or {@code defaultLimit} if the request has
   * none.
   */
  public int limit(int defaultLimit) {
    return query.number("limit", defaultLimit, 1, MAX_LIMIT);
  }
}
