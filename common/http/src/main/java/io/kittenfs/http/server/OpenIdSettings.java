package io.kittenfs.http.server;

import java.util.List;
import java.util.Optional;

/**
 * The provider through which people log in.
 *
 * @param issuer its URL, or that of its discovery document
 * @param clientSecret empty for a public client
 * @param claim the one that names policies
 * @param scopes empty to choose among those that the provider offers
 */
public record OpenIdSettings(
    String issuer,
    String clientId,
    Optional<String> clientSecret,
    String claim,
    List<String> scopes) {
  @Override
  public String toString() {
    return clientId + " at " + issuer;
  }
}
