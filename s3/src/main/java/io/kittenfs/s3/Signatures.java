package io.kittenfs.s3;

import com.google.common.base.CharMatcher;
import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import com.google.common.net.PercentEscaper;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.PercentDecoding;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.http.server.Routes;
import io.kittenfs.model.AccessToken;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks signatures of version 4, in header fields and in URLs. The access key is the id of a
 * token, the secret key its SHA-256 in hex. Safe for use by many threads.
 */
final class Signatures {
  private static final String ALGORITHM = "AWS4-HMAC-SHA256";
  private static final Duration CLOCKS_APART = Duration.ofMinutes(15);
  private static final Duration LONGEST = Duration.ofDays(7);
  private static final PercentEscaper NAMES = new PercentEscaper("-._~", false);
  private static final PercentEscaper PATHS = new PercentEscaper("-._~/", false);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final Pattern SCOPE = Pattern.compile("/[^/\n]+/s3/aws4_request");
  private static final CharMatcher SPACE = CharMatcher.is(' ');

  /** One for each token that a cluster can have. */
  private static final int KEPT_KEYS = 1_000;

  /** The keys of valid signatures, by secret and scope: deriving one takes four HMACs. */
  private final Cache<List<String>, byte[]> keys =
      CacheBuilder.newBuilder().maximumSize(KEPT_KEYS).build();

  private final AccessControl control;
  private final InstantSource clock;

  Signatures(AccessControl control, InstantSource clock) {
    this.control = control;
    this.clock = clock;
  }

  /**
   * The parts of a signature.
   *
   * @param credential access key and scope
   * @param headers names of the signed header fields
   * @param time when it was made
   * @param payload the digest of the body that was signed, or a word that stands for it
   */
  private record Parts(
      String credential, String headers, String signature, String time, String payload) {}

  /**
   * Finds out who signed a request.
   *
   * @throws S3Error when the signer is unknown, or the signature too old
   */
  Signer of(Exchange exchange) {
    if (control.isOpen()) {
      return Signer.ANYBODY;
    }
    Map<String, String> query = Parameters.of(exchange).values();
    boolean isUrl = query.containsKey("X-Amz-Signature");
    Parts parts = isUrl ? ofUrl(query) : ofHeader(exchange);
    checkTime(
        parts.time(),
        isUrl ? Optional.of(query.getOrDefault("X-Amz-Expires", "")) : Optional.empty());
    int slash = parts.credential().indexOf('/');
    String accessKey = parts.credential().substring(0, Math.max(0, slash));
    String scope = parts.credential().substring(slash + 1);
    String day = parts.time().substring(0, 8);
    if (!scope.startsWith(day) || !SCOPE.matcher(scope.substring(day.length())).matches()) {
      throw new S3Error(403, "AccessDenied", "The scope of the signature must be DATE/REGION/s3.");
    }
    requireSigned(exchange, parts.headers());
    AccessToken token =
        control
            .signer(accessKey)
            .orElseThrow(
                () -> {
                  control.countFailure(exchange);
                  return new S3Error(
                      403,
                      "InvalidAccessKeyId",
                      "No valid token has the id \""
                          + accessKey
                          + "\". POST /tokens on the master creates one, with its keys for S3.");
                });
    List<String> keyName = List.of(token.sha256(), scope);
    byte[] known = keys.getIfPresent(keyName);
    byte[] key = known == null ? Signer.key(token.sha256(), scope) : known;
    String lines = parts.time() + "\n" + scope;
    String expected =
        Signer.sign(
            key, ALGORITHM + "\n" + lines + "\n" + sha256(canonical(exchange, query, parts)));
    if (!Signer.isSame(expected, parts.signature())) {
      control.countFailure(exchange);
      throw new S3Error(
          403,
          "SignatureDoesNotMatch",
          "The request was changed, or signed with another secret key.");
    }
    if (known == null) {
      keys.put(keyName, key);
    }
    return new Signer(Optional.of(token), key, lines, parts.signature());
  }

  /** Refuses a request with unsigned fields, which may have been added on the network. */
  private static void requireSigned(Exchange exchange, String names) {
    List<String> signed = Splitter.on(';').splitToList(names);
    boolean isWhole =
        exchange.headerNames().stream()
            .map(name -> name.toLowerCase(Locale.ROOT))
            .filter(name -> name.startsWith("x-amz-"))
            .filter(name -> !name.equalsIgnoreCase(Checks.SHA256))
            .allMatch(signed::contains);
    if (!signed.contains("host") || !isWhole) {
      throw new S3Error(
          403, "AccessDenied", "The signature must include Host and all fields x-amz-….");
    }
  }

  private static Parts ofUrl(Map<String, String> query) {
    return new Parts(
        query.getOrDefault("X-Amz-Credential", ""),
        query.getOrDefault("X-Amz-SignedHeaders", ""),
        query.getOrDefault("X-Amz-Signature", ""),
        query.getOrDefault("X-Amz-Date", ""),
        Checks.UNSIGNED);
  }

  private static Parts ofHeader(Exchange exchange) {
    String header = exchange.header("Authorization").orElse("");
    if (!header.startsWith(ALGORITHM + " ")) {
      throw new S3Error(
          403, "AccessDenied", "Sign the request with " + ALGORITHM + " (signature version 4).");
    }
    Map<String, String> fields = new HashMap<>();
    for (String field :
        Splitter.on(',').trimResults().split(header.substring(ALGORITHM.length()))) {
      int equals = field.indexOf('=');
      fields.put(field.substring(0, Math.max(0, equals)), field.substring(equals + 1));
    }
    return new Parts(
        fields.getOrDefault("Credential", ""),
        fields.getOrDefault("SignedHeaders", ""),
        fields.getOrDefault("Signature", ""),
        exchange.header("X-Amz-Date").orElse(""),
        exchange.header(Checks.SHA256).orElse(Checks.UNSIGNED));
  }

  /**
   * @param lifetime in seconds, of a URL
   */
  private void checkTime(String time, Optional<String> lifetime) {
    try {
      Instant signed = Instant.from(TIME.parse(time));
      Duration valid = lifetime.map(Long::valueOf).map(Duration::ofSeconds).orElse(CLOCKS_APART);
      if (valid.isNegative() || valid.compareTo(LONGEST) > 0) {
        throw new S3Error(
            403, "AuthorizationQueryParametersError", "A URL is valid for 7 days at most.");
      }
      Instant now = clock.instant();
      if (lifetime.isPresent() && now.isAfter(signed.plus(valid))) {
        throw new S3Error(403, "AccessDenied", "This URL expired at " + signed.plus(valid) + ".");
      }
      if (now.isAfter(signed.plus(valid)) || now.isBefore(signed.minus(CLOCKS_APART))) {
        throw new S3Error(
            403,
            "RequestTimeTooSkewed",
            "The clock of the client is more than 15 minutes apart from that of the node: "
                + now
                + ".");
      }
    } catch (DateTimeParseException | NumberFormatException e) {
      throw new S3Error(403, "AccessDenied", "The signature has no valid time.");
    }
  }

  private static String canonical(Exchange exchange, Map<String, String> query, Parts parts) {
    String path = exchange.rawPath().substring(Routes.AWS.length());
    List<String> names = Splitter.on(';').splitToList(parts.headers());
    String headers =
        names.stream()
            .map(name -> name + ":" + value(exchange, name) + "\n")
            .collect(Collectors.joining());
    Map<String, String> sorted = new TreeMap<>();
    query.forEach((name, value) -> sorted.put(NAMES.escape(name), NAMES.escape(value)));
    sorted.remove("X-Amz-Signature");
    String parameters = Joiner.on('&').withKeyValueSeparator('=').join(sorted);
    return String.join(
        "\n",
        exchange.method(),
        path.isEmpty() ? "/" : PATHS.escape(PercentDecoding.decode(path, "path")),
        parameters,
        headers,
        parts.headers(),
        parts.payload());
  }

  private static String value(Exchange exchange, String name) {
    String sent = String.join(",", exchange.headers(name));
    // The server reads each byte as a character, and the client signed UTF-8.
    String signed = new String(sent.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    return SPACE.collapseFrom(signed.strip(), ' ');
  }

  private static String sha256(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
  }
}
