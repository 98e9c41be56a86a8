package io.kittenfs.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The part of a token that the nodes store. The token, which identifies a client, cannot be derived
 * from this, but its hash is enough to sign URLs. Immutable.
 *
 * @param id the first digits of its SHA-256, by which users refer to it
 * @param name what it is for
 * @param sha256 the SHA-256 of the token, in hex; null, and not written, once it is deleted: the
 *     rest stays as a tombstone, so that nodes that missed the deletion cannot bring the token back
 * @param rights what its owner may do
 * @param prefixes its owner may use only keys that start with one of these; empty, and not written,
 *     for all keys
 * @param createdAt when it was made
 * @param expiresAt when it expires; null, and not written, for never
 * @param keys for S3; null, and not written, if those are the id and the SHA-256
 */
public record AccessToken(
    String id,
    String name,
    @JsonInclude(JsonInclude.Include.NON_NULL) String sha256,
    List<Right> rights,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> prefixes,
    Instant createdAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) Instant expiresAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) ChosenKeys keys) {
  private static final int ID_DIGITS = 12;

  /** A permission of a token. */
  public enum Right implements WireName {
    /** Read values, the metadata of keys, and the state of the cluster. */
    READ,
    /** Store and delete values. */
    WRITE,
    /** The same, but only in ways that can be undone. */
    SAFE_WRITE,
    /** Everything. */
    ADMIN;
  }

  /** Copies the lists, and checks what arrives from other nodes. */
  public AccessToken {
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(createdAt, "created_at");
    rights = List.copyOf(rights);
    prefixes = prefixes == null ? List.of() : List.copyOf(prefixes);
  }

  /** The SHA-256 by which nodes know a token, or the secret that is sent in place of one. */
  public static HashCode hashOf(String token) {
    return Hashing.sha256().hashString(token, StandardCharsets.UTF_8);
  }

  /** The stored part of a new token with this hash. */
  public static AccessToken of(
      HashCode sha256,
      String name,
      List<Right> rights,
      List<String> prefixes,
      Instant createdAt,
      Optional<Instant> expiresAt) {
    String hex = sha256.toString();
    return new AccessToken(
        hex.substring(0, ID_DIGITS),
        name,
        hex,
        rights,
        prefixes,
        createdAt,
        expiresAt.orElse(null),
        null);
  }

  /**
   * The tombstone that stays when it is deleted.
   *
   * @param until when the tombstone may be forgotten
   */
  public AccessToken tombstone(Instant until) {
    Instant end = isExpired(until) ? expiresAt : until;
    return new AccessToken(id, name, null, List.of(), List.of(), createdAt, end, null);
  }

  /** Whether it was deleted. */
  public boolean wasDeleted() {
    return sha256 == null;
  }

  /** Whether it has expired at this time. */
  public boolean isExpired(Instant now) {
    return expiresAt != null && !now.isBefore(expiresAt);
  }

  /** Whether its owner has this right for some keys. */
  public boolean has(Right right) {
    return rights.contains(right)
        || rights.contains(Right.ADMIN)
        || (right == Right.WRITE && !mayDestroy());
  }

  /** Whether its writes, if it may write, need not hold what they delete or replace. */
  public boolean mayDestroy() {
    return !rights.contains(Right.SAFE_WRITE);
  }

  /** The same with keys that its owner has chosen. */
  public AccessToken with(ChosenKeys chosen) {
    return new AccessToken(id, name, sha256, rights, prefixes, createdAt, expiresAt, chosen);
  }

  /** The token of a node's root user. Its id tells nothing of the password. */
  public static AccessToken ofRoot(ChosenKeys root) {
    return new AccessToken(
        "0".repeat(ID_DIGITS),
        root.accessKey(),
        root.hash().toString(),
        List.of(Right.ADMIN),
        List.of(),
        Instant.EPOCH,
        null,
        root);
  }

  /** The name by which S3 clients refer to it. */
  public String accessKey() {
    return keys == null ? id : keys.accessKey();
  }

  /** The secret with which S3 clients sign. */
  public String secretKey() {
    return keys == null ? sha256 : keys.secretKey();
  }

  /**
   * Whether its owner may use a key, or all keys with a prefix.
   *
   * @param start the key, or the prefix
   */
  public boolean isFor(String start) {
    return prefixes.isEmpty() || prefixes.stream().anyMatch(start::startsWith);
  }

  /** Whether its owner may use any key with this prefix. */
  public boolean isForAnyOf(String start) {
    return isFor(start) || prefixes.stream().anyMatch(it -> it.startsWith(start));
  }
}
