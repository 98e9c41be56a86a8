package io.kittenfs.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/**
 * An access token. Only the answer that creates it has its secrets.
 *
 * @param rights some of {@code read}, {@code write}, {@code safe_write} and {@code admin}
 * @param prefixes null if it is for all keys
 * @param expiresAt null for never
 * @param token the secret text, or null
 * @param accessKey for S3; in a list, null unless its owner chose it
 * @param secretKey for S3, or null
 * @param configurations the configuration for each client program, by the name of the program; null
 *     unless the request names an endpoint
 * @param lastUsedOn the last day, in UTC, on which a request had it; null if none is known
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Token(
    String id,
    String name,
    List<String> rights,
    List<String> prefixes,
    Instant createdAt,
    Instant expiresAt,
    String token,
    String accessKey,
    String secretKey,
    Map<String, String> configurations,
    LocalDate lastUsedOn) {
  /** Returns only the name and the id, so that the secrets never reach a log. */
  @Override
  public String toString() {
    return "Token " + name + " (" + id + ")";
  }
}
