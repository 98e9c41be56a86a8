package io.kittenfs.master.health;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.kittenfs.access.ChosenKeys;
import io.kittenfs.access.ClusterSecret;
import io.kittenfs.access.http.OpenIdSettings;
import io.kittenfs.http.settings.S3Settings;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings that must be the same on all masters, in the form in which masters compare them.
 * Immutable.
 *
 * @param flags the flags as one text, such as {@code --one=1 --other=2}
 * @param others the other settings, by name
 */
public record SharedSettings(String flags, Map<String, String> others) {
  private static final String WEBHOOK_FLAG = "--webhook";
  private static final String STRICT_BUCKETS_FLAG = "--strict-buckets";
  private static final String MINIO_FLAG = "--minio";
  private static final String MAX_RETENTION_FLAG = "--max-retention";

  /** Besides the flags, the settings whose values every reader may see. */
  private static final ImmutableSet<String> SETTINGS_WITH_VISIBLE_VALUES =
      ImmutableSet.of(WEBHOOK_FLAG, STRICT_BUCKETS_FLAG, MINIO_FLAG, MAX_RETENTION_FLAG);

  /**
   * The settings of this master.
   *
   * @param secret signs passwords, tokens and URLs, so that they cannot be guessed from a report.
   *     Without a secret anybody can fetch reports, so these settings are left out
   */
  public static SharedSettings of(String flags, S3Settings s3, Optional<ClusterSecret> secret) {
    Map<String, String> values = new TreeMap<>();
    Map<String, String> secrets = new TreeMap<>();
    values.put(STRICT_BUCKETS_FLAG, Boolean.toString(s3.strictBuckets()));
    values.put(MINIO_FLAG, Boolean.toString(s3.likeMinio()));
    values.put(MAX_RETENTION_FLAG, s3.maxRetention().toSeconds() + "s");
    values.put("--buckets", sorted(s3.buckets()));
    values.put("the root user", s3.root().map(ChosenKeys::accessKey).orElse(""));
    s3.root().ifPresent(root -> secrets.put("the root password", root.secretKey()));
    values.put(WEBHOOK_FLAG, sorted(s3.webhooks().keySet()));
    s3.webhooks()
        .forEach((name, target) -> {
          values.put("the URL of the webhook " + name, target.url().redact());
          secrets.put("the URL of the webhook " + name, target.url().toString());
          secrets.put("the token of the webhook " + name, target.token());
        });
    values.put("--oidc-issuer or --oidc-client-id", s3.openId().map(OpenIdSettings::id).orElse(""));
    s3.openId()
        .ifPresent(provider -> {
          values.put("--oidc-claim", provider.claim());
          values.put("--oidc-groups", sorted(provider.groups().entries()));
          values.put("--oidc-scopes", sorted(provider.scopes()));
          secrets.put("the OIDC client secret", provider.clientSecret().orElse(""));
        });
    secret
        .map(it -> it.forPurpose("shared settings"))
        .ifPresent(
            key -> secrets.forEach((name, text) -> values.put(name, key.sign(name + "=" + text))));
    return new SharedSettings(flags, values);
  }

  /** These settings, and one more whose value no message shows. */
  public SharedSettings with(String name, String value) {
    return new SharedSettings(
        flags,
        ImmutableSortedMap.<String, String>naturalOrder()
            .putAll(others)
            .put(name, value)
            .buildOrThrow());
  }

  private static String sorted(Collection<?> values) {
    return values.isEmpty()
        ? "none"
        : Joiner.on(',').join(new TreeSet<>(values.stream().map(Object::toString).toList()));
  }

  /**
   * How the settings of another master differ from these, human-readable and without secrets. A
   * setting that only one of them reports is no difference: the other may not be upgraded yet.
   */
  public List<String> differencesOf(SharedSettings other) {
    Map<String, String> theirs = other.all();
    return all().entrySet().stream()
        .filter(own -> !theirs.getOrDefault(own.getKey(), own.getValue()).equals(own.getValue()))
        .map(own -> describeDifference(own.getKey(), own.getValue(), theirs.get(own.getKey())))
        .toList();
  }

  private String describeDifference(String name, String ownValue, String otherValue) {
    return SETTINGS_WITH_VISIBLE_VALUES.contains(name) || !others.containsKey(name)
        ? "%s (%s instead of %s)".formatted(name, otherValue, ownValue)
        : name;
  }

  private Map<String, String> all() {
    Map<String, String> all = new TreeMap<>(others);
    for (String flag : Splitter.on(' ').split(flags)) {
      List<String> parts = Splitter.on('=').limit(2).splitToList(flag);
      all.put(parts.get(0), parts.get(parts.size() - 1));
    }
    return all;
  }
}
