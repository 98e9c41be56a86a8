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
 * The provider through which people log in.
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
  public static final String DISCOVERY = "/.well-known/openid-configuration";

  /**
   * The claim to read. At some providers users name their own groups, so by default the groups are
   * read only if the admin has mapped some to policies.
   */
  public String claim() {
    return chosenClaim.orElse(groups.isEmpty() ? "policy" : "groups");
  }

  /** The names of the policies that these values of the claim stand for. */
  public Set<String> policiesOf(List<String> values) {
    return values.stream()
        .flatMap(value -> groups.isEmpty() ? Stream.of(value) : groups.get(value).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A hash of the issuer and the client id, which a stored person has as its provider. */
  public String id() {
    return Credential.hashOf(
            CharMatcher.is('/').trimTrailingFrom(issuer.replace(DISCOVERY, "")) + " " + clientId)
        .toString()
        .substring(0, 32);
  }

  @Override
  public String toString() {
    return clientId + " at " + issuer;
  }
}
