package io.kittenfs.app.s3import;

import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.imports.Losses;
import io.kittenfs.model.bucket.BucketSettings;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the buckets in which the rules of one side would publish or delete the objects of the
 * other. Not thread-safe.
 */
final class BucketClashes {
  private final Map<String, BucketSettings> settingsHere = new HashMap<>();

  /** For each bucket the first key with a version that this move has not brought. */
  private final Map<String, String> ownKeys = new HashMap<>();

  void addBucketHere(String bucket, BucketSettings settings) {
    settingsHere.put(bucket, settings);
  }

  void addOwnKey(String bucket, String key) {
    ownKeys.putIfAbsent(bucket, key);
  }

  /** Reports a bucket that is in use before its first pass, as if the store is its own source. */
  void checkFirstPass(String bucket, Losses losses) {
    if (ownKeys.containsKey(bucket)) {
      report(
          bucket,
          "the store has objects in it already, such as %s. Is the source this store, or had it another address in an earlier pass?"
              .formatted(ownKeys.get(bucket)),
          losses);
    }
    if (publishesOrDeletes(settingsHere.getOrDefault(bucket, BucketSettings.NONE))) {
      report(
          bucket,
          "it has public folders or lifecycle rules here, which would apply to the imported objects.",
          losses);
    }
  }

  /** Reports a bucket whose rules arrive now, if it has objects that were written here. */
  void checkLastPass(String bucket, BucketSettings inSource, Losses losses) {
    if (ownKeys.containsKey(bucket) && publishesOrDeletes(inSource)) {
      report(
          bucket,
          "the source's public folders or lifecycle rules would also apply to objects that were written here, such as %s."
              .formatted(ownKeys.get(bucket)),
          losses);
    }
  }

  private static boolean publishesOrDeletes(BucketSettings settings) {
    return !settings.publicPrefixes().equals(BucketSettings.NONE.publicPrefixes())
        || settings.dependsOnPolicy()
        || !settings.lifecycleRules().isEmpty();
  }

  private static void report(String bucket, String text, Losses losses) {
    losses.reportLoss("bucket " + bucket, Loss.CONFLICTS.because(text));
  }
}
