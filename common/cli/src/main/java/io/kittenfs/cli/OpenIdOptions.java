package io.kittenfs.cli;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableSetMultimap;
import io.kittenfs.access.http.OpenIdSettings;
import io.kittenfs.error.KittenException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags for single sign-on. A picocli mixin. */
public final class OpenIdOptions {
  /**
   * The variable with the client's secret. It has no flag, because other users of the machine can
   * see flags.
   */
  static final String CLIENT_SECRET_VARIABLE = "KITTEN_OIDC_CLIENT_SECRET";

  @Option(
      names = "--oidc-issuer",
      paramLabel = "URL",
      description = "Let people log in through this OpenID provider. [KITTEN_OIDC_ISSUER]")
  private String issuer;

  @Option(
      names = "--oidc-client-id",
      paramLabel = "ID",
      description =
          "The store's name there; its secret is in "
              + CLIENT_SECRET_VARIABLE
              + ". [KITTEN_OIDC_CLIENT_ID]")
  private String clientId;

  @Option(
      names = "--oidc-groups",
      paramLabel = "GROUP=POLICY;...",
      description = "The provider's groups that give rights here. [KITTEN_OIDC_GROUPS]")
  private String policiesByGroup;

  @Option(
      names = "--oidc-claim",
      paramLabel = "NAME",
      description =
          "The claim with those groups, or else with names of policies; by default groups or policy. [KITTEN_OIDC_CLAIM]")
  private String claim;

  @Option(
      names = "--oidc-scopes",
      paramLabel = "NAMES",
      description = "By default profile, email and that claim. [KITTEN_OIDC_SCOPES]")
  private String scopes;

  Optional<OpenIdSettings> settings(Map<String, String> environment) {
    if (issuer == null && clientId == null) {
      return Optional.empty();
    }
    if (issuer == null || clientId == null || clientId.isBlank() || !isUrl(issuer)) {
      throw KittenException.invalid(
          "Single sign-on needs --oidc-issuer with a URL such as https://auth.example.org, and --oidc-client-id.");
    }
    if (Ascii.equalsIgnoreCase(Strings.nullToEmpty(claim), "groups")
        && policiesByGroup().isEmpty()) {
      throw KittenException.invalid(
          "With the claim \"groups\" alone, anybody who can create a group consoleAdmin at the provider would be an admin here. Say which groups give which policy, as in KITTEN_OIDC_GROUPS='staff=readwrite;admins=consoleAdmin'.");
    }
    return Optional.of(
        new OpenIdSettings(
            issuer,
            clientId,
            EnvironmentDefaults.read(environment, CLIENT_SECRET_VARIABLE),
            Optional.ofNullable(claim).filter(name -> !name.isBlank()),
            policiesByGroup(),
            Splitter.onPattern("[, ]")
                .omitEmptyStrings()
                .splitToList(Strings.nullToEmpty(scopes))));
  }

  /**
   * The policies of each group in {@code --oidc-groups}. The name of a group may have commas and
   * equals signs, as in LDAP.
   */
  private ImmutableSetMultimap<String, String> policiesByGroup() {
    ImmutableSetMultimap.Builder<String, String> all = ImmutableSetMultimap.builder();
    for (String pair :
        Splitter.on(';')
            .trimResults()
            .omitEmptyStrings()
            .split(Strings.nullToEmpty(policiesByGroup))) {
      if (!pair.matches("\\P{Cntrl}+=[^=,]+")) {
        throw KittenException.invalid(
            "Write --oidc-groups as GROUP=POLICY, with semicolons between several, such as 'staff=readwrite;Domain Admins=consoleAdmin'.");
      }
      int equals = pair.lastIndexOf('=');
      all.put(pair.substring(0, equals).strip(), pair.substring(equals + 1).strip());
    }
    return all.build();
  }

  private static boolean isUrl(String text) {
    try {
      return text.matches("https?://.+") && new URI(text).getAuthority() != null;
    } catch (URISyntaxException e) {
      return false;
    }
  }
}
