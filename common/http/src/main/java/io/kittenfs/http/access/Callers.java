package io.kittenfs.http.access;

import com.google.common.hash.HashCode;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.model.AccessToken;
import io.kittenfs.model.ClusterSecret;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Identifies the senders of requests by {@code Authorization}. Called for every request, by threads
 * that must not wait: it takes one SHA-256 and one look into a map. Safe for use by many threads.
 */
final class Callers {
  private final ClusterSecret secret;
  private final Supplier<List<AccessToken>> tokens;
  private final InstantSource clock;
  private volatile Known known = Known.of(List.of());

  /**
   * @param tokens the current tokens, in an immutable list
   */
  Callers(ClusterSecret secret, Supplier<List<AccessToken>> tokens, InstantSource clock) {
    this.secret = secret;
    this.tokens = tokens;
    this.clock = clock;
  }

  /** The tokens of a list by their SHA-256, and by their ids. */
  private record Known(
      List<AccessToken> list, Map<HashCode, AccessToken> byHash, Map<String, AccessToken> byId) {
    static Known of(List<AccessToken> list) {
      return new Known(
          list, by(token -> HashCode.fromString(token.sha256()), list), by(AccessToken::id, list));
    }

    private static <T> Map<T, AccessToken> by(
        Function<AccessToken, T> name, List<AccessToken> list) {
      return list.stream()
          .filter(token -> !token.wasDeleted())
          .collect(Collectors.toUnmodifiableMap(name, token -> token, (one, same) -> one));
    }
  }

  /**
   * Identifies the sender of a request.
   *
   * @throws KittenException UNAUTHENTICATED when it has no credentials, or invalid ones
   */
  Caller of(Exchange exchange) {
    List<String> credentials = exchange.headers("Authorization");
    if (credentials.isEmpty()) {
      throw unauthenticated(
          "Authentication required: send a token with -H 'Authorization: Bearer kfs_…', or as the"
              + " password of -u. POST /tokens on the master creates one.");
    }
    if (credentials.size() > 1) {
      throw unknown();
    }
    if (secret.isOfNode(credentials.get(0))) {
      return Caller.NODE;
    }
    HashCode sha256 =
        password(credentials.get(0)).map(AccessToken::hashOf).orElseThrow(Callers::unknown);
    return secret.hasHash(sha256) ? Caller.OPERATOR : Caller.of(token(sha256));
  }

  boolean isNode(Exchange exchange) {
    return exchange.header("Authorization").filter(secret::isOfNode).isPresent();
  }

  private AccessToken token(HashCode sha256) {
    AccessToken token = known().byHash().get(sha256);
    if (token == null) {
      throw unknown();
    }
    if (token.expiresAt() != null && token.isExpired(clock.instant())) {
      throw unauthenticated(
          "This token expired at "
              + token.expiresAt()
              + ". POST /tokens on the master creates another.");
    }
    return token;
  }

  /** The token with this id; empty when it was deleted, or there never was one. */
  Optional<AccessToken> tokenOf(String id) {
    return Optional.ofNullable(known().byId().get(id));
  }

  /**
   * The maps for the current tokens. Two threads that see new tokens at once both make them, so
   * that neither waits.
   */
  @SuppressWarnings("ReferenceEquality") // Comparing the content of the lists would take long.
  private Known known() {
    List<AccessToken> now = tokens.get();
    Known before = known;
    if (before.list() == now) {
      return before;
    }
    Known changed = Known.of(now);
    known = changed;
    return changed;
  }

  /** The token in the credentials; empty when there is none, or in an unknown scheme. */
  private static Optional<String> password(String credentials) {
    int space = credentials.indexOf(' ');
    String scheme = credentials.substring(0, Math.max(0, space));
    String rest = credentials.substring(space + 1).strip();
    if (scheme.equalsIgnoreCase("Bearer")) {
      return Optional.of(rest);
    }
    return scheme.equalsIgnoreCase("Basic") ? passwordOfBasic(rest) : Optional.empty();
  }

  private static Optional<String> passwordOfBasic(String base64) {
    try {
      String pair = new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
      return Optional.of(pair.indexOf(':'))
          .filter(colon -> colon >= 0)
          .map(colon -> pair.substring(colon + 1));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static KittenException unknown() {
    return unauthenticated("Unknown token: it was deleted, or belongs to another cluster.");
  }

  private static KittenException unauthenticated(String detail) {
    return new KittenException(ErrorCode.UNAUTHENTICATED, detail);
  }
}
