package io.kittenfs.access.http;

import com.google.common.hash.Hashing;
import io.kittenfs.access.Credential;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Query;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The signature in the query of a URL that opens one key to anyone with the URL. The owner of a
 * token can make it without a request to a node; see docs/access.md. Immutable.
 *
 * @param token the id of the token that signed, or the token of a session
 * @param until when it expires, in whole seconds since 1970
 * @param signature HMAC-SHA-256 of method, until and key, in lower-case hex
 */
public record UrlSignature(String token, String until, String signature) {
  /**
   * The pseudo-method with which a URL for a folder's ZIP download is signed. No request for a key
   * has this method, so such a signature cannot be used for a key.
   */
  public static final String ZIP_PSEUDO_METHOD = "ZIP";

  /** The query parameters that it consists of. */
  public static final List<String> PARAMETERS = List.of("token", "until", "signature");

  /**
   * Whether a query has a signature. If so, the response must contain only what the URL was signed
   * for.
   */
  public static boolean hasSignature(Query query) {
    return query.get("signature").isPresent();
  }

  /** Whether a query has a signature, or a part of one. */
  static boolean isIn(Query query) {
    return PARAMETERS.stream().anyMatch(name -> query.get(name).isPresent());
  }

  /**
   * Reads the signature in a query.
   *
   * @throws KittenException FORBIDDEN when it is incomplete
   */
  static UrlSignature of(Query query) {
    List<String> values = PARAMETERS.stream().map(query::get).flatMap(Optional::stream).toList();
    if (values.size() < PARAMETERS.size() || !values.get(1).matches("[0-9]{1,11}")) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "This signed URL is incomplete: it must end with ?token=…&until=…&signature=…. On a"
              + " command line, put it in quotes.");
    }
    return new UrlSignature(values.get(0), values.get(1), values.get(2));
  }

  /**
   * Signs with a token.
   *
   * @param until when the signature expires, rounded up to whole seconds
   */
  public static UrlSignature make(Credential token, String method, String key, Instant until) {
    String seconds = Long.toString(until.plusNanos(999_999_999).getEpochSecond());
    return new UrlSignature(
        token.session() == null ? token.id() : token.session().token(),
        seconds,
        hmac(token, method, seconds, key));
  }

  /** Whether this token signed this method and key. */
  boolean isSignedBy(Credential signer, String method, String key) {
    // A constant-time comparison, so that the timing reveals nothing.
    return MessageDigest.isEqual(
        hmac(signer, method, until, key).getBytes(StandardCharsets.UTF_8),
        signature.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Computes the signature. The key comes last, because it may contain any character, while the
   * other parts contain no line end.
   */
  private static String hmac(
      Credential token, String method, String expiryEpochSeconds, String key) {
    return Hashing.hmacSha256(token.sha256().getBytes(StandardCharsets.US_ASCII))
        .hashString(method + "\n" + expiryEpochSeconds + "\n" + key, StandardCharsets.UTF_8)
        .toString();
  }

  /** When it expires. */
  public Instant expiresAt() {
    return Instant.ofEpochSecond(Long.parseLong(until));
  }

  /** The parameters as they appear in a URL. */
  public String query() {
    return "token=" + token + "&until=" + until + "&signature=" + signature;
  }
}
