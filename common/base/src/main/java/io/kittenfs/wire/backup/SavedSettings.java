package io.kittenfs.wire.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.ImmutableSortedMap;
import io.kittenfs.access.Credential;
import io.kittenfs.access.UserGroup;
import io.kittenfs.access.policy.PublicPolicies;
import io.kittenfs.access.policy.UserPolicy;
import io.kittenfs.error.KittenException;
import io.kittenfs.legacy.SplitSettings;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.Quota;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;

/**
 * The settings of a cluster. Backups contain this record, so it must stay readable.
 *
 * @param sealedTokens the tokens as JSON, sealed by the secret; omitted without tokens
 * @param buckets the remaining settings of each bucket, see {@link SplitSettings#rest}; omitted
 *     without any
 */
public record SavedSettings(
    @JsonInclude(JsonInclude.Include.NON_NULL) byte[] sealedTokens,
    PublicPrefixes publicFolders,
    List<LifecycleRule> lifecycleRules,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, BucketSettings> buckets,
    @JsonInclude(JsonInclude.Include.NON_NULL) Users users) {
  /** Unencrypted users, policies and groups. Only an import from MinIO sends these. */
  public record Users(
      List<Credential> tokens,
      Map<String, String> policies,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, UserGroup> groups) {
    /** Refuses what {@code mc admin} could not have made. */
    public Users {
      policies.values().forEach(UserPolicy::check);
      groups = groups == null ? Map.of() : groups;
      if (!tokens.stream()
          .allMatch(it ->
              it.keys() != null
                  && it.followsPolicies()
                  && it.account().revision() == 0
                  && !it.id().equals(Credential.ROOT_ID)
                  && it.is(
                      it.account().parent() == null ? Credential.Kind.USER : Credential.Kind.TOKEN)
                  && it.account().person() == null
                  && it.account().linkMethod() == null
                  && (it.id() + " " + it.sha256() + " " + it.name())
                      .matches("[0-9a-f]{12} [0-9a-f]{64} [\\w.@-]{1,64}"))) {
        throw KittenException.invalid("Each user needs an id, a hash, a name and keys.");
      }
    }
  }

  /** Creates the settings for a backup, which never contains unencrypted users. */
  public SavedSettings(
      byte[] sealedTokens,
      PublicPrefixes publicFolders,
      List<LifecycleRule> lifecycleRules,
      Map<String, BucketSettings> buckets) {
    this(sealedTokens, publicFolders, lifecycleRules, buckets, null);
  }

  /** Saves the settings of all buckets, with sealed tokens or users; null for none. */
  public static SavedSettings of(byte[] sealedTokens, ClusterSettings settings, Users users) {
    SplitSettings split = SplitSettings.of(settings);
    return new SavedSettings(sealedTokens, split.open(), split.expiries(), split.rest(), users);
  }

  /** The whole settings of each bucket, by name. */
  public NavigableMap<String, BucketSettings> wholeBuckets() {
    return new SplitSettings(publicFolders, lifecycleRules, buckets).joined();
  }

  /** Whether these settings include tokens, sealed or in clear. */
  public boolean hasTokens() {
    return sealedTokens != null || (users != null && !users.tokens().isEmpty());
  }

  public SavedSettings {
    Objects.requireNonNull(publicFolders, "public_folders");
    for (LifecycleRule rule : lifecycleRules) {
      if (rule.prefix() == null || !rule.prefix().contains("/") || rule.days() < 1) {
        throw KittenException.invalid("A lifecycle rule needs a folder, and at least one day.");
      }
    }
    buckets = buckets == null ? Map.of() : ImmutableSortedMap.copyOf(buckets);
    buckets.forEach((name, settings) -> {
      var _ = PublicPolicies.parse(settings.publicPolicy());
      String folder = BucketName.require(name) + "/";
      if (!settings.lifecycleRules().stream()
          .allMatch(rule -> rule.prefix() != null && rule.prefix().startsWith(folder))) {
        throw KittenException.invalid("A lifecycle rule of a bucket needs a folder in it.");
      }
    });
  }

  /** Whether any bucket has a setting that each write must obey. */
  public boolean hasWriteRules() {
    return buckets.values().stream().anyMatch(BucketSettings::affectWrites);
  }

  /** Whether any bucket has a quota. */
  public boolean hasQuotas() {
    return buckets.values().stream().anyMatch(it -> !it.quota().equals(Quota.NONE));
  }
}
