package io.kittenfs.access.policy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.kittenfs.access.Credential;
import java.util.Map;

/** The values of variables such as {@code ${aws:username}}, for one owner of tokens. Immutable. */
public record PolicyVariables(Map<String, String> values) {
  /** No values. Used when a policy is only validated, not applied to a token. */
  public static final PolicyVariables NONE = new PolicyVariables(Map.of());

  /**
   * The names of the variables that hold the OpenID claims of a single sign-on user. The values are
   * stored under the same names in the claims of the user's account.
   */
  public static final ImmutableSet<String> OPENID_CLAIM_NAMES =
      ImmutableSet.of("jwt:preferred_username", "jwt:email", "jwt:sub");

  /** The variables that a policy may have. Those of LDAP never have a value. */
  static final ImmutableList<String> NAMES =
      ImmutableList.<String>builder()
          .add("aws:username", "aws:userid", "ldap:username", "ldap:user")
          .addAll(OPENID_CLAIM_NAMES)
          .build();

  /**
   * The values for a token without a parent, and for its keys and sessions. The name of a person is
   * their id, because two people at a provider may have the same name.
   */
  public static PolicyVariables of(Credential owner) {
    return new PolicyVariables(
        ImmutableMap.<String, String>builder()
            .put("aws:username", owner.accessKey())
            .put("aws:userid", owner.accessKey())
            .putAll(Maps.filterKeys(owner.account().claims(), OPENID_CLAIM_NAMES::contains))
            .buildOrThrow());
  }
}
