package io.kittenfs.master.registry.settings;

import io.kittenfs.access.ChosenKeys;
import io.kittenfs.access.Credential;
import io.kittenfs.access.policy.TokenResolver;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.registry.TokenRow;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.event.EventFilter;
import io.kittenfs.wire.WireJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Changes the settings of buckets. Refused with CONFLICT when they would be too many. */
public record ChangeRules(SettingsChange change, Instant time, Duration keepDeleted)
    implements RegistryCommand<Void> {
  /** The limit for the settings of all buckets, because every node gets all of them. */
  private static final int MAX_BYTES = 1_000_000;

  /** The limit for one bucket, because each request for it is compared with its settings. */
  private static final int MAX_BYTES_PER_BUCKET = 64_000;

  /**
   * The most buckets with rules for writes, so that all these rules fit into one entry of a log.
   */
  private static final int MAX_BUCKETS_WITH_WRITE_RULES = 2_000;

  /**
   * The limit in bytes for the event filters of all buckets. They must fit into one log entry
   * together with the rules for writes.
   */
  private static final int MAX_EVENT_BYTES = 200_000;

  @Override
  public Applied<Void> applyTo(RegistrySnapshot snapshot) {
    ClusterSettings next =
        snapshot
            .rules()
            .with(
                change,
                time,
                Objects.requireNonNullElse(keepDeleted, Duration.ZERO),
                () -> validTokens(snapshot));
    return withoutEndedLinks(snapshot)
        .with(requireValidSettings(snapshot.rules(), next, change.isByWriter()))
        .answer(null);
  }

  private RegistrySnapshot withoutEndedLinks(RegistrySnapshot snapshot) {
    TokenRow row = snapshot.tokens();
    for (Credential token : snapshot.tokens().tokens()) {
      if (change.bucketEnd().isPresent()
          && token.is(Credential.Kind.LINK)
          && token.prefixes().get(0).startsWith(change.scope())) {
        row = row.without(token.id(), time);
      }
    }
    return row.equals(snapshot.tokens()) ? snapshot : snapshot.with(row);
  }

  private Stream<Credential> validTokens(RegistrySnapshot snapshot) {
    List<Credential> stored = snapshot.tokens().tokens();
    // The registry has the root user's service accounts but not the root user, so a placeholder
    // stands in.
    Credential root = Credential.ofRoot(new ChosenKeys("root", "placeholder"));
    TokenResolver resolver =
        new TokenResolver(Stream.concat(Stream.of(root), stored.stream()), snapshot.rules());
    return stored.stream()
        .flatMap(token -> resolver.withId(token.id()).stream())
        .filter(token -> !token.isExpired(time));
  }

  private static int sizeInBytes(ClusterSettings rules) {
    return WireJson.write(rules).length - WireJson.write(rules.changes()).length;
  }

  /**
   * Refuses settings that grow beyond a size limit in bytes. A change by a token without the admin
   * right may use only three quarters of the limit, so that admins always have room. Settings that
   * do not grow are always allowed.
   */
  private static void requireRoom(
      String subject, int bytesBefore, int bytesAfter, int maxBytes, boolean isByNonAdmin) {
    if (bytesAfter > bytesBefore && bytesAfter > (isByNonAdmin ? maxBytes / 4 * 3 : maxBytes)) {
      throw conflict(
          "The settings of %s take at most %s%s."
              .formatted(
                  subject,
                  maxBytes == MAX_BYTES ? "1 MB together" : "64 kB",
                  isByNonAdmin ? ", and the last quarter needs the admin right" : ""));
    }
  }

  /** Returns these rules, unless they are beyond a limit, or contradict each other. */
  static ClusterSettings requireValidSettings(
      ClusterSettings before, ClusterSettings rules, boolean isByNonAdmin) {
    rules
        .buckets()
        .forEach((name, next) -> {
          if (!next.equals(before.ofBucket(name))) {
            requireRoom(
                "a bucket",
                WireJson.write(before.ofBucket(name)).length,
                WireJson.write(next).length,
                MAX_BYTES_PER_BUCKET,
                isByNonAdmin);
            requireConsistent(name, next);
          }
        });
    requireRoom("all buckets", sizeInBytes(before), sizeInBytes(rules), MAX_BYTES, isByNonAdmin);
    if (rules.writeRules().buckets().size() > MAX_BUCKETS_WITH_WRITE_RULES) {
      throw conflict("At most 2,000 buckets can have a quota or versions.");
    }
    if (eventFilterBytes(rules) > Math.max(eventFilterBytes(before), MAX_EVENT_BYTES)) {
      throw conflict("The rules for events of all buckets take at most 200 kB.");
    }
    return rules;
  }

  private static int eventFilterBytes(ClusterSettings rules) {
    return rules.writeRules().events().entrySet().stream()
        .mapToInt(it ->
            10
                + it.getKey().length()
                + it.getValue().stream().mapToInt(EventFilter::maxStoredBytes).sum())
        .sum();
  }

  private static void requireConsistent(String bucket, BucketSettings settings) {
    if (settings.lock().enabled() && settings.versioning() != Versioning.ENABLED) {
      throw conflict("A bucket with object lock always keeps versions.");
    }
    if (settings.get(Setting.PUBLIC_ACCESS_BLOCK).keepsPrivate()
        && !settings.publicPrefixes().equals(PublicPrefixes.NONE)) {
      throw new Refusal(
          ErrorCode.FORBIDDEN,
          "The bucket %1$s cannot have both public folders and a public access block. First run `kittenfs public kv:%1$s/ --off`, or `aws s3api delete-public-access-block --bucket %1$s`. Nothing was changed."
              .formatted(bucket));
    }
  }

  private static Refusal conflict(String message) {
    return new Refusal(ErrorCode.CONFLICT, message + " Nothing was changed.");
  }

  /** Allowed on a full disk, so that a public folder can always be made private. */
  @Override
  public boolean needsSpace() {
    return false;
  }
}
