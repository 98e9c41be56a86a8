package io.kittenfs.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each setting in the table is stored, sent, compared and removed without code of its own. */
class SettingsTableTest {
  /** As 1.2.0 writes a bucket that has nearly every setting. */
  private static final String STORED =
      "{\"public_folders\":{\"read\":[\"box/a/\"],\"list\":[]},\"lifecycle_rules\":[{\"id\":\"r\",\"prefix\":\"box/\",\"days\":3,\"enabled\":true,\"in_filter\":true}],\"quota\":{\"bytes\":5},\"tags\":{\"a\":\"1\",\"b\":\"2\"},\"versioning\":\"enabled\",\"object_lock\":{\"enabled\":true,\"mode\":\"compliance\",\"days\":3,\"renews\":true},\"restored_gaps\":[{\"prefix\":\"box/\",\"from\":\"1970-01-01T00:00:00.001Z\",\"to\":\"1970-01-01T00:00:00.002Z\"}],\"public_access_block\":{\"BlockPublicAcls\":true},\"event_rules\":[{\"id\":\"\",\"arn\":\"arn:minio:sqs::a:webhook\",\"events\":[\"s3:ObjectCreated:*\"],\"prefix\":\"\",\"suffix\":\"\"}]}";

  private static <T> T read(String json, Class<T> type) throws IOException {
    return WireJson.read(json.getBytes(StandardCharsets.UTF_8), type);
  }

  @Test
  void theTableHasEachConstant() {
    assertThat(Setting.class.getFields())
        .filteredOn(field -> field.getType().equals(Setting.class))
        .hasSameSizeAs(Setting.ALL);
  }

  @Test
  void theJsonStaysTheSame() throws IOException {
    assertThat(WireJson.text(read(STORED, BucketSettings.class))).isEqualTo(STORED);
    assertThat(WireJson.text(BucketSettings.NONE)).isEqualTo("{}");
  }

  @Test
  void aChangeFromAnotherNodeCopiesAndRemovesAll() throws IOException {
    BucketSettings all = read(STORED, BucketSettings.class).with(Setting.RESTORED_GAPS, List.of());
    String copy = WireJson.text(SettingsChange.copying("box", all, "box"));
    String removal = WireJson.text(SettingsChange.removing("box", all));

    assertThat(read(copy, JsonNode.class).fieldNames())
        .toIterable()
        .contains(
            "scope",
            "open",
            "expiries",
            "quota_bytes",
            "cors",
            "tags",
            "versioning",
            "lock",
            "block",
            "events");
    assertThat(read(copy, SettingsChange.class).appliedTo("box", BucketSettings.NONE))
        .isEqualTo(all);
    assertThat(read(removal, SettingsChange.class).appliedTo("box", all))
        .isEqualTo(BucketSettings.NONE);
  }
}
