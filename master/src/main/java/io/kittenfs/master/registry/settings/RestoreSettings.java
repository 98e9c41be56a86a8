package io.kittenfs.master.registry.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.access.Account;
import io.kittenfs.access.Credential;
import io.kittenfs.access.UserGroup;
import io.kittenfs.error.Refusal;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.registry.TokenRow;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.model.bucket.PublicPolicy;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.wire.backup.RestoreReport;
import io.kittenfs.wire.backup.RestoreReport.Failure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the tokens and bucket settings of a backup to the registry. Existing tokens and settings are
 * kept, except that a token that is deleted in either the cluster or the backup ends up deleted.
 *
 * @param backup the saved settings of the buckets
 * @param mayChange whether changes are allowed: the cluster has no keys, or the restore is forced
 * @param isForced whether rules are also restored in a cluster that has had rules
 */
public record RestoreSettings(
    SavedTokens tokens, ClusterSettings backup, boolean mayChange, boolean isForced, Instant time)
    implements RegistryCommand<RestoreReport> {

  /**
   * The tokens of a cluster at one time.
   *
   * @param all including tombstones
   */
  public record SavedTokens(
      UUID cluster,
      Instant savedAt,
      List<Credential> all,
      @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> policies,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          Map<String, UserGroup> groups) {
    /** Saved tokens without policies and groups. */
    public SavedTokens(UUID cluster, Instant savedAt, List<Credential> all) {
      this(cluster, savedAt, all, Map.of(), Map.of());
    }
  }

  /** The name of a bucket's setting in reports. */
  public static String nameOf(Setting<?> setting, String bucket) {
    return setting.label() + " of the bucket " + bucket;
  }

  /** The name of a token in reports. */
  public static String nameOf(Credential token) {
    return token.is(Credential.Kind.LINK)
        ? "shared link " + token.id() + " to " + token.prefixes().get(0)
        : "token " + token.name();
  }

  @Override
  public Applied<RestoreReport> applyTo(RegistrySnapshot snapshot) {
    List<String> ofTokens = new ArrayList<>();
    List<String> ofRules = new ArrayList<>();
    List<String> leftOut = new ArrayList<>();
    List<Failure> failed = new ArrayList<>();
    TokenRow row = restoredTokens(snapshot, ofTokens, leftOut, failed);
    ClusterSettings rules = restoredSettings(snapshot.rules(), ofRules, leftOut);
    RegistrySnapshot after = snapshot;
    List<String> restored = new ArrayList<>();
    List<String> needsForce = new ArrayList<>();
    (mayChange ? restored : needsForce).addAll(ofTokens);
    if (mayChange) {
      after = after.with(row);
    }
    // If the cluster has ever had bucket settings, restoring them needs force even when it has no
    // keys, because an operator may have made the backup's public folders private since.
    boolean mayChangeRules = mayChange && (isForced || snapshot.rules().version() == 0);
    (mayChangeRules ? restored : needsForce).addAll(ofRules);
    if (mayChangeRules) {
      after = after.with(ChangeRules.requireValidSettings(snapshot.rules(), rules, false));
    }
    List<String> added = mayChange ? restored : needsForce;
    Map<String, String> policies =
        merged("policy", snapshot.rules().policies(), tokens.policies(), added, leftOut);
    Map<String, UserGroup> groups =
        merged("group", snapshot.rules().groups(), tokens.groups(), added, leftOut);
    if (mayChange) {
      ClusterSettings next = after.rules().withPolicies(policies, time).withGroups(groups, time);
      after = after.with(ChangeRules.requireValidSettings(after.rules(), next, false));
    }
    return after.answer(
        new RestoreReport(restored, needsForce, leftOut, List.of()).with(failed, mayChange));
  }

  /** Adds the saved policies or groups whose names are free. */
  private static <T> Map<String, T> merged(
      String kind,
      Map<String, T> clusterEntries,
      Map<String, T> backupEntries,
      List<String> addedNames,
      List<String> skippedNames) {
    Map<String, T> all = new TreeMap<>(clusterEntries);
    backupEntries.forEach((name, value) -> {
      T known = all.putIfAbsent(name, value);
      if (known == null) {
        addedNames.add(kind + " " + name);
      } else if (!known.equals(value)) {
        skippedNames.add(kind + " " + name + " (this store has another one)");
      }
    });
    return all;
  }

  /**
   * Whether a saved token refers to a policy or group whose name exists in this cluster with other
   * content. The restored token would then get other rights than it had.
   */
  private boolean hasNameClash(Account account, ClusterSettings clusterSettings) {
    Stream<String> ofGroups =
        account.groups().stream()
            .flatMap(
                name -> tokens.groups().getOrDefault(name, UserGroup.EMPTY).policies().stream());
    return account.groups().stream()
            .anyMatch(name -> differs(name, clusterSettings.groups(), tokens.groups()))
        || Stream.concat(account.policies().stream(), ofGroups)
            .anyMatch(name -> differs(name, clusterSettings.policies(), tokens.policies()));
  }

  private static boolean differs(
      String name, Map<String, ?> clusterEntries, Map<String, ?> backupEntries) {
    return clusterEntries.containsKey(name)
        && !clusterEntries.get(name).equals(backupEntries.get(name));
  }

  private TokenRow restoredTokens(
      RegistrySnapshot snapshot,
      List<String> changedNames,
      List<String> skippedNames,
      List<Failure> failed) {
    Map<String, Credential> known =
        snapshot.tokens().tokens().stream()
            .collect(Collectors.toMap(Credential::id, token -> token));
    // Deletions come first, because a new token may have the access key of a deleted one.
    TokenRow row =
        snapshot.tokens().mergedWith(tokens.all().stream().filter(Credential::wasDeleted).toList());
    boolean mayHaveForgotten = mayHaveForgottenDeletions(snapshot, known.keySet());
    for (Credential token : tokens.all()) {
      Credential own = known.get(token.id());
      if (token.wasDeleted()) {
        if (own != null && !own.wasDeleted()) {
          changedNames.add("the deletion of " + nameOf(token));
        }
      } else if (token.isExpired(time) || (own != null && !own.wasDeleted())) {
        // There is nothing to restore.
      } else if (own != null) {
        skippedNames.add(nameOf(token) + " (this store has deleted it)");
      } else if (mayHaveForgotten) {
        skippedNames.add(nameOf(token) + " (this store may have deleted it long ago)");
      } else if (hasNameClash(token.account(), snapshot.rules())) {
        failed.add(
            new Failure(
                nameOf(token),
                "This store has another policy or group with the name of one of its own."));
      } else {
        try {
          row = row.with(token);
          changedNames.add(nameOf(token));
        } catch (Refusal e) {
          failed.add(new Failure(nameOf(token), e.getMessage()));
        }
      }
    }
    return row;
  }

  /**
   * Whether this cluster may have deleted some of the saved tokens without remembering it: the
   * backup shares the cluster's id or one of its tokens, and is older than tombstones are kept.
   */
  private boolean mayHaveForgottenDeletions(RegistrySnapshot snapshot, Set<String> knownTokenIds) {
    return tokens.savedAt().plus(TokenRow.TOMBSTONE_RETENTION).isBefore(time)
        && (Objects.equals(tokens.cluster(), snapshot.view().cluster())
            || tokens.all().stream().map(Credential::id).anyMatch(knownTokenIds::contains));
  }

  private ClusterSettings restoredSettings(
      ClusterSettings clusterSettings, List<String> changedNames, List<String> skippedNames) {
    PublicPrefixes ownOpen = clusterSettings.publicPrefixes();
    PublicPrefixes added =
        PublicPrefixes.buildEachList(kind ->
            kind.apply(backup.publicPrefixes()).stream()
                .filter(prefix ->
                    kind.apply(ownOpen).stream()
                        .noneMatch(
                            it -> it.contains("*") ? it.equals(prefix) : prefix.startsWith(it)))
                .toList());
    // What only a policy opens is named as that policy.
    new PublicPrefixes(added.read(), added.list(), added.put(), added.delete())
        .all()
        .distinct()
        .forEach(prefix -> changedNames.add("public folder kv:" + prefix));
    PublicPrefixes both =
        PublicPrefixes.buildEachList(kind -> concat(kind.apply(ownOpen), kind.apply(added)));
    List<LifecycleRule> all = new ArrayList<>(clusterSettings.allLifecycleRules());
    for (LifecycleRule rule : backup.allLifecycleRules()) {
      String name = "lifecycle rule for kv:" + rule.prefix();
      if (clusterSettings.of(rule.prefix()).lifecycleRules().stream()
          .noneMatch(other -> replaces(other, rule))) {
        all.add(rule);
        changedNames.add(name);
      } else if (!clusterSettings.of(rule.prefix()).lifecycleRules().contains(rule)) {
        skippedNames.add(name + " (this store has another one)");
      }
    }
    Map<String, BucketSettings> others = new TreeMap<>(clusterSettings.buckets());
    backup
        .buckets()
        .forEach((name, saved) ->
            others.put(
                name,
                new BucketSettingsMerge(name, saved, changedNames, skippedNames)
                    .into(clusterSettings.ofBucket(name))));
    NavigableMap<String, BucketSettings> next = ClusterSettings.byBucket(both, all, others);
    next.replaceAll((name, merged) ->
        new BucketSettingsMerge(name, backup.ofBucket(name), changedNames, skippedNames)
            .withConsistentPublicAccess(merged, clusterSettings.ofBucket(name)));
    return clusterSettings.with(next, time);
  }

  /** Takes each saved setting of a bucket, unless the cluster has one of that kind. */
  private record BucketSettingsMerge(
      String bucket, BucketSettings saved, List<String> changed, List<String> leftOut) {
    BucketSettings into(BucketSettings own) {
      BucketSettings merged = own;
      for (Setting<?> setting : Setting.ALL) {
        if (setting.isRestoredWhole() && saved.has(setting)) {
          merged = addIfAbsent(setting, merged);
        }
      }
      if (merged.lock().enabled()) {
        merged = merged.with(Setting.VERSIONING, Versioning.ENABLED);
      }
      return own.has(Setting.RESTORED_GAPS)
          ? merged
          : merged.with(Setting.RESTORED_GAPS, saved.get(Setting.RESTORED_GAPS));
    }

    /**
     * Public folders can be merged with each other, but not with a block, or with a policy that
     * says more than they do. Then the cluster keeps its own public access.
     */
    BucketSettings withConsistentPublicAccess(BucketSettings merged, BucketSettings own) {
      boolean isBlocked =
          merged.get(Setting.PUBLIC_ACCESS_BLOCK).keepsPrivate()
              && merged.has(Setting.PUBLIC_FOLDERS);
      boolean fitsPolicy =
          !merged.has(Setting.POLICY)
              || merged
                  .publicPrefixes()
                  .equals((own.has(Setting.POLICY) ? own : saved).publicPrefixes());
      if (!isBlocked && fitsPolicy) {
        return merged;
      }
      changed.remove(nameOf(Setting.POLICY, bucket));
      if (!isBlocked && !own.dependsOnPolicy() && !saved.dependsOnPolicy()) {
        return merged.with(Setting.POLICY, PublicPolicy.NONE);
      }
      changed.removeIf(it ->
          it.startsWith("public folder kv:" + bucket + "/")
              || it.equals(nameOf(Setting.PUBLIC_ACCESS_BLOCK, bucket)));
      leftOut.add(
          "public access of the bucket %s (this store has %s)"
              .formatted(bucket, isBlocked ? "the opposite" : "another one"));
      return merged
          .with(Setting.PUBLIC_FOLDERS, own.publicPrefixes())
          .with(Setting.POLICY, own.publicPolicy())
          .with(Setting.PUBLIC_ACCESS_BLOCK, own.get(Setting.PUBLIC_ACCESS_BLOCK));
    }

    private <T> BucketSettings addIfAbsent(Setting<T> setting, BucketSettings clusterSettings) {
      if (!clusterSettings.has(setting)) {
        changed.add(nameOf(setting, bucket));
        return clusterSettings.with(setting, saved.get(setting));
      }
      if (!clusterSettings.get(setting).equals(saved.get(setting))) {
        leftOut.add(nameOf(setting, bucket) + " (this store has others)");
      }
      return clusterSettings;
    }
  }

  /**
   * Whether the cluster's rule takes the place of a saved one: both expire keys of the same prefix,
   * or they have the same id in one bucket.
   */
  private static boolean replaces(LifecycleRule clusterRule, LifecycleRule backupRule) {
    String bucket = backupRule.prefix().substring(0, backupRule.prefix().indexOf('/') + 1);
    return (clusterRule.prefix().equals(backupRule.prefix())
            && Objects.equals(clusterRule.refinement(), backupRule.refinement())
            && clusterRule.days() > 0
            && backupRule.days() > 0)
        || (Objects.equals(clusterRule.id(), backupRule.id())
            && clusterRule.prefix().startsWith(bucket));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
