package io.kittenfs.app.minio;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.kittenfs.app.imports.BucketDocuments;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.commands.foreign.BucketDocument;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.s3.rules.MinioQuota;
import io.kittenfs.wire.WireJson;
import java.io.IOException;

/** Reads the settings of a bucket from MinIO's drives. */
public final class MinioBucket {
  private static final ImmutableMap<BucketDocument, String> FIELDS =
      ImmutableMap.of(
          BucketDocument.REPLICATION, "ReplicationConfigXML",
          BucketDocument.ENCRYPTION, "EncryptionConfigXML",
          BucketDocument.VERSIONING, "VersioningConfigXML",
          BucketDocument.LOCK, "ObjectLockConfigXML",
          BucketDocument.POLICY, "PolicyConfigJSON",
          BucketDocument.NOTIFICATIONS, "NotificationConfigXML",
          BucketDocument.LIFECYCLE, "LifecycleConfigXML",
          BucketDocument.TAGS, "TaggingConfigXML");

  private MinioBucket() {}

  public static BucketSettings settings(MinioDrives drives, String name, Findings findings)
      throws IOException {
    JsonNode stored;
    try {
      stored = drives.readMessagePack("buckets/" + name + "/.metadata.bin");
    } catch (Loss.LossException e) {
      findings.reportLoss("the settings of " + name, e);
      return BucketSettings.NONE;
    }
    BucketDocuments documents =
        new BucketDocuments(
            name, Maps.transformValues(FIELDS, field -> stored.path(field).asText()), findings);
    return documents
        .settings(stored.path("LockEnabled").asBoolean())
        .with(
            Setting.QUOTA,
            documents
                .read(stored.path("QuotaConfigJSON").asText(), Loss.SETTINGS, MinioBucket::quota)
                .orElse(Quota.NONE));
  }

  private static Quota quota(byte[] document) {
    return new Quota(
        MinioQuota.bytesIn(WireJson.parse(document, JsonNode.class, "A quota is a JSON object.")),
        null);
  }
}
