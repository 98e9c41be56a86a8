package io.kittenfs.app.s3import;

import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.imports.Losses;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.PublicPolicy;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the rules of one side from publishing or deleting the objects of the other. Not
 * thread-safe.
 */
final class BucketClashes {
  private final Map<String, BucketSettings> settingsHere = new HashMap<>();

  /** For each bucket the first key with a version that this move has not brought. */
  private final Map<String, String> ownKeys = new HashMap<>();

  /** The first such key that the source's settings would publish. */
  private final Map<String, String> publishedKeys = new HashMap<>();

  /** The first such key that the source's settings would delete. */
  private final Map<String, String> expiringKeys = new HashMap<>();

  void addBucketHere(String bucket, BucketSettings settings) {
    settingsHere.put(bucket, settings);
  }

  void addOwnKey(String bucket, String key, BucketSettings inSource) {
    ownKeys.putIfAbsent(bucket, key);
    if (inSource.publicPrefixes().mayCover(key)) {
      publishedKeys.putIfAbsent(bucket, key);
    }
    if (inSource.lifecycleRules().stream()
        .anyMatch(
            rule -> rule.isActive() && rule.removesAnything() && key.startsWith(rule.prefix()))) {
      expiringKeys.putIfAbsent(bucket, key);
    }
  }

  /**
   * Reports a bucket that is in use before its first pass, as if the store is its own source. Fails
   * if its settings would publish or delete what arrives.
   */
  void checkFirstPass(String bucket, Losses losses) throws CommandFailure {
    if (ownKeys.containsKey(bucket)) {
      losses.reportLoss(
          "bucket " + bucket,
          Loss.CONFLICTS.because(
              "the store has objects in it already, such as %s. Is the source this store, or had it another address in an earlier pass?"
                  .formatted(ownKeys.get(bucket))));
    }
    BucketSettings here = settingsHere.getOrDefault(bucket, BucketSettings.NONE);
    if (here.has(Setting.PUBLIC_FOLDERS) || here.has(Setting.LIFECYCLE)) {
      throw new CommandFailure(
          "The bucket %s has public folders or lifecycle rules here, which would apply to the imported objects. Nothing was written. Remove them until the move has ended."
              .formatted(bucket));
    }
  }

  /**
   * Returns the source's settings without those that would publish or delete an object that was
   * written here, and reports these as lost.
   */
  BucketSettings safeSettings(String bucket, BucketSettings inSource, Losses losses) {
    BucketSettings safe = inSource;
    if (publishedKeys.containsKey(bucket)) {
      losses.reportLoss(
          "bucket " + bucket,
          Loss.POLICIES.because(
              "its policy would also publish objects that were written here, such as %s."
                  .formatted(publishedKeys.get(bucket))));
      safe =
          safe.with(Setting.PUBLIC_FOLDERS, PublicPrefixes.NONE)
              .with(Setting.POLICY, PublicPolicy.NONE);
    }
    if (expiringKeys.containsKey(bucket)) {
      losses.reportLoss(
          "bucket " + bucket,
          Loss.SETTINGS.because(
              "its lifecycle rules would also apply to objects that were written here, such as %s."
                  .formatted(expiringKeys.get(bucket))));
      safe = safe.with(Setting.LIFECYCLE, List.of());
    }
    return safe;
  }
}
