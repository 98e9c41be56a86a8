package io.kittenfs.master.routes;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.model.AccessToken;
import io.kittenfs.model.AccessToken.Right;
import io.kittenfs.model.ChosenKeys;
import io.kittenfs.model.DurationText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Creates access tokens from requests. Safe for use by many threads. */
public final class NewTokens {
  private static final int BYTES = 32;

  /** Small, because every worker stores the description of each token. */
  private static final int BODY_LIMIT = 4 << 10;

  private static final Set<String> FIELDS =
      Set.of("name", "rights", "prefixes", "ttl", "access_key", "secret_key");
  private static final Duration MAX_TTL = Duration.ofDays(3650);
  private static final String EXPLANATION =
      "Send a JSON object of at most 4 KiB, such as {\"name\": \"ci\", \"rights\": [\"read\","
          + " \"write\"], \"prefixes\": [\"photos/\"], \"ttl\": \"30d\"}. Rights are read, write,"
          + " safe_write and admin. Without prefixes the token is for all keys; without ttl it never"
          + " expires. With access_key and secret_key you choose its keys for S3.";

  private final RandomGenerator random;

  /**
   * @param random must be unpredictable
   */
  public NewTokens(RandomGenerator random) {
    this.random = random;
  }

  /**
   * A new token.
   *
   * @param token the secret text, which is not stored
   * @param known what the nodes store
   */
  record Made(String token, AccessToken known) {}

  /** The body of a request. */
  private record Wanted(
      String name,
      List<Right> rights,
      List<String> prefixes,
      String ttl,
      String accessKey,
      String secretKey) {
    ChosenKeys keys() {
      return accessKey == null && secretKey == null ? null : new ChosenKeys(accessKey, secretKey);
    }
  }

  /**
   * Creates the token that the body of a request describes.
   *
   * @throws KittenException INVALID_REQUEST when the body is invalid
   */
  Made read(Exchange exchange, Instant now) throws IOException {
    byte[] body = JsonBodies.body(exchange, BODY_LIMIT, EXPLANATION);
    Wanted wanted = JsonBodies.parseOnly(body, Wanted.class, FIELDS, EXPLANATION);
    check(wanted);
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    String token = "kfs_" + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    return new Made(
        token,
        AccessToken.of(
                AccessToken.hashOf(token),
                wanted.name(),
                wanted.rights(),
                Optional.ofNullable(wanted.prefixes()).orElse(List.of()),
                now,
                Optional.ofNullable(wanted.ttl()).map(ttl -> now.plus(time(ttl))))
            .with(wanted.keys()));
  }

  private static void check(Wanted wanted) {
    // The name appears in the log.
    if (wanted.name() == null || !wanted.name().matches("[A-Za-z0-9._@-]{1,64}")) {
      throw invalid("A name has 1 to 64 letters, digits, dots, @, - and _. " + EXPLANATION);
    }
    if (wanted.rights() == null || wanted.rights().isEmpty() || wanted.rights().contains(null)) {
      throw invalid("A token needs at least one right. " + EXPLANATION);
    }
    if (wanted.rights().contains(Right.SAFE_WRITE)
        && (wanted.rights().contains(Right.WRITE) || wanted.rights().contains(Right.ADMIN))) {
      throw invalid(
          "With write or admin, a token can destroy. Give safe_write alone, or with read.");
    }
    if (wanted.prefixes() == null) {
      return;
    }
    if (wanted.rights().contains(Right.ADMIN)) {
      throw invalid("A token with the admin right is for all keys. Omit prefixes.");
    }
    if (wanted.prefixes().isEmpty() || wanted.prefixes().contains(null)) {
      throw invalid("Prefixes are empty or null. For a token for all keys, omit them.");
    }
    if (wanted.prefixes().contains("")) {
      throw invalid("The empty prefix matches all keys. For a token for all keys, omit prefixes.");
    }
  }

  private static Duration time(String ttl) {
    return DurationText.parse(ttl)
        .filter(time -> !time.isZero() && time.compareTo(MAX_TTL) <= 0)
        .orElseThrow(
            () -> invalid("The ttl must be a time such as 12h or 30d, at most ten years (3650d)."));
  }
}
