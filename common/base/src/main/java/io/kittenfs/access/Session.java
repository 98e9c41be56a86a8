package io.kittenfs.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.text.WireName;
import java.time.Duration;

/**
 * Temporary credentials that no node stores: the client sends the session with its requests,
 * encrypted with the cluster's secret. Immutable.
 *
 * @param policy a policy document that narrows the session's rights; null for none
 * @param start in seconds since 1970, as is its end
 * @param suspensions how often the owner and its parents had been disabled at the start; null for
 *     never. The session ends when that number changes
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Session(Owner owner, String policy, long start, long end, Integer suspensions) {
  /** The beginning of each session's access key, as at AWS. No id of a token begins like that. */
  public static final String ACCESS_KEY_PREFIX = "ASIA";

  /** The maximum length of a token's session. */
  public static final Duration MAX_DURATION = Duration.ofHours(12);

  /** The maximum length of a person's session. */
  public static final Duration MAX_DURATION_FOR_PERSON = Duration.ofDays(7);

  /** The kind of credentials on which a session is based. */
  public enum Kind implements WireName {
    TOKEN,
    SECRET,
    /**
     * How a person's session is shown. It is issued as {@link #TOKEN}; a session that has this kind
     * itself is refused, because no admin could end it.
     */
    PERSON
  }

  /** Whose rights a session has. */
  public record Owner(Kind kind, String id) {
    /** Somebody who has sent the cluster's secret. */
    public static final Owner SECRET = new Owner(Kind.SECRET, "secret");

    /**
     * The owner for a new session of a token. Refuses a sender who is in a session already, which
     * could otherwise prolong itself.
     */
    public static Owner of(Credential parent) {
      parent.requireNoSession();
      return new Owner(Kind.TOKEN, parent.id());
    }
  }

  /**
   * The credentials of a session.
   *
   * @param token the encrypted session. It is visible in URLs, so it gives no access without the
   *     secret key
   * @param hasPolicy whether a policy narrows the session
   */
  public record Keys(
      Kind kind, String accessKey, String secretKey, String token, boolean hasPolicy) {
    @Override
    public String toString() {
      return accessKey;
    }
  }
}
