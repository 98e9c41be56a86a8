package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.ImmutableSortedMap;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.BucketSettings;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.model.PublicPrefixes;
import io.kittenfs.model.Quota;
import io.kittenfs.model.Versioning;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The settings of a cluster. Backups contain this, so every later release must read it.
 *
 * @param sealedTokens the tokens as JSON, sealed by the secret; omitted without tokens
 * @param buckets as {@link PrefixRules#further}; omitted without any
 */
public record SavedSettings(
    @JsonInclude(JsonInclude.Include.NON_NULL) byte[] sealedTokens,
    PublicPrefixes publicFolders,
    List<PrefixRules.Expiry> lifecycleRules,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, BucketSettings> buckets) {
  public SavedSettings {
    Objects.requireNonNull(publicFolders, "public_folders");
    for (PrefixRules.Expiry rule : lifecycleRules) {
      if (rule.prefix() == null || !rule.prefix().contains("/") || rule.days() < 1) {
        throw KittenException.invalid("A lifecycle rule needs a folder, and at least one day.");
      }
    }
    buckets = buckets == null ? Map.of() : ImmutableSortedMap.copyOf(buckets);
    buckets.forEach(
        (name, settings) -> {
          String folder = BucketName.require(name) + "/";
          if (!settings.expiries().stream()
              .allMatch(rule -> rule.prefix() != null && rule.prefix().startsWith(folder))) {
            throw KittenException.invalid("A lifecycle rule of a bucket needs a folder in it.");
          }
        });
  }

  /** Whether any bucket has a setting that each write must obey. */
  public boolean hasWriteRules() {
    return hasQuotas()
        || buckets.values().stream().anyMatch(it -> it.versioning() != Versioning.OFF);
  }

  /** Whether any bucket has a quota. */
  public boolean hasQuotas() {
    return buckets.values().stream().anyMatch(it -> !it.quota().equals(Quota.NONE));
  }
}
