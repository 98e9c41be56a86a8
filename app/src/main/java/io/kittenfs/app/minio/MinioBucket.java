package io.kittenfs.app.minio;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.BucketSettings;
import io.kittenfs.model.LockRule;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.model.PublicPrefixes;
import io.kittenfs.model.Quota;
import io.kittenfs.model.Versioning;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Tags;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.rules.BucketPolicy;
import io.kittenfs.s3.rules.Lifecycle;
import io.kittenfs.s3.rules.LockConfiguration;
import io.kittenfs.s3.rules.MinioQuota;
import io.kittenfs.s3.rules.NotificationConfiguration;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Translates the settings of a bucket. MinIO keeps them as the documents of S3. */
record MinioBucket(String name, JsonNode stored, Losses losses) {
  static BucketSettings settings(MinioDrives drives, String name, Losses losses)
      throws IOException {
    try {
      return new MinioBucket(name, drives.readMessage("buckets/" + name + "/.metadata.bin"), losses)
          .settings();
    } catch (Loss.Found e) {
      losses.add("the settings of " + name, e);
      return BucketSettings.NONE;
    }
  }

  private BucketSettings settings() {

    reportIf(
        "ReplicationConfigXML",
        "<Rule>",
        Loss.REPLICATION,
        "it has rules. kittenfs mirror does that job.");
    reportIf("EncryptionConfigXML", "<Rule>", Loss.ENCRYPTED, "it encrypts new objects.");
    reportIf("VersioningConfigXML", "<Exclude", Loss.SETTINGS, "it excludes keys from versioning.");
    LockRule lock =
        read(
                "ObjectLockConfigXML",
                Loss.SETTINGS,
                document -> LockConfiguration.parse(document, LockRule.OFF))
            .orElse(stored.path("LockEnabled").asBoolean() ? LockRule.ON : LockRule.OFF);
    String versioning = stored.path("VersioningConfigXML").asText();
    return BucketSettings.NONE
        .with(
            lock.enabled() || versioning.contains("<Status>Enabled")
                ? Versioning.ENABLED
                : versioning.isEmpty() ? Versioning.OFF : Versioning.SUSPENDED)
        .with(lock)
        .withEvents(
            read("NotificationConfigXML", Loss.NOTIFICATIONS, NotificationConfiguration::parse)
                .orElse(List.of()))
        .with(
            read(
                    "PolicyConfigJSON",
                    Loss.POLICIES,
                    document -> BucketPolicy.parse(name, document, true))
                .orElse(PublicPrefixes.NONE),
            read("LifecycleConfigXML", Loss.SETTINGS, this::lifecycle).orElse(List.of()))
        .with(
            List.of(),
            read("TaggingConfigXML", Loss.SETTINGS, document -> Tags.ofBucket(document).values())
                .orElseGet(TreeMap::new))
        .with(read("QuotaConfigJSON", Loss.SETTINGS, MinioBucket::quota).orElse(Quota.NONE));
  }

  /** MinIO adds a time to the document, and keeps that after the last rule is gone. */
  private List<PrefixRules.Expiry> lifecycle(byte[] document) {
    String text =
        new String(document, StandardCharsets.UTF_8)
            .replaceAll("<ExpiryUpdatedAt>[^<]*</ExpiryUpdatedAt>", "");
    return text.contains("<Rule>")
        ? Lifecycle.parse(new Target(name, "", false), text.getBytes(StandardCharsets.UTF_8))
            .rules()
        : List.of();
  }

  private static Quota quota(byte[] document) {
    return new Quota(
        MinioQuota.bytesIn(WireJson.parse(document, JsonNode.class, "A quota is a JSON object.")),
        null);
  }

  private void reportIf(String field, String text, Loss kind, String why) {
    if (stored.path(field).asText().contains(text)) {
      losses.add("bucket " + name, kind.because(why));
    }
  }

  private <T> Optional<T> read(String field, Loss kind, Function<byte[], T> parser) {
    try {
      return Optional.of(stored.path(field).asText())
          .filter(text -> !text.isEmpty())
          .map(text -> parser.apply(text.getBytes(StandardCharsets.ISO_8859_1)));
    } catch (S3Error | KittenException e) {
      losses.add("bucket " + name, kind.because(e.getMessage()));
      return Optional.empty();
    }
  }
}
