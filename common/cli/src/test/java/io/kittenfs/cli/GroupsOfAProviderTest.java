package io.kittenfs.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.access.http.OpenIdSettings;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The name of a group at the provider is never taken as the name of a policy. */
class GroupsOfAProviderTest {
  private static OpenIdSettings settings(String claim, String groups) {
    return CommandLine.populateCommand(
            new OpenIdOptions(),
            "--oidc-issuer=https://auth.example",
            "--oidc-client-id=store",
            "--oidc-claim",
            claim,
            "--oidc-groups",
            groups)
        .settings(Map.of())
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"groups, ''", "Groups, ''", "groups, ' ; '"})
  void theClaimAloneIsRefused(String claim, String groups) {
    assertThatThrownBy(() -> settings(claim, groups)).hasMessageContaining("KITTEN_OIDC_GROUPS=");
  }

  @ParameterizedTest
  @CsvSource({
    "groups, staff=readwrite, groups",
    "'', staff=readwrite, groups",
    "'', '', policy",
    "policies, '', policies"
  })
  void otherSettingsAreAccepted(String claim, String groups, String used) {
    assertThat(settings(claim, groups).claim()).isEqualTo(used);
  }
}
