package io.kittenfs.master.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.master.registry.RegistryRows;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.bucket.PublicPolicy;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.SettingsChange;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A policy that release 1.3.0 would misread waits for format 8, and no other does. */
class NewerSettingsTest {
  private static final RegistrySnapshot EMPTY =
      new RegistryRows().read(new TreeMap<>(Arrays::compareUnsigned));

  @ParameterizedTest
  @CsvSource({
    "Deny, *-prod, true",
    "Deny, docs/?/*, true",
    "Allow, docs/??, true",
    "Allow, *-logs, false",
    "Deny, prod-*, false",
    "Deny, *-prod/*, false"
  })
  void ofAUser(String effect, String resource, boolean waits) {
    String document =
        """
        {"Statement": {"Effect": "%s", "Action": "s3:*", "Resource": "arn:aws:s3:::%s"}}\
        """
            .formatted(effect, resource);
    RegistrySnapshot after =
        EMPTY.with(EMPTY.rules().withPolicies(Map.of("p", document), Instant.EPOCH));

    assertThat(NewerSettings.areAdded(EMPTY, after)).isEqualTo(waits);
    assertThat(NewerSettings.areAdded(after, after)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"NOBODY, false", "VISITORS, true", "EVERYBODY, true"})
  void ofABucket(PublicPolicy.Denial denial, boolean waits) {
    SettingsChange change =
        SettingsChange.of("box")
            .set(Setting.POLICY, new PublicPolicy("{\"Statement\": []}", denial, false));

    assertThat(
            NewerSettings.areAdded(
                EMPTY, EMPTY.with(EMPTY.rules().with(change, Instant.EPOCH, Duration.ZERO))))
        .isEqualTo(waits);
  }
}
