package io.kittenfs.master.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.master.registry.settings.ChangeRules;
import io.kittenfs.master.registry.settings.RestoreSettings;
import io.kittenfs.model.Span;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.CorsRule;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.PublicAccessBlock;
import io.kittenfs.model.bucket.PublicPolicy;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.model.event.EventRule;
import io.kittenfs.model.history.Gap;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.backup.SavedSettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Each setting of a bucket is kept, saved and removed with the others. */
class SettingsOfBucketsTest {
  private static final RegistrySnapshot EMPTY =
      new RegistryRows().read(new TreeMap<>(Arrays::compareUnsigned));
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  /** Sets each setting but events and the policy. */
  private static SettingsChange everything(String name) {
    return SettingsChange.of(name)
        .set(Setting.PUBLIC_FOLDERS, new PublicPrefixes(List.of(name + "/public/"), List.of()))
        .set(
            Setting.LIFECYCLE,
            List.of(
                new LifecycleRule("uploads", name + "/", 0, true, true, 0, 3, 0, false),
                new LifecycleRule("tmp", name + "/tmp/", 30, true, true)))
        .quota(50_000_000_000L, 1_000L)
        .set(
            Setting.CORS,
            List.of(
                new CorsRule(
                    null,
                    List.of("https://" + name + ".example"),
                    List.of("GET", "PUT"),
                    List.of("*"),
                    List.of("ETag"),
                    600)))
        .set(Setting.TAGS, Map.of("team", name))
        .versionDays(30)
        .set(Setting.PUBLIC_ACCESS_BLOCK, new PublicAccessBlock(Map.of("BlockPublicAcls", true)))
        .lock(LockRule.withRenewingRetention(30));
  }

  private static RegistrySnapshot with(RegistrySnapshot now, SettingsChange change) {
    return new ChangeRules(change, NOW, Duration.ZERO).applyTo(now).state();
  }

  private final RegistrySnapshot two =
      restored(
          with(
              with(
                  EMPTY,
                  everything("box")
                      .set(
                          Setting.POLICY,
                          new PublicPolicy(
                              """
                              {"Statement":{"Effect":"Allow","Principal":"*","Action":"s3:GetObject","Resource":["arn:aws:s3:::box/public/*"]}}\
                              """,
                              PublicPolicy.Denial.NOBODY,
                              false))
                      .set(
                          Setting.EVENTS,
                          List.of(
                              new EventRule(
                                  "",
                                  EventRule.arnOf("scan"),
                                  List.of(EventRule.CREATED_PREFIX + "*"),
                                  "in/",
                                  "")))),
              everything("box.2")));

  /** Adds the setting that only a restore makes. */
  private static RegistrySnapshot restored(RegistrySnapshot now) {
    NavigableMap<String, BucketSettings> all = new TreeMap<>(now.rules().buckets());
    all.replaceAll((name, bucket) ->
        bucket.with(Setting.RESTORED_GAPS, List.of(Gap.of(name + "/", new Span(0, 1000)))));
    return now.with(now.rules().with(all, NOW));
  }

  @Test
  void theExampleHasEachOfThem() {
    assertThat(Setting.ALL).allMatch(two.rules().ofBucket("box")::has);
  }

  @Test
  void allGoWithTheirBucket() {
    ClusterSettings after =
        with(two, SettingsChange.removing("box", two.rules().ofBucket("box"))).rules();

    assertThat(after.buckets()).isEqualTo(Map.of("box.2", two.rules().ofBucket("box.2")));
    assertThat(after.writeVersion()).isGreaterThan(two.rules().writeVersion());
  }

  @Test
  void onlyAQuotaConcernsTheStores() {
    assertThat(with(two, SettingsChange.of("box").set(Setting.TAGS, Map.of())).rules().writeRules())
        .isEqualTo(two.rules().writeRules());
    assertThat(
            with(two, SettingsChange.of("box").quota(null, Quota.UNLIMITED))
                .rules()
                .ofBucket("box")
                .quota())
        .isEqualTo(new Quota(50_000_000_000L, null));
  }

  @Test
  void allAreRestoredFromABackup() throws IOException {
    ClusterSettings rules = two.rules();
    SavedSettings saved =
        WireJson.read(WireJson.write(SavedSettings.of(null, rules, null)), SavedSettings.class);

    RestoreSettings restore =
        new RestoreSettings(
            new RestoreSettings.SavedTokens(null, NOW, List.of()),
            ClusterSettings.NONE.withBuckets(saved.wholeBuckets()),
            true,
            true,
            NOW);

    assertThat(restore.applyTo(EMPTY).state().rules().buckets()).isEqualTo(rules.buckets());
    assertThat(restore.applyTo(two).state()).isSameAs(two);
  }

  /** They would take a rule without days for one that deletes all files. */
  @Test
  void earlierReleasesSeeOnlyWhatTheyKnow() throws IOException {
    JsonNode json = WireJson.read(WireJson.write(two.rules()), JsonNode.class);

    assertThat(json.path("expiries").findValuesAsText("days")).containsExactly("30", "30");
    assertThat(json.at("/open/read").valueStream().map(JsonNode::asText))
        .containsExactly("box.2/public/", "box/public/");
  }

  @Test
  void aThousandBucketsFit() {
    NavigableMap<String, BucketSettings> all = new TreeMap<>();
    Random random = new Random(1);
    for (int i = 0; i < 1_000; i++) {
      all.putAll(
          ClusterSettings.NONE
              .with(
                  everything("application-" + Long.toHexString(random.nextLong())),
                  NOW,
                  Duration.ZERO)
              .buckets());
    }

    RegistrySnapshot full =
        with(EMPTY.with(ClusterSettings.NONE.with(all, NOW)), everything("box"));

    assertThat(Decisions.fitsInRegistryGroup(full)).isTrue();
    assertThat(RegistryCodec.decode(RegistryCodec.encode(full)).rules()).isEqualTo(full.rules());
  }

  @Test
  void aFolderThatIsNoBucketKeepsItsRules() {
    PublicPrefixes open = new PublicPrefixes(List.of("My Photos/2026/"), List.of());

    ClusterSettings rules =
        with(two, new SettingsChange("My Photos/").set(Setting.PUBLIC_FOLDERS, open)).rules();

    assertThat(rules.of("My Photos/2026/cat.jpg").publicPrefixes()).isEqualTo(open);
    assertThatThrownBy(() -> with(two, SettingsChange.of("My Photos").quota(1L, null)))
        .hasMessageContaining("lower-case");
  }
}
