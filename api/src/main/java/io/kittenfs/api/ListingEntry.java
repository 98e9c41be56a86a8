package io.kittenfs.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Instant;

/**
 * A key in a list.
 *
 * @param key the key as text
 * @param size the size of its value in bytes
 * @param etag the entity tag of its value, with quotes; null for a deleted key
 * @param contentType the type of its value
 * @param digest the digest of its value: {@code sha-256:} and 64 hex digits. A part of an
 *     unfinished upload below {@code .s3/} may have {@code crc32c:} and 8
 * @param md5 the MD5 of its value in hex; null if its PUT did not ask for it
 * @param partsMd5 the MD5 of the parts of its value; null unless the value was uploaded in parts
 * @param modifiedAt when its value was stored
 * @param expiresAt when the key expires; null for never
 * @param deletedAt when the key was deleted; null if it exists
 * @param held whether this former value is held; null for a present one
 * @param version its id in the history of its key; null unless its bucket has versions
 * @param nullVersion true if S3 calls that version {@code null}; otherwise null
 * @param deletion the same text for all keys that one deletion took; null if the key was deleted by
 *     itself, or through S3. Only a list of deleted keys has it
 * @param damaged whether the store has found damage in the value; not written when false. Only a
 *     list of present keys has it
 */
public record ListingEntry(
    String key,
    @JsonSetter(nulls = Nulls.AS_EMPTY) long size,
    @JsonInclude(JsonInclude.Include.NON_NULL) String etag,
    String contentType,
    String digest,
    @JsonInclude(JsonInclude.Include.NON_NULL) String md5,
    @JsonInclude(JsonInclude.Include.NON_NULL) String partsMd5,
    Instant modifiedAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) Instant expiresAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) Instant deletedAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean held,
    @JsonInclude(JsonInclude.Include.NON_NULL) String version,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean nullVersion,
    @JsonInclude(JsonInclude.Include.NON_NULL) String deletion,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean damaged) {}
