package io.kittenfs.keys;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.collect.Iterables;
import com.google.common.hash.HashCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.greenbytes.http.sfv.ByteSequenceItem;
import org.greenbytes.http.sfv.ListElement;
import org.greenbytes.http.sfv.Parser;

/**
 * The digests that a PUT claims for its body (Content-Digest, RFC 9530, and Content-MD5) and for
 * the value in it (Repr-Digest). Unknown algorithms are ignored. Immutable.
 */
public record DigestClaims(List<Claim> ofBody, List<Claim> ofValue) {
  /** No claim. */
  public static final DigestClaims NONE = new DigestClaims(List.of(), List.of());

  /** The header fields that hold such claims. */
  public static final List<String> HEADER_NAMES =
      List.of("Content-Digest", "Repr-Digest", "Content-MD5");

  /**
   * One claimed digest.
   *
   * @param field the header field with the claim
   * @param algorithm its name in Java
   * @param digest the expected digest
   */
  public record Claim(String field, String algorithm, HashCode digest) {}

  /**
   * The claims of a request.
   *
   * @throws KittenException INVALID_REQUEST when one is malformed
   */
  public static DigestClaims of(Exchange exchange) {
    for (String trailer : exchange.headers("Trailer")) {
      if (HEADER_NAMES.stream().anyMatch(it -> containsIgnoringCase(trailer, it))) {
        throw invalid(
            "Digests in trailers are not supported. Send them as header fields; nothing was"
                + " stored.");
      }
    }
    List<Claim> ofBody = new ArrayList<>(ofField(exchange, "Content-Digest"));
    List<String> md5 = exchange.headers("Content-MD5");
    if (!md5.isEmpty()) {
      ofBody.add(
          new Claim("Content-MD5", "MD5", digest("Content-MD5", 16, md5(String.join(",", md5)))));
    }
    return new DigestClaims(List.copyOf(ofBody), List.copyOf(ofField(exchange, "Repr-Digest")));
  }

  /** The claim that a value has this SHA-256, or no claim. */
  static DigestClaims ofSha256(Optional<HashCode> digest) {
    return new DigestClaims(
        List.of(),
        digest.map(it -> List.of(new Claim(ValueHeaders.DIGEST, "SHA-256", it))).orElse(List.of()));
  }

  private static boolean containsIgnoringCase(String text, String name) {
    return text.toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT));
  }

  private static List<Claim> ofField(Exchange exchange, String field) {
    List<String> lines = exchange.headers(field);
    Map<String, ListElement<?>> members;
    try {
      members =
          lines.isEmpty()
              ? Map.of()
              : Parser.parseDictionary(String.join(", ", lines).strip()).get();
    } catch (IllegalArgumentException e) {
      throw malformed(field);
    }
    List<Claim> claims = new ArrayList<>();
    if (members.containsKey("sha-256")) {
      claims.add(new Claim(field, "SHA-256", digest(field, 32, bytes(members.get("sha-256")))));
    }
    if (members.containsKey("sha-512")) {
      claims.add(new Claim(field, "SHA-512", digest(field, 64, bytes(members.get("sha-512")))));
    }
    return claims;
  }

  private static Optional<byte[]> bytes(ListElement<?> member) {
    return member instanceof ByteSequenceItem item
        ? Optional.of(item.get().array())
        : Optional.empty();
  }

  private static Optional<byte[]> md5(String text) {
    try {
      return Optional.of(Base64.getDecoder().decode(text.strip()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static HashCode digest(String field, int length, Optional<byte[]> bytes) {
    return bytes
        .filter(it -> it.length == length)
        .map(HashCode::fromBytes)
        .orElseThrow(() -> malformed(field));
  }

  private static KittenException malformed(String field) {
    String form =
        field.equals("Content-MD5")
            ? "16 bytes in Base64"
            : "a dictionary such as sha-256=:BASE64:, with sha-256 or sha-512 (RFC 9530)";
    return invalid("The " + field + " is not " + form + ". Nothing was stored.");
  }

  /** The header fields that make these claims. */
  public Map<String, String> headers() {
    Map<String, String> headers = new LinkedHashMap<>();
    for (Claim claim : Iterables.concat(ofBody, ofValue)) {
      String digest = Base64.getEncoder().encodeToString(claim.digest().asBytes());
      headers.merge(
          claim.field(),
          claim.algorithm().equals("MD5")
              ? digest
              : claim.algorithm().toLowerCase(Locale.ROOT) + "=:" + digest + ":",
          (first, second) -> first + ", " + second);
    }
    return headers;
  }
}
