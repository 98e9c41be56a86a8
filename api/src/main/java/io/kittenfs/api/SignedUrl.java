package io.kittenfs.api;

import java.time.Instant;

/**
 * A URL that works without a token.
 *
 * @param expiresAt sooner than asked for if the signing token expires first
 */
public record SignedUrl(String url, Instant expiresAt) {}
