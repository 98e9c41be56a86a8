package io.kittenfs.access.http;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.io.BaseEncoding;
import io.kittenfs.access.ClusterSecret;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Session;
import io.kittenfs.access.policy.TokenResolver;
import io.kittenfs.access.policy.UserPolicy;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Issues and verifies session tokens, each of which contains its session in encrypted form. An
 * instance works with one snapshot of the tokens and policies. Does not block. Thread-safe.
 */
final class Sessions {
  /** The prefix of each session token. */
  static final String PREFIX = "kfss_";

  private static final BaseEncoding BASE64 = BaseEncoding.base64Url().omitPadding();

  /** The memory for sessions that were opened. Others are opened again with their next request. */
  private static final int MAX_CACHED_BYTES = 16 << 20;

  private final ClusterSecret key;
  private final TokenResolver tokens;

  private final Cache<String, Credential> credentialsBySessionToken =
      CacheBuilder.newBuilder()
          .maximumWeight(MAX_CACHED_BYTES)
          .<String, Credential>weigher((token, session) -> estimatedBytes(token))
          .build();

  Sessions(ClusterSecret secret, TokenResolver tokens) {
    this.key = secret.forPurpose("session");
    this.tokens = tokens;
  }

  /** A session's policy takes memory in proportion to its text, which is in the token. */
  private static int estimatedBytes(String token) {
    return 1_000 + 8 * token.length();
  }

  /** Begins a session. Throws FORBIDDEN if the owner's token has just been deleted or disabled. */
  Credential begin(
      Session.Owner owner, String policy, Instant now, Duration length, RandomGenerator random) {
    long start = now.getEpochSecond();
    Session session =
        new Session(owner, policy, start, start + length.toSeconds(), suspensionsOf(owner));
    return resolve(session, PREFIX + BASE64.encode(key.seal(WireJson.write(session), random)))
        .orElseThrow(() -> new KittenException(ErrorCode.FORBIDDEN, "This token has just ended."));
  }

  /**
   * Opens a session token; empty if the token was altered, its holder has logged out, or its parent
   * is gone or was disabled since. The session may have expired.
   */
  Optional<Credential> open(String token) {
    Credential known = credentialsBySessionToken.getIfPresent(token);
    if (known != null || !token.startsWith(PREFIX)) {
      return Optional.ofNullable(known);
    }
    try {
      Optional<byte[]> plain = key.unseal(BASE64.decode(token.substring(PREFIX.length())));
      Optional<Credential> found =
          plain.isEmpty()
              ? Optional.empty()
              : resolve(WireJson.read(plain.get(), Session.class), token);
      found.ifPresent(it -> credentialsBySessionToken.put(token, it));
      return found;
    } catch (IOException | IllegalArgumentException | KittenException e) {
      return Optional.empty();
    }
  }

  private Optional<Credential> resolve(Session session, String token) {
    Instant end = Instant.ofEpochSecond(session.end());
    String accessKey =
        Session.ACCESS_KEY_PREFIX
            + BaseEncoding.base32().encode(Credential.hashOf(token).asBytes(), 0, 10);
    if (tokens.wasLoggedOut(accessKey)
        || !Objects.equals(session.suspensions(), suspensionsOf(session.owner()))) {
      return Optional.empty();
    }
    return parentOf(session)
        .map(parent -> {
          // The session's secret key depends on the secret key of the token that began it, so
          // changing that password invalidates the session.
          String secretKey = key.sign(token + "\n" + parent.secretKey());
          return parent
              .resolved(
                  session.policy() == null
                      ? parent.grants()
                      : UserPolicy.compile(session.policy(), tokens.variablesOf(parent))
                          .inside(parent.grants()),
                  parent.isExpired(end) ? parent.expiresAt() : end)
              .forSession(
                  new Session.Keys(
                      session.owner().kind(),
                      accessKey,
                      secretKey,
                      token,
                      session.policy() != null));
        });
  }

  private Integer suspensionsOf(Session.Owner owner) {
    int count = tokens.suspensionsOf(owner.id());
    return count == 0 ? null : count;
  }

  private Optional<Credential> parentOf(Session session) {
    Session.Owner owner = session.owner();
    Instant start = Instant.ofEpochSecond(session.start());
    return switch (owner.kind()) {
      case TOKEN -> tokens.withId(owner.id());
      case SECRET ->
          Optional.of(
              new Credential(
                  Credential.Kind.TOKEN,
                  owner.id(),
                  "console",
                  "",
                  List.of(Credential.Right.ADMIN),
                  List.of(),
                  start,
                  null,
                  null));
      case PERSON -> Optional.empty();
    };
  }
}
