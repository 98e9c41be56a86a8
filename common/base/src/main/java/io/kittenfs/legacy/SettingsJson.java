package io.kittenfs.legacy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.kittenfs.access.UserGroup;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.ClusterSettings.BucketDeletion;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.SettingChanges;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The JSON of {@link ClusterSettings}, with the buckets as {@link SplitSettings}. */
record SettingsJson(
    long version,
    PublicPrefixes open,
    List<LifecycleRule> expiries,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        long writeVersion,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, BucketSettings> buckets,
    @JsonInclude(JsonInclude.Include.NON_NULL) SettingChanges changes,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, BucketDeletion> deletions,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, String> policies,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, UserGroup> groups) {
  static final class Writer extends StdConverter<ClusterSettings, SettingsJson> {
    @Override
    public SettingsJson convert(ClusterSettings settings) {
      SplitSettings split = SplitSettings.of(settings);
      return new SettingsJson(
          settings.version(),
          split.open(),
          split.expiries(),
          settings.writeVersion(),
          split.rest(),
          settings.changes().equals(SettingChanges.NONE) ? null : settings.changes(),
          settings.deletions(),
          settings.policies(),
          settings.groups());
    }
  }

  static final class Reader extends StdConverter<SettingsJson, ClusterSettings> {
    @Override
    public ClusterSettings convert(SettingsJson json) {
      return new ClusterSettings(
          json.version,
          json.writeVersion,
          new SplitSettings(json.open, json.expiries, json.buckets).joined(),
          Objects.requireNonNullElse(json.changes, SettingChanges.NONE),
          json.deletions,
          json.policies,
          json.groups);
    }
  }
}
