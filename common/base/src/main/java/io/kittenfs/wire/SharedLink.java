package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.time.LocalDate;

/**
 * A shared link as {@code /tokens/links} shows it.
 *
 * @param key an object, or a folder
 * @param url the path and the query; null for a session that would end before the link does
 * @param sharedBy the name of the token that created the link; null for the secret, as {@code
 *     sharedById} is
 * @param lastUsedOn the last day, in UTC, on which the link was opened; null if none is known
 * @param suspended whether the link is refused for now, because its owner is disabled or may no
 *     longer read this
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SharedLink(
    String id,
    String key,
    String url,
    String sharedBy,
    String sharedById,
    Instant createdAt,
    Instant expiresAt,
    LocalDate lastUsedOn,
    boolean suspended) {
  public static final String PATH = "/tokens/links";
}
