package io.kittenfs.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.List;

/**
 * A token that nobody stores: its holder sends it, sealed with the cluster's secret. Immutable.
 *
 * @param policy a document that narrows it; null for none
 * @param start in seconds since 1970, as is its end
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Session(Owner owner, String policy, long start, long end) {
  /** The longest that one lasts. */
  public static final Duration MAX_LENGTH = Duration.ofHours(12);

  /** What stands behind a session. */
  public enum Kind implements WireName {
    TOKEN,
    SECRET,
    PERSON
  }

  /**
   * Whose rights a session has.
   *
   * @param name of a person; else null, as are the policies
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Owner(Kind kind, String id, String name, List<String> policies) {
    /** Somebody who has sent the cluster's secret. */
    public static final Owner SECRET = new Owner(Kind.SECRET, "secret", null, null);

    /** Refuses a session, which could otherwise prolong itself. */
    public static Owner of(AccessToken parent) {
      parent.requireNoSession();
      return new Owner(Kind.TOKEN, parent.id(), null, null);
    }
  }

  /**
   * The credentials of a session.
   *
   * @param token the sealed session. URLs show it, so it opens nothing without the secret key
   */
  public record Keys(Kind kind, String accessKey, String secretKey, String token) {
    @Override
    public String toString() {
      return accessKey;
    }
  }
}
