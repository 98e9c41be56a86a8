package io.kittenfs.keys;

import java.time.Instant;
import java.util.Optional;

/**
 * The fields of a value that a 304 response repeats to a client that already has the value (RFC
 * 9110, section 15.4.5); see {@link ValueInfo}.
 */
public record Validators(
    String etag,
    Optional<String> md5,
    Instant modified,
    Optional<Instant> expires,
    Optional<String> cacheControl,
    Optional<String> s3Expires) {}
