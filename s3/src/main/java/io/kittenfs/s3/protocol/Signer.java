package io.kittenfs.s3.protocol;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.RequestNotes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The signer of a request, and the data for checking the signatures in its body. Immutable.
 *
 * @param token empty in a cluster without a secret, where every signature is accepted
 * @param key the HMAC with the signing key, which is derived from the secret key and the date
 * @param scope date and scope of the signature, two lines
 * @param signature the signature of the request, in hex
 */
public record Signer(Optional<Credential> token, HashFunction key, String scope, String signature) {
  public static final String SHA256_OF_EMPTY = Hashing.sha256().hashBytes(new byte[0]).toString();

  /** Any client, in a cluster without a secret. */
  public static final Signer ANYBODY = new Signer(Optional.empty(), key("", ""), "", "");

  /** The sender of a request without a signature, who has no rights. */
  public static final Signer NOBODY =
      new Signer(
          Optional.of(
              Credential.of(
                  Credential.hashOf(""),
                  "nobody",
                  List.of(),
                  List.of(),
                  Instant.EPOCH,
                  Optional.empty())),
          key("", ""),
          "",
          "");

  /** The signer for a client that has sent its token directly instead of a signature. */
  public static Signer ofBearer(Credential token) {
    return new Signer(Optional.of(token), ANYBODY.key, "", "");
  }

  /**
   * The signing key of a day.
   *
   * @param scope date, region and service, and a constant, separated by slashes
   */
  public static HashFunction key(String secret, String scope) {
    HashFunction key = Hashing.hmacSha256(("AWS4" + secret).getBytes(StandardCharsets.UTF_8));
    for (String part : scope.split("/", -1)) {
      key = Hashing.hmacSha256(key.hashString(part, StandardCharsets.UTF_8).asBytes());
    }
    return key;
  }

  /** The signature of a text. */
  public static String sign(HashFunction key, String text) {
    return key.hashBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** The value of a header field as a client signs it; empty if there is none. */
  public static String signedValue(Exchange exchange, String name) {
    String sent = String.join(",", exchange.headers(name));
    // The server reads each byte as a character, and the client signed UTF-8.
    return new String(sent.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8).strip();
  }

  /**
   * Whether two signatures are equal. The comparison takes constant time, so it does not reveal
   * where they differ.
   */
  public static boolean isSameSignature(String one, String other) {
    return MessageDigest.isEqual(
        one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * The signature of a chunk of a body.
   *
   * @param previousSignature the signature of the previous chunk, or of the request
   * @param sha256 of the chunk, in hex
   */
  public String signChunk(String previousSignature, String sha256) {
    return sign(
        key,
        "AWS4-HMAC-SHA256-PAYLOAD\n"
            + scope
            + "\n"
            + previousSignature
            + "\n"
            + SHA256_OF_EMPTY
            + "\n"
            + sha256);
  }

  /**
   * The signature of the fields after the last chunk.
   *
   * @param previousSignature the signature of the last chunk
   * @param sha256 of the fields, in hex
   */
  public String signTrailers(String previousSignature, String sha256) {
    return sign(
        key, "AWS4-HMAC-SHA256-TRAILER\n" + scope + "\n" + previousSignature + "\n" + sha256);
  }

  public boolean isKnown() {
    return token.isPresent();
  }

  /** The name under which the history of a key records this signer. */
  public String author() {
    return token.map(it -> new RequestNotes.Sender(it.id(), it.name()).author()).orElse("");
  }

  /**
   * Whether the signer's policy explicitly denies an action. A denial applies even in a public
   * folder.
   */
  public boolean isDenied(Action action, String keyOrPrefix) {
    return token
        .filter(it -> it.grants().deny(action, keyOrPrefix, action.appliesToObject()))
        .isPresent();
  }

  /** Whether an upload of this signer must hold the object that it replaces. */
  public boolean mustHoldOldValueOf(Target target) {
    return token.filter(it -> it.grants().holdFormerValueOf(target.text())).isPresent();
  }

  /** Whether all values that this signer deletes or replaces must be held. */
  public boolean mustHoldOldValues() {
    return token.filter(it -> !it.mayDestroy()).isPresent();
  }
}
