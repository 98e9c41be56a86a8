package io.kittenfs.access.http;

import com.google.common.hash.HashCode;
import io.kittenfs.access.ClusterSecret;
import io.kittenfs.access.Credential;
import io.kittenfs.access.policy.TokenResolver;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.model.bucket.ClusterSettings;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Identifies the senders of requests by {@code Authorization}. Called for every request, by threads
 * that must not wait: it takes one SHA-256 and one look into a map. Safe for use by many threads.
 */
final class Callers {
  private final ClusterSecret secret;
  private final Supplier<List<Credential>> tokens;
  private final InstantSource clock;
  private final Optional<Credential> root;
  private final Supplier<ClusterSettings> rules;
  private final PasswordGuesses guesses;
  private final HashedPasswords hashedPasswords;
  private volatile TokenIndex tokenIndex;

  /**
   * @param tokens the current tokens, in an immutable list
   */
  Callers(
      ClusterSecret secret,
      Optional<Credential> root,
      Supplier<List<Credential>> tokens,
      Supplier<ClusterSettings> rules,
      HashedPasswords hashedPasswords,
      InstantSource clock) {
    this.hashedPasswords = hashedPasswords;
    this.rules = rules;
    this.guesses = new PasswordGuesses(clock);
    this.secret = secret;
    this.tokens = tokens;
    this.clock = clock;
    this.root = root;
    this.tokenIndex = TokenIndex.of(List.of(), ClusterSettings.NONE, root, secret);
  }

  /**
   * The tokens of a list and the root user's token, indexed by every credential that identifies
   * them.
   */
  private record TokenIndex(
      List<Credential> list,
      Map<HashCode, Credential> byHash,
      long rulesVersion,
      TokenResolver resolver,
      Sessions sessions,
      Map<String, Credential> byAccessKey) {
    static TokenIndex of(
        List<Credential> list,
        ClusterSettings rules,
        Optional<Credential> root,
        ClusterSecret secret) {
      TokenResolver resolver =
          new TokenResolver(Stream.concat(root.stream(), list.stream()), rules);
      TokenIndex known =
          new TokenIndex(
              list,
              new HashMap<>(),
              rules.version(),
              resolver,
              new Sessions(secret, resolver),
              new HashMap<>());
      Stream.concat(root.stream(), list.stream())
          // A link is only ever found by the id in its URL.
          .filter(token -> !token.wasDeleted() && !token.is(Credential.Kind.LINK))
          .forEach(known::add);
      return known;
    }

    private void add(Credential token) {
      byHash.putIfAbsent(HashCode.fromString(token.sha256()), token);

      byAccessKey.putIfAbsent(token.accessKey(), token);
      byHash.putIfAbsent(Credential.hashOf(token.accessKey() + ":" + token.secretKey()), token);
    }
  }

  /**
   * Identifies the sender of a request.
   *
   * @throws KittenException UNAUTHENTICATED when it has no credentials, or invalid ones
   * @throws HashedPasswords.UncheckedPasswordException when its password is new to this node
   */
  Caller of(Exchange exchange) {
    List<String> credentials = exchange.headers("Authorization");
    if (credentials.isEmpty()) {
      throw unauthenticated(
          "Authentication required: send -u USER:PASSWORD, or -H 'Authorization: Bearer TOKEN'."
              + " The store's secret, in the file cluster-secret in its directory, works as a token.");
    }
    if (credentials.size() > 1) {
      throw unknownTokenError();
    }
    if (secret.matchesNodeCredentials(credentials.get(0))) {
      return Caller.NODE;
    }
    for (String password : passwords(credentials.get(0))) {
      Optional<Credential> session =
          password.startsWith(Sessions.PREFIX) ? ofSession(password) : Optional.empty();
      if (session.isPresent()) {
        return Caller.of(requireUnexpired(exchange, session.get()));
      }
      HashCode sha256 = Credential.hashOf(password);
      if (secret.hasHash(sha256)) {
        return Caller.OPERATOR;
      }
      TokenIndex now = tokenIndex();
      Supplier<Optional<Credential>> lookup =
          () ->
              Optional.ofNullable(now.byHash().get(sha256))
                  .flatMap(found -> now.resolver().withId(found.id()));
      Credential user =
          now.byAccessKey().get(password.substring(0, Math.max(0, password.indexOf(':'))));
      if (user != null) {
        exchange.notes().noteAccessKey(user.accessKey());
      }
      Optional<Credential> token =
          user == null
              ? lookup.get()
              : guesses.check(
                  exchange, user, () -> lookup.get().or(() -> withHashedPassword(user, password)));
      if (token.isPresent()) {
        return Caller.of(requireUnexpired(exchange, token.get()));
      }
    }
    throw passwords(credentials.get(0)).stream().anyMatch(it -> it.startsWith(Sessions.PREFIX))
        ? unauthenticated(
            "This login has ended: it was logged out, the password was changed, or its user or token was disabled or deleted.")
        : unknownTokenError();
  }

  /** The user, if the text after the first colon is the password whose hash is stored. */
  private Optional<Credential> withHashedPassword(Credential user, String nameAndPassword) {
    String password = nameAndPassword.substring(nameAndPassword.indexOf(':') + 1);
    return tokenOf(user.id())
        .filter(
            it -> it.hasHashedPassword() && hashedPasswords.matches(it.keys().login(), password));
  }

  /**
   * Opens a session from its token and its secret key, joined by a colon; empty if either is wrong.
   */
  private Optional<Credential> ofSession(String tokenAndSecretKey) {
    int colon = Math.max(0, tokenAndSecretKey.indexOf(':'));
    return sessions()
        .open(tokenAndSecretKey.substring(0, colon))
        .filter(it ->
            MessageDigest.isEqual(
                it.secretKey().getBytes(StandardCharsets.UTF_8),
                tokenAndSecretKey.substring(colon + 1).getBytes(StandardCharsets.UTF_8)));
  }

  Sessions sessions() {
    return tokenIndex().sessions();
  }

  boolean areNodeCredentials(String credentials) {
    return secret.matchesNodeCredentials(credentials);
  }

  /** The token with this access key, if it is valid now. */
  Optional<Credential> withAccessKey(String accessKey) {
    return Optional.ofNullable(tokenIndex().byAccessKey().get(accessKey))
        .flatMap(token -> tokenOf(token.id()))
        .filter(token -> !token.isExpired(clock.instant()));
  }

  private Credential requireUnexpired(Exchange exchange, Credential token) {
    if (token.expiresAt() != null && token.isExpired(clock.instant())) {
      exchange.notes().noteAccessKey(token.accessKey());
      throw unauthenticated(
          token.session() != null
              ? "This login expired at " + token.expiresAt() + ". Log in again."
              : "This token expired at "
                  + token.expiresAt()
                  + ". An admin can make another with `kittenfs token create`.");
    }
    return token;
  }

  /** The token with this id; empty when it was deleted, or there never was one. */
  Optional<Credential> tokenOf(String id) {
    return tokenIndex().resolver().withId(id);
  }

  /** All tokens as they are stored, without links, and the token of the root user. */
  List<Credential> storedTokens() {
    return List.copyOf(tokenIndex().byAccessKey().values());
  }

  /**
   * The token that has or had an access key, also if it is expired, disabled or deleted. A deleted
   * one keeps only its id and its name, which for a user is the access key.
   */
  Optional<Credential> presentOrFormerToken(String accessKey) {
    TokenIndex now = tokenIndex();
    return Optional.ofNullable(now.byAccessKey().get(accessKey))
        .or(() ->
            now.list().stream()
                .filter(it ->
                    it.wasDeleted() && (it.id().equals(accessKey) || it.name().equals(accessKey)))
                .findAny());
  }

  PasswordGuesses guesses() {
    return guesses;
  }

  /**
   * Returns the lookup tables for the current tokens, and rebuilds them if the tokens or policies
   * have changed. Two threads that notice a change at once both rebuild the tables, so that neither
   * waits.
   */
  @SuppressWarnings("ReferenceEquality") // Comparing the content of the lists would take long.
  private TokenIndex tokenIndex() {
    List<Credential> now = tokens.get();
    TokenIndex before = tokenIndex;
    ClusterSettings policies = rules.get();
    if (before.list() == now && before.rulesVersion() == policies.version()) {
      return before;
    }
    TokenIndex changed = TokenIndex.of(now, policies, root, secret);
    tokenIndex = changed;
    return changed;
  }

  /** The candidates for a token: the password and, for S3 keys, "user:password". */
  private static List<String> passwords(String credentials) {
    int space = credentials.indexOf(' ');
    String scheme = credentials.substring(0, Math.max(0, space));
    String rest = credentials.substring(space + 1).strip();
    if (scheme.equalsIgnoreCase("Bearer")) {
      return List.of(rest);
    }
    return scheme.equalsIgnoreCase("Basic") ? passwordsOfBasic(rest) : List.of();
  }

  private static List<String> passwordsOfBasic(String base64) {
    try {
      String pair = new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
      int colon = pair.indexOf(':');
      return colon < 0 ? List.of() : List.of(pair.substring(colon + 1), pair);
    } catch (IllegalArgumentException e) {
      return List.of();
    }
  }

  private static KittenException unknownTokenError() {
    return unauthenticated(
        "Unknown token: it was deleted or disabled, belongs to another store, or the password is wrong.");
  }

  private static KittenException unauthenticated(String detail) {
    return new KittenException(ErrorCode.UNAUTHENTICATED, detail);
  }
}
