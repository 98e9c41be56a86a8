package io.kittenfs.commands.buckets;

import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.wire.BucketInfo;
import io.kittenfs.wire.HistoryPage;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.ListedKey;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes what the object lock of a bucket does not cover, and which command changes that. */
record LockReport(RemoteKeys keys, BucketInfo bucket, Instant now) {
  /**
   * Limits the entries that are read, so that {@code bucket info} stays quick for a bucket of any
   * size.
   */
  private static final int MAX_ENTRIES = 50_000;

  /** One line for each finding; none for a bucket without a default lock. */
  List<String> lines() throws IOException {
    BucketSettings settings = bucket.settings();
    List<String> lines = new ArrayList<>();
    if (settings.lock().mode() == null) {
      return lines;
    }
    lines.add(coverage());
    if (settings.lifecycleRules().stream()
        .noneMatch(rule -> rule.isActive() && rule.coversBucket() && rule.removesOldVersions())) {
      lines.add(keptForEverMessage(bucket.name(), settings.lock().defaultRetention().toDays()));
    }
    return lines;
  }

  static String keptForEverMessage(String bucket, long lockDays) {
    return "Old versions stay for ever. `kittenfs bucket set %s --keep-versions %dd` destroys each after that time, if its lock has ended."
        .formatted(bucket, lockDays);
  }

  private String coverage() throws IOException {
    Call first = KeyVersions.firstCall(bucket.name() + "/", Map.of("details", "true"));
    Optional<Map<String, String>> place = Optional.of(Map.of());
    for (int read = 0; place.isPresent(); ) {
      if (read >= MAX_ENTRIES) {
        return "The first %,d entries have no unprotected object. `kittenfs bucket lock %s --dry-run` checks all."
            .formatted(read, bucket.name());
      }
      HistoryPage page = keys.askWithRetries(first.withAll(place.get()), HistoryPage.class);
      if (page.details().stream()
          .anyMatch(it -> it.fields().containsKey(KvProtocol.LOCK_WITHHELD_HEADER))) {
        return "This token may not read the locks of objects.";
      }
      if (page.versions().stream()
          .anyMatch(entry -> ListedKey.isUnprotected(entry, bucket.settings().lock(), now))) {
        return "Some existing objects are unprotected. `kittenfs bucket lock %s` locks them."
            .formatted(bucket.name());
      }
      read += page.versions().size();
      place = page.nextPageParameters();
    }
    return "All present objects are locked.";
  }
}
