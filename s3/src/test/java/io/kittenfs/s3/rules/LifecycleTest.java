package io.kittenfs.s3.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.common.base.Splitter;
import io.kittenfs.legacy.Misread;
import io.kittenfs.legacy.SplitSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A lifecycle is read back as it was sent, and says when things end. */
class LifecycleTest {
  private static final Target BUCKET = Target.ofPath("box");

  /** Each rule is a prefix and the days of its three actions; one in brackets is disabled. */
  private static String document(String rules) {
    StringBuilder xml = new StringBuilder();
    for (String rule : Splitter.on(';').trimResults().split(rules)) {
      List<String> words = Splitter.on(' ').splitToList(rule.replaceAll("[()]", ""));
      xml.append(
          "<Rule><ID>%s</ID><Status>%s</Status><Filter><Prefix>%s</Prefix></Filter>%s%s%s</Rule>"
              .formatted(
                  rule,
                  rule.startsWith("(") ? "Disabled" : "Enabled",
                  words.get(0).replace("*", ""),
                  action("Expiration", "Days", words.get(1)),
                  action("NoncurrentVersionExpiration", "NoncurrentDays", words.get(2)),
                  action("AbortIncompleteMultipartUpload", "DaysAfterInitiation", words.get(3))));
    }
    return "<LifecycleConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">"
        + xml
        + "</LifecycleConfiguration>";
  }

  private static String action(String element, String unit, String days) {
    return days.equals("-") ? "" : "<%1$s><%2$s>%3$s</%2$s></%1$s>".formatted(element, unit, days);
  }

  private static Lifecycle parse(String rules) {
    return Lifecycle.parse(BUCKET, document(rules).getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource({
    "* - - 7, 0, 7",
    "tmp/ - - 8, 0, 8",
    "other/ - - 1, 0, 7",
    "* - - 3; tmp/ - - 2, 0, 2",
    "* - - 30, 0, 30",
    "* 30 - 1, 1, 1",
    "* 30 3 -, 1, 7",
    "tmp/ 30 3 7, 1, 7",
    "* - 5 3; * - 4 2; tmp/ 1 - 9, 1, 2",
    "(* 1 1 1); (tmp/ - - 30), 1, 7"
  })
  void accepted(String rules, int expirations, int uploadDays) throws IOException {
    ClusterSettings sent =
        ClusterSettings.NONE.with(
            SettingsChange.of("box").set(Setting.LIFECYCLE, parse(rules).rules()),
            Instant.EPOCH,
            Duration.ZERO);
    ClusterSettings stored = WireJson.read(WireJson.write(sent), ClusterSettings.class);

    assertThat(new Lifecycle(stored.ofBucket("box").lifecycleRules()).xml(BUCKET).element())
        .isEqualTo(document(rules));
    assertThat(SplitSettings.of(stored).expiries()).hasSize(expirations);
    assertThat(stored.ofBucket("box").daysUntilUploadAbort("box/tmp/a")).isEqualTo(uploadDays);
  }

  private static Lifecycle parseRule(String elements) {
    String rule = "<Rule><ID>a</ID><Status>Enabled</Status>" + elements + "</Rule>";
    return Lifecycle.parse(
        BUCKET,
        ("<LifecycleConfiguration>" + rule + "</LifecycleConfiguration>")
            .getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<Expiration><Days>1</Days><ExpiredObjectAllVersions>true</ExpiredObjectAllVersions></Expiration>",
        "<DelMarkerExpiration><Days>1</Days></DelMarkerExpiration>",
        "<NoncurrentVersionExpiration><NewerNoncurrentVersions>2</NewerNoncurrentVersions></NoncurrentVersionExpiration>"
      })
  void theActionsOfMinioAreStoredWithFormat8(String action) throws IOException {
    ClusterSettings sent =
        ClusterSettings.NONE.with(
            SettingsChange.of("box").set(Setting.LIFECYCLE, parseRule(action).rules()),
            Instant.EPOCH,
            Duration.ZERO);
    ClusterSettings stored = WireJson.read(WireJson.write(sent), ClusterSettings.class);

    assertThat(new Lifecycle(stored.ofBucket("box").lifecycleRules()).xml(BUCKET).element())
        .contains(action);
    assertThat(Misread.settings(stored)).isTrue();
  }

  @Test
  void anEmptyTagAloneIsRefused() {
    String rule = "<Filter>%s</Filter><Expiration><Days>1</Days></Expiration>";

    assertThatExceptionOfType(S3Error.class).isThrownBy(() -> parseRule(rule.formatted("<Tag/>")));
    for (String empty : List.of("", "<Prefix/>", "<And/>", "<And/><Prefix/><Tag/>")) {
      assertThat(parseRule(rule.formatted(empty)).rules()).allMatch(LifecycleRule::coversBucket);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "* - - -, MalformedXML",
    "* - - 0, InvalidArgument",
    "* - x -, InvalidArgument",
    "* - - 40000, NotImplemented"
  })
  void refused(String rules, String code) {
    assertThatExceptionOfType(S3Error.class)
        .isThrownBy(() -> parse(rules))
        .extracting(S3Error::code)
        .isEqualTo(code);
  }
}
