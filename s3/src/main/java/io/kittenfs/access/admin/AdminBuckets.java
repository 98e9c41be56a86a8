package io.kittenfs.access.admin;

import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.event.EventRule;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.rules.MinioQuota;
import io.kittenfs.wire.UsagePage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Answers {@code mc quota} and {@code mc admin info}. Thread-safe. */
record AdminBuckets(
    BucketDirectory buckets, Set<String> webhookNames, InstantSource clock, Instant started) {
  private String requestedBucket(AdminCall call) {
    String name = BucketName.require(call.parameter("bucket"));
    if (!buckets.exists(name)) {
      throw S3Error.noSuchBucket("");
    }
    return name;
  }

  void setQuota(AdminCall call) throws IOException {
    long bytes = MinioQuota.bytesIn(call.plainBody());
    buckets.changes().apply(SettingsChange.of(requestedBucket(call)).quota(bytes, null));
    call.answerWithStatus(200);
  }

  void quota(AdminCall call) throws IOException {
    Long bytes = buckets.settings(requestedBucket(call)).quota().bytes();
    call.answer(
        bytes == null ? Map.of() : Map.of("quota", bytes, "size", bytes, "quotatype", "hard"));
  }

  /** As in MinIO, the present objects of a bucket with versions count, too. */
  private long versionsIn(UsagePage page) {
    return page.buckets().entrySet().stream()
        .filter(bucket -> buckets.settings(bucket.getKey()).versioning() != Versioning.OFF)
        .mapToLong(bucket -> bucket.getValue().objects())
        .sum();
  }

  /** Describes the store as one server. Fails while any keys are unavailable. */
  void info(AdminCall call) throws IOException {
    Usage total = Usage.ZERO;
    long versions = 0;
    for (String from = ""; from != null; ) {
      UsagePage page = buckets.keys().usage(from, UsagePage.MAX_BUCKETS).requireAllSlots();
      total = page.buckets().values().stream().reduce(total, Usage::plus);
      versions += versionsIn(page);
      from = page.next();
    }
    call.answer(
        Map.of(
            "mode",
            "online",
            "sqsARN",
            webhookNames.stream().map(EventRule::arnOf).toList(),
            "backend",
            Map.of("backendType", "FS"),
            "buckets",
            Map.of("count", buckets.list(List.of(), "", "", 10_000).size()),
            "objects",
            Map.of("count", total.objects() - total.versions()),
            "versions",
            Map.of("count", versions),
            "usage",
            Map.of("size", total.bytes()),
            "servers",
            List.of(
                Map.of(
                    "state",
                    "online",
                    "endpoint",
                    "KittenFS",
                    "version",
                    "see kittenfs status",
                    "uptime",
                    Duration.between(started, clock.instant()).toSeconds()))));
  }
}
