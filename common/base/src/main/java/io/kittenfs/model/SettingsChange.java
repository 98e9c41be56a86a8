package io.kittenfs.model;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.access.AccessToken;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Replaces some settings of one bucket, and leaves the others. Nobody modifies it once it is built.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonAutoDetect(
    fieldVisibility = JsonAutoDetect.Visibility.ANY,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class SettingsChange {
  private final String scope;

  // Null leaves a setting as it is.
  private PublicPrefixes open;
  private List<PrefixRules.Expiry> expiries;
  private Long quotaBytes;
  private Long quotaObjects;
  private List<CorsRule> cors;
  private Map<String, String> tags;
  private Versioning versioning;
  private Integer versionDays;
  private LockRule lock;
  private PublicAccessBlock block;
  private List<EventRule> events;
  private Boolean byWriter;
  private Boolean leavesHistory;

  /**
   * @param scope a bucket with a slash, or any prefix for a change of {@link #open} alone
   */
  @JsonCreator
  public SettingsChange(@JsonProperty("scope") String scope) {
    this.scope = Objects.requireNonNull(scope, "scope");
  }

  /** A change of nothing yet. */
  public static SettingsChange of(String bucket) {
    return new SettingsChange(bucket + "/");
  }

  /** Removes these settings. It names only those that need more than a change of the record. */
  public static SettingsChange removing(String bucket, BucketSettings now) {
    Long unlimited = now.quota().equals(Quota.NONE) ? null : Quota.UNLIMITED;
    SettingsChange change =
        of(bucket)
            .open(PublicPrefixes.NONE)
            .expiries(List.of())
            .cors(List.of())
            .tags(Map.of())
            .quota(unlimited, unlimited)
            .versioning(now.versioning() == Versioning.OFF ? null : Versioning.OFF)
            .block(now.block().equals(PublicAccessBlock.NONE) ? null : PublicAccessBlock.NONE)
            .events(now.events().isEmpty() ? null : List.of());
    return now.lock().enabled() ? change.lock(LockRule.OFF) : change;
  }

  /** Gives a new bucket the settings of another. It names only those that the other has. */
  public static SettingsChange copying(String from, BucketSettings settings, String bucket) {
    SettingsChange change = of(bucket);
    if (settings.equals(BucketSettings.NONE)) {
      return change;
    }
    UnaryOperator<String> moved = prefix -> bucket + prefix.substring(from.length());
    change
        .open(PublicPrefixes.from(kind -> kind.apply(settings.open()).stream().map(moved).toList()))
        .expiries(
            settings.expiries().stream()
                .map(rule -> rule.below(moved.apply(rule.prefix())))
                .toList())
        .cors(settings.cors())
        .tags(settings.tags())
        .versioning(settings.versioning() == Versioning.OFF ? null : settings.versioning())
        .block(settings.block().equals(PublicAccessBlock.NONE) ? null : settings.block())
        .events(settings.events().isEmpty() ? null : settings.events());
    if (!settings.quota().equals(Quota.NONE)) {
      change.quota(settings.quota().maxBytes(), settings.quota().maxObjects());
    }
    return settings.lock().enabled() ? change.lock(settings.lock()) : change;
  }

  /** Replaces the public prefixes that begin with its scope. */
  @CanIgnoreReturnValue
  public SettingsChange open(PublicPrefixes prefixes) {
    open = prefixes;
    return this;
  }

  /** Replaces the lifecycle rules. */
  @CanIgnoreReturnValue
  public SettingsChange expiries(List<PrefixRules.Expiry> rules) {
    expiries = rules;
    return this;
  }

  /** Each limit may be null or {@link Quota#UNLIMITED}. */
  @CanIgnoreReturnValue
  public SettingsChange quota(Long bytes, Long objects) {
    quotaBytes = bytes;
    quotaObjects = objects;
    return this;
  }

  /** Replaces the CORS rules. */
  @CanIgnoreReturnValue
  public SettingsChange cors(List<CorsRule> rules) {
    cors = rules;
    return this;
  }

  /** Replaces the tags. */
  @CanIgnoreReturnValue
  public SettingsChange tags(Map<String, String> all) {
    tags = all;
    return this;
  }

  /** Sets the state of versioning. */
  @CanIgnoreReturnValue
  public SettingsChange versioning(Versioning state) {
    versioning = state;
    return this;
  }

  /** Sets for how long old versions stay; 0 for ever. */
  @CanIgnoreReturnValue
  public SettingsChange versionDays(Integer days) {
    versionDays = days;
    return this;
  }

  /** Sets the rule for locks, which need versions. */
  @CanIgnoreReturnValue
  public SettingsChange lock(LockRule rule) {
    lock = rule;
    return versioning(requireNonNullElse(versioning, Versioning.ENABLED));
  }

  /** Replaces the public access block. */
  @CanIgnoreReturnValue
  public SettingsChange block(PublicAccessBlock next) {
    block = next;
    return this;
  }

  /** Replaces the rules for events. */
  @CanIgnoreReturnValue
  public SettingsChange events(List<EventRule> rules) {
    events = rules;
    return this;
  }

  /** Whether it does that. */
  public boolean concernsEvents() {
    return events != null;
  }

  /** Notes the token that asks for it; empty if the sender needs none. */
  @CanIgnoreReturnValue
  public SettingsChange by(Optional<AccessToken> token) {
    byWriter = token.filter(it -> !it.has(AccessToken.Right.ADMIN)).isPresent();
    return this;
  }

  /** Notes that the bucket is deleted while undo keeps objects of it. */
  @CanIgnoreReturnValue
  public SettingsChange leavingHistory(boolean leaves) {
    leavesHistory = leaves;
    return this;
  }

  /** The prefix that it is about. */
  public String scope() {
    return scope;
  }

  boolean leavesHistory() {
    return Boolean.TRUE.equals(leavesHistory);
  }

  /** Whether its sender lacks the admin right. */
  public boolean isByWriter() {
    return Boolean.TRUE.equals(byWriter);
  }

  /** The rule for locks that it sets. */
  public Optional<LockRule> newLock() {
    return Optional.ofNullable(lock);
  }

  /** Whether it is about the {@link WriteRules}. */
  public boolean concernsWrites() {
    return concernsQuota() || versioning != null || lock != null || events != null;
  }

  /** Whether it is about a quota. */
  public boolean concernsQuota() {
    return quotaBytes != null || quotaObjects != null;
  }

  /** Whether it has a setting that only a folder with the name of a bucket can have. */
  public boolean needsBucket() {
    return concernsWrites() || cors != null || tags != null || versionDays != null || block != null;
  }

  BucketSettings appliedTo(String bucket, BucketSettings now) {
    BucketSettings next =
        new BucketSettings(
            open == null ? now.open() : now.open().replacing(scope, open),
            requireNonNullElse(expiries, now.expiries()),
            new Quota(
                requireNonNullElse(quotaBytes, now.quota().maxBytes()),
                requireNonNullElse(quotaObjects, now.quota().maxObjects())),
            requireNonNullElse(cors, now.cors()),
            requireNonNullElse(tags, now.tags()),
            requireNonNullElse(versioning, now.versioning()),
            requireNonNullElse(lock, now.lock()),
            now.restoredGaps(),
            requireNonNullElse(block, now.block()),
            requireNonNullElse(events, now.events()));
    return versionDays == null ? next : next.keepingVersions(bucket, versionDays);
  }
}
