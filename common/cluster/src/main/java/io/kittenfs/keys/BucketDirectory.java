package io.kittenfs.keys;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.error.Remedies;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.model.AccessToken;
import io.kittenfs.model.BucketSettings;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.model.Versioning;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Finds, creates and deletes buckets, for all protocols. One exists while it has objects or
 * settings, while a flag names it, and from its creation to its deletion, for which there is a key
 * {@code .s3/buckets/NAME}. Safe for use by many threads.
 *
 * @param flagged those that the flags of this node name
 */
public record BucketDirectory(
    ClusterKeys keys,
    Collection<String> flagged,
    Supplier<PrefixRules> rules,
    RuleChanges changes) {
  /** The date of a bucket that nobody created. */
  public static final Instant NO_DATE = Instant.EPOCH;

  /** Why a bucket cannot be deleted. */
  public enum Obstacle {
    NOT_EMPTY("The bucket has objects. Delete them first."),
    HAS_VERSIONS(
        "The bucket has old versions or delete markers." + Remedies.removeOldVersions("BUCKET")),
    FLAGGED(
        "The bucket exists as long as --buckets, or an empty directory with --minio, names it.");

    private final String message;

    Obstacle(String message) {
      this.message = message;
    }

    public String message() {
      return message;
    }
  }

  /** The same for one request of a client. */
  public BucketDirectory forRequest(String id) {
    return new BucketDirectory(keys.forRequest(id), flagged, rules, changes);
  }

  public BucketSettings settings(String name) {
    return rules.get().ofBucket(name);
  }

  public boolean exists(String name) {
    return flagged.contains(name)
        || !settings(name).equals(BucketSettings.NONE)
        || keys.head(mark(name)).isPresent()
        || !isEmpty(name);
  }

  private static Key mark(String name) {
    return Key.of(InternalKeys.BUCKETS + name);
  }

  private boolean isEmpty(String name) {
    return keys.list(ListScope.of(name + "/"), Optional.empty(), 1).next().isEmpty();
  }

  /**
   * The first buckets after a name, each with the time of its creation.
   *
   * @param allowed the prefixes of a token; empty for all keys
   * @param prefix of their names
   */
  public NavigableMap<String, Instant> list(
      List<String> allowed, String prefix, String after, int count) throws IOException {
    NavigableSet<String> declared = new TreeSet<>(rules.get().buckets().navigableKeySet());
    declared.addAll(flagged);
    return new BucketNames(keys, declared).list(allowed, prefix, after, count);
  }

  /** Creates a bucket, or leaves it as it is. */
  public void create(String name) {
    try {
      keys.put(
          mark(name),
          PutOptions.ofType(MediaTypes.BYTES).with(ChangeOptions.IF_ABSENT),
          ReplayableBody.of(new byte[0]));
    } catch (PreconditionFailedException e) {
      // It exists, and keeps its date.
    }
  }

  /**
   * Deletes an empty bucket with all its settings, or says why that is impossible.
   *
   * @param token of the sender, who may write all of the bucket; empty if it needs none
   * @throws KittenException FORBIDDEN if the token may not remove those settings
   */
  public Optional<Obstacle> delete(String name, Optional<AccessToken> token) {
    if (!isEmpty(name)) {
      return Optional.of(Obstacle.NOT_EMPTY);
    }
    if (settings(name).versioning() != Versioning.OFF
        && new VersionListing(
                keys,
                ListScope.of(name + "/").as(ListScope.Kind.VERSIONS),
                Optional.empty(),
                Optional.empty(),
                1)
            .next()
            .isPresent()) {
      return Optional.of(Obstacle.HAS_VERSIONS);
    }
    if (flagged.contains(name)) {
      return Optional.of(Obstacle.FLAGGED);
    }
    boolean holds = token.filter(it -> !it.mayDestroy()).isPresent();
    BucketSettings settings = settings(name);
    // First, so that a later bucket of this name never has them.
    if (!settings.equals(BucketSettings.NONE)) {
      if ((holds || settings.needAdmin())
          && token.filter(it -> !it.has(AccessToken.Right.ADMIN)).isPresent()) {
        throw new KittenException(
            ErrorCode.FORBIDDEN,
            "This bucket has settings, and removing them needs the admin right. Nothing was changed.");
      }
      changes.apply(PrefixRules.Change.removing(name, settings));
    }
    keys.delete(
        mark(name), new ChangeOptions(new Precondition.None(), Optional.empty(), holds), !holds);
    return Optional.empty();
  }
}
