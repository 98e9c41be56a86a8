package io.kittenfs.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.text.WireName;
import java.time.Duration;

/**
 * A token that nobody stores: its holder sends it, sealed with the cluster's secret. Immutable.
 *
 * @param policy a document that narrows it; null for none
 * @param start in seconds since 1970, as is its end
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Session(Owner owner, String policy, long start, long end) {
  /** The longest that one of a token lasts. */
  public static final Duration MAX_LENGTH = Duration.ofHours(12);

  /** The longest that one of a person lasts. */
  public static final Duration MAX_LENGTH_FOR_PERSON = Duration.ofDays(7);

  /** What stands behind a session. */
  public enum Kind implements WireName {
    TOKEN,
    SECRET,
    /** Only 1.2.0 sealed these. They are refused, because no admin could end them. */
    PERSON,
    /**
     * The proof that its holder has just typed the password of a token. It counts as that token.
     */
    PASSWORD
  }

  /** Whose rights a session has. */
  public record Owner(Kind kind, String id) {
    /** Somebody who has sent the cluster's secret. */
    public static final Owner SECRET = new Owner(Kind.SECRET, "secret");

    /** Refuses a session, which could otherwise prolong itself. */
    public static Owner of(AccessToken parent) {
      parent.requireNoSession();
      return new Owner(Kind.TOKEN, parent.id());
    }
  }

  /**
   * The credentials of a session.
   *
   * @param token the sealed session. URLs show it, so it opens nothing without the secret key
   * @param hasPolicy whether a policy narrows it
   */
  public record Keys(
      Kind kind, String accessKey, String secretKey, String token, boolean hasPolicy) {
    @Override
    public String toString() {
      return accessKey;
    }
  }
}
