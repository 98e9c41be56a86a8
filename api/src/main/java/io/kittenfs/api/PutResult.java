package io.kittenfs.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;

/**
 * The value that a key has after a write.
 *
 * @param hash the SHA-512/256 of the key, in hex
 * @param size in bytes
 * @param etag names this version in conditions; with its quotes
 * @param expiresAt null for never
 * @param version the id of this version; null unless its bucket keeps versions
 */
public record PutResult(
    String key,
    String hash,
    long size,
    String etag,
    Instant createdAt,
    Instant modifiedAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) Instant expiresAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) String version) {}
