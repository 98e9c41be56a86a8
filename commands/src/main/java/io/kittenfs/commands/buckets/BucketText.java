package io.kittenfs.commands.buckets;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.Multimap;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.Display;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.wire.BucketInfo;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Formats buckets as human-readable text. */
final class BucketText {
  private static final String ROW_FORMAT = "%-24s  %13s  %8s  %s";
  private static final String STILL_COUNTING_TEXT = "counting";

  static final String HEADING = ROW_FORMAT.formatted("bucket", "objects", "size", "quota");

  private BucketText() {}

  static String row(BucketInfo bucket) {
    Optional<Usage> usage = Optional.ofNullable(bucket.usage());
    String unknown = bucket.counting() ? STILL_COUNTING_TEXT : "-";
    return ROW_FORMAT.formatted(
        bucket.name(),
        usage.map(it -> number(it.objects())).orElse(unknown),
        usage.map(it -> Display.size(it.bytes())).orElse(unknown),
        bucket.settings() == null ? "-" : quota(bucket));
  }

  static List<String> details(BucketInfo bucket, List<String> lockReportLines) {
    Multimap<String, String> lines = LinkedListMultimap.create();
    Optional<Usage> usage = Optional.ofNullable(bucket.usage());
    BucketSettings settings = bucket.settings();
    lines.put("bucket", bucket.name());
    Optional.ofNullable(bucket.createdAt())
        .ifPresent(time -> lines.put("created", Display.timeInSeconds(time)));
    lines.put("objects", usage.map(it -> number(it.objects())).orElse(STILL_COUNTING_TEXT));
    lines.put("size", usage.map(BucketText::size).orElse(STILL_COUNTING_TEXT));
    lines.put("quota", quota(bucket));
    usage
        .filter(it -> it.overheadBytes() > settings.quota().maxOverhead() / 2)
        .ifPresent(it ->
            lines.put(
                "overhead",
                Display.size(it.overheadBytes())
                    + " of "
                    + Display.size(settings.quota().maxOverhead())
                    + " for names and headers"));
    if (settings.versioning() != Versioning.OFF) {
      lines.put(
          "versions",
          settings.versioning().wireName()
              + usage
                  .map(it ->
                      ", "
                          + number(it.versions())
                          + " of the objects are old versions or deletions")
                  .orElse(""));
    }
    lines.put(
        "history",
        bucket.historyCompleteFrom() == null
            ? "may be incomplete"
            : "complete since " + bucket.historyCompleteFrom());
    if (settings.lock().enabled()) {
      lines.put("lock", lock(settings.lock()));
      lines.putAll("lock", lockReportLines);
    }
    settings.publicPrefixes().read().forEach(prefix -> lines.put("public", "read kv:" + prefix));
    settings.publicPrefixes().list().forEach(prefix -> lines.put("public", "list kv:" + prefix));
    settings.publicPrefixes().put().forEach(prefix -> lines.put("public", "put kv:" + prefix));
    settings
        .publicPrefixes()
        .delete()
        .forEach(prefix -> lines.put("public", "delete kv:" + prefix));
    if (settings.dependsOnPolicy()) {
      lines.put("policy", "says more than public folders; see `aws s3api get-bucket-policy`");
    }
    settings.lifecycleRules().forEach(rule -> lines.put("lifecycle", lifecycle(rule)));
    settings
        .get(Setting.CORS)
        .forEach(rule ->
            lines.put(
                "CORS",
                String.join(",", rule.methods()) + " from " + String.join(", ", rule.origins())));
    settings
        .events()
        .forEach(rule ->
            lines.put(
                "events",
                "%s of %s*%s to %s"
                    .formatted(
                        String.join(", ", rule.events()),
                        rule.prefix(),
                        rule.suffix(),
                        rule.target())));
    settings.get(Setting.TAGS).forEach((key, value) -> lines.put("tag", key + "=" + value));
    return lines.entries().stream()
        .map(line -> "%-9s  %s".formatted(line.getKey(), ClientCommand.printable(line.getValue())))
        .toList();
  }

  private static String lock(LockRule rule) {
    if (rule.mode() == null) {
      return "for the objects that ask for one";
    }
    return "%s, for %s after an object is %s"
        .formatted(
            rule.mode().wireName(),
            Display.count(rule.defaultRetention().toDays(), "day"),
            rule.renews() ? "deleted or replaced" : "stored");
  }

  private static String size(Usage usage) {
    return Display.size(usage.bytes())
        + (usage.uploadBytes() > 0
            ? ", with " + Display.size(usage.uploadBytes()) + " of unfinished uploads"
            : "")
        + (usage.heldBytes() > 0
            ? ", with " + Display.size(usage.heldBytes()) + " of held versions"
            : "")
        + (usage.versionBytes() > 0
            ? ", with " + Display.size(usage.versionBytes()) + " of old versions"
            : "");
  }

  private static String quota(BucketInfo bucket) {
    Quota quota = bucket.settings().quota();
    Optional<Usage> usage = Optional.ofNullable(bucket.usage());
    List<String> limits = new ArrayList<>();
    if (quota.bytes() != null) {
      limits.add(Display.size(quota.bytes()) + percentUsedSuffix(usage.flatMap(quota::useOfBytes)));
    }
    if (quota.objects() != null) {
      limits.add(
          Display.count(quota.objects(), "object")
              + percentUsedSuffix(usage.flatMap(quota::useOfObjects)));
    }
    return limits.isEmpty() ? "none" : String.join(", ", limits);
  }

  private static String percentUsedSuffix(Optional<Quota.Use> use) {
    return use.map(it -> " (" + it.percent() + " % used)").orElse("");
  }

  private static String lifecycle(LifecycleRule rule) {
    List<String> actions = new ArrayList<>();
    ImmutableMap.of(
            rule.allVersions() ? "objects with all their versions" : "objects",
            rule.days(),
            "all versions of deleted objects",
            rule.deletedDays(),
            "old versions",
            rule.noncurrentDays(),
            "unfinished uploads",
            rule.abortUploadsAfterDays())
        .forEach((what, days) -> {
          if (days > 0) {
            actions.add(what + " after " + Display.count(days, "day"));
          }
        });
    rule.date()
        .ifPresent(date -> actions.add("objects on " + LocalDate.ofInstant(date, ZoneOffset.UTC)));
    if (rule.removesOldVersions() && rule.noncurrentDays() == 0) {
      actions.add("old versions");
    }
    if (rule.expiredMarkers()) {
      actions.add("leftover delete markers");
    }
    return "in kv:"
        + rule.prefix()
        + describeFilter(rule)
        + ", delete "
        + String.join(", ", actions)
        + (rule.newerVersions() > 0
            ? ", but keep the newest " + Display.count(rule.newerVersions(), "old version")
            : "")
        + (rule.isActive() ? "" : " (disabled)");
  }

  private static String describeFilter(LifecycleRule rule) {
    List<String> needs = new ArrayList<>();
    rule.tags()
        .forEach(
            (key, value) -> needs.add("the tag " + ClientCommand.printable(key + "=" + value)));
    Optional<LifecycleRule.Refinement> refinement = Optional.ofNullable(rule.refinement());
    refinement
        .map(it -> it.largerThan())
        .ifPresent(size -> needs.add("more than " + Display.size(size)));
    refinement
        .map(it -> it.smallerThan())
        .ifPresent(size -> needs.add("less than " + Display.size(size)));
    return needs.isEmpty() ? "" : " with " + String.join(" and ", needs);
  }

  private static String number(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }
}
