package io.kittenfs.commands.backup;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.collect.Maps;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.backup.SavedSettings;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@link SavedSettings} as the master has sent them, also with members that this program does not
 * know.
 */
record SettingsDocument(@JsonValue Map<String, Object> members) {
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  SettingsDocument {}

  /**
   * The parsed settings; empty if this program cannot read them, in which case the master reports
   * why.
   */
  private Optional<SavedSettings> parsed() {
    try {
      return Optional.of(WireJson.read(WireJson.write(members), SavedSettings.class));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The settings of the buckets that have versions. */
  Map<String, BucketSettings> versionedBuckets() {
    return Maps.filterValues(
        parsed().map(SavedSettings::buckets).orElse(Map.of()),
        it -> it.versioning() != Versioning.OFF);
  }

  boolean hasTokens() {
    return parsed().map(SavedSettings::sealedTokens).isPresent();
  }

  /**
   * The settings that are restored after the keys: quotas and event rules. Empty if there are none.
   */
  Optional<SavedSettings> partRestoredAfterKeys() {
    return parsed()
        .filter(it ->
            it.hasQuotas()
                || it.buckets().values().stream().anyMatch(bucket -> !bucket.events().isEmpty()))
        .map(it ->
            new SavedSettings(
                null,
                PublicPrefixes.NONE,
                List.of(),
                Maps.transformValues(
                    it.buckets(),
                    bucket ->
                        BucketSettings.NONE
                            .with(Setting.QUOTA, bucket.quota())
                            .with(Setting.EVENTS, bucket.events()))));
  }

  /** The settings that are restored before the keys: all but quotas and event rules. */
  SettingsDocument partRestoredBeforeKeys() {
    Map<String, Object> rest = new LinkedHashMap<>(members);
    if (partRestoredAfterKeys().isPresent()) {
      rest.put(
          "buckets",
          Maps.transformValues(
              parsed().orElseThrow().buckets(),
              bucket -> bucket.with(Setting.QUOTA, Quota.NONE).with(Setting.EVENTS, List.of())));
    }
    return new SettingsDocument(rest);
  }

  boolean isEmpty() {
    return parsed()
        .filter(it ->
            it.sealedTokens() == null
                && it.publicFolders().read().isEmpty()
                && it.publicFolders().list().isEmpty()
                && it.lifecycleRules().isEmpty()
                && it.buckets().isEmpty())
        .isPresent();
  }
}
