package io.kittenfs.access.http;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableSetMultimap;
import io.kittenfs.access.Credential;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of the OpenID Connect provider through which people log in.
 *
 * @param issuer its URL, or that of its discovery document
 * @param clientSecret empty for a public client
 * @param chosenClaim the claim that names groups or policies; empty for the default
 * @param groups the policies that each group gives. Without any, the claim names policies
 * @param scopes empty to choose among those that the provider offers
 */
public record OpenIdSettings(
    String issuer,
    String clientId,
    Optional<String> clientSecret,
    Optional<String> chosenClaim,
    ImmutableSetMultimap<String, String> groups,
    List<String> scopes) {
  /** The path of the discovery document below the issuer. */
  public static final String DISCOVERY_PATH = "/.well-known/openid-configuration";

  /**
   * The name of the claim from which a person's policies are derived. At some providers, users can
   * name their own groups. So unless a claim is configured, "groups" is read only if the admin has
   * mapped groups to policies, and "policy" otherwise.
   */
  public String claim() {
    return chosenClaim.orElse(groups.isEmpty() ? "policy" : "groups");
  }

  /** The names of the policies that these values of the claim stand for. */
  public Set<String> policiesOf(List<String> claimValues) {
    return claimValues.stream()
        .flatMap(value -> groups.isEmpty() ? Stream.of(value) : groups.get(value).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Identifies this provider by a hash of the issuer and the client id. Each person's account
   * stores the id of the provider through which the person logged in.
   */
  public String id() {
    return Credential.hashOf(
            CharMatcher.is('/').trimTrailingFrom(issuer.replace(DISCOVERY_PATH, ""))
                + " "
                + clientId)
        .toString()
        .substring(0, 32);
  }

  @Override
  public String toString() {
    return clientId + " at " + issuer;
  }
}
