package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.ClusterSecret;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.master.health.SharedSettings;
import io.kittenfs.master.standby.MasterReport;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Masters name the settings in which they differ, and show no secret. */
class SharedSettingsTest {
  private static final String FLAGS = "--keep-deleted=86400s --auto-rebalance=true";
  private static final Optional<ClusterSecret> SECRET =
      Optional.of(ClusterSecret.of("s".repeat(ClusterSecret.MIN_LENGTH)));

  private static S3Settings with(Map<String, String> changed) {
    Map<String, String> variables = new HashMap<>();
    variables.put("KITTEN_WEBHOOK", "scan=http://localhost:1/hidden");
    variables.put("KITTEN_WEBHOOK_TOKEN_SCAN", "hidden-token");
    variables.put("KITTEN_ROOT_USER", "root");
    variables.put("KITTEN_ROOT_PASSWORD", "hidden-password");
    variables.put("KITTEN_BUCKETS", "one,two");
    variables.put("KITTEN_OIDC_ISSUER", "https://localhost:1");
    variables.put("KITTEN_OIDC_CLIENT_ID", "store");
    variables.put("KITTEN_OIDC_CLIENT_SECRET", "hidden-client");
    variables.put("KITTEN_OIDC_GROUPS", "staff=readonly");
    variables.put("KITTEN_CLUSTER_SECRET", "s".repeat(ClusterSecret.MIN_LENGTH));
    variables.putAll(changed);
    return Main.settings(variables).http().s3();
  }

  private static SharedSettings shared(Map<String, String> changed) {
    return SharedSettings.of(FLAGS, with(changed), SECRET);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KITTEN_WEBHOOK            | other=http://localhost:1/  | --webhook (other instead of scan)
          KITTEN_WEBHOOK            | scan=http://localhost:1/b  | the URL of the webhook scan
          KITTEN_WEBHOOK_TOKEN_SCAN | another                    | the token of the webhook scan
          KITTEN_ROOT_USER          | another                    | the root user
          KITTEN_ROOT_PASSWORD      | another-password           | the root password
          KITTEN_BUCKETS            | one                        | --buckets
          KITTEN_STRICT_BUCKETS     | true                       | --strict-buckets (true instead of false)
          KITTEN_MINIO              | true                       | --minio (true instead of false)
          KITTEN_MAX_RETENTION      | 1d                         | --max-retention (86400s instead of 34560000s)
          KITTEN_OIDC_ISSUER        | https://localhost:2        | --oidc-issuer or --oidc-client-id
          KITTEN_OIDC_CLIENT_ID     | another                    | --oidc-issuer or --oidc-client-id
          KITTEN_OIDC_CLIENT_SECRET | another                    | the OIDC client secret
          KITTEN_OIDC_GROUPS        | staff=readwrite            | --oidc-groups
          KITTEN_OIDC_CLAIM         | roles                      | --oidc-claim
          KITTEN_OIDC_SCOPES        | email                      | --oidc-scopes
          """)
  void eachDifferenceIsNamed(String variable, String value, String named) {
    assertThat(shared(Map.of()).differencesOf(shared(Map.of(variable, value))))
        .containsExactly(named);
  }

  @Test
  void anotherOrderOrHostNameIsNoDifference() {
    Map<String, String> changed = Map.of("KITTEN_BUCKETS", "two,one", "KITTEN_S3_DOMAIN", "a.test");
    assertThat(shared(Map.of()).differencesOf(shared(changed))).isEmpty();
  }

  @Test
  void aNewSettingIsComparedOrMayDiffer() {
    assertThat(List.of(S3Settings.class.getRecordComponents()))
        .map(RecordComponent::getName)
        .filteredOn(name -> !name.matches("domains|encryptedDisk"))
        .as("the settings that SharedSettings compares")
        .containsExactlyInAnyOrder(
            "strictBuckets", "buckets", "root", "likeMinio", "maxRetention", "openId", "webhooks");
  }

  @Test
  void aReportHasNoSecretAndWithoutAKeyNothingThatDependsOnOne() {
    assertThat(shared(Map.of()).toString()).doesNotContain("hidden");
    Map<String, String> otherSecrets =
        Map.of(
            "KITTEN_WEBHOOK", "scan=http://user:word@localhost:1/b?key=c",
            "KITTEN_WEBHOOK_TOKEN_SCAN", "another",
            "KITTEN_ROOT_PASSWORD", "another-password",
            "KITTEN_OIDC_CLIENT_SECRET", "another");
    assertThat(SharedSettings.of(FLAGS, with(otherSecrets), Optional.empty()))
        .isEqualTo(SharedSettings.of(FLAGS, with(Map.of()), Optional.empty()));
  }

  private static SharedSettings ofEarlierRelease(String flags) throws IOException {
    MasterReport.Details details =
        WireJson.read(
            WireJson.text(Map.of("flags", flags, "down", Map.of()))
                .getBytes(StandardCharsets.UTF_8),
            MasterReport.Details.class);
    return new SharedSettings(details.flags(), details.settings());
  }

  @Test
  void withAnEarlierReleaseOnlyItsFlagsAreCompared() throws IOException {
    assertThat(shared(Map.of()).differencesOf(ofEarlierRelease(FLAGS))).isEmpty();
    assertThat(shared(Map.of()).differencesOf(ofEarlierRelease(FLAGS.replace("86400", "60"))))
        .containsExactly("--keep-deleted (60s instead of 86400s)");
  }

  @Test
  void theFlagsAreTheTextThatAnEarlierReleaseCompares() {
    assertThat(Main.settings(Map.of()).shared().flags())
        .isEqualTo(
            "--keep-deleted=86400s --replace-after=600s --max-groups=default --auto-rebalance=true");
  }
}
