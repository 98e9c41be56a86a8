package io.kittenfs.keys;

import com.google.common.collect.Iterators;
import io.kittenfs.access.Credential;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.error.Remedies;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.history.PastBucket;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds, creates and deletes buckets, for all protocols. A bucket exists while it has objects or
 * settings, while a command-line flag names it, or while it has the key {@code .s3/buckets/NAME},
 * which marks it from its creation, or its first change through S3, to its deletion. Safe for use
 * by many threads.
 *
 * @param flagged the buckets that the flags of this node name
 */
public record BucketDirectory(
    ClusterKeys keys,
    Collection<String> flagged,
    Supplier<ClusterSettings> rules,
    RuleChanges changes) {
  /** The creation time shown for a bucket that was never explicitly created. */
  public static final Instant UNKNOWN_CREATION_TIME = Instant.EPOCH;

  private static final int MAX_UPLOADS_LISTED_SINGLY = 8;

  /** Why a bucket cannot be deleted. */
  public enum DeletionObstacle {
    NOT_EMPTY("The bucket has objects. Delete them first."),
    HAS_VERSIONS("The bucket has old versions or delete markers."),
    HAS_VERSIONS_AND_LOCK(
        "The bucket has old versions or delete markers, and a lock keeps each locked version until that lock ends."),
    HAS_UPLOADS(
        "The bucket has unfinished uploads, and the right safe_write does not abort them all."),
    FLAGGED(
        "The bucket exists as long as --buckets, or an empty directory with --minio, names it.");

    private final String message;

    DeletionObstacle(String message) {
      this.message = message;
    }

    public String message(String bucket) {
      return this == HAS_VERSIONS || this == HAS_VERSIONS_AND_LOCK
          ? message + Remedies.removeOldVersions(bucket)
          : message;
    }
  }

  /**
   * This directory for one request of a client, whose id then appears in the logs of other nodes.
   */
  public BucketDirectory forRequest(String id) {
    return new BucketDirectory(keys.forRequest(id), flagged, rules, changes);
  }

  public BucketSettings settings(String name) {
    return rules.get().ofBucket(name);
  }

  /**
   * Whether a bucket exists. A name that denotes a view of a bucket at a past time counts as
   * existing if that bucket exists.
   */
  public boolean exists(String name) {
    return PastBucket.namedIn(name + "/")
            .filter(past -> existsAsOrdinaryBucket(past.bucket()))
            .isPresent()
        || existsAsOrdinaryBucket(name);
  }

  /**
   * Whether a bucket of exactly this name exists. The name is never interpreted as a view of
   * another bucket at a past time.
   */
  public boolean existsAsOrdinaryBucket(String name) {
    return flagged.contains(name)
        || !settings(name).equals(BucketSettings.NONE)
        || isMarked(name)
        || !isEmpty(name);
  }

  /** Whether a bucket has the marker with which it also exists while it is empty. */
  public boolean isMarked(String name) {
    return keys.head(creationMarkerKey(name)).isPresent();
  }

  /**
   * Whether there is anything for {@link #delete} to do. A bucket without a marker vanishes with
   * its last object, but undo may still keep its objects, and no deletion is recorded for it.
   */
  public boolean canBeDeleted(String name) {
    return exists(name) || (!rules.get().deletions().containsKey(name) && hasHistory(name));
  }

  private boolean hasHistory(String name) {
    return keys.hasAny(ListScope.of(name + "/").ofDeleted());
  }

  private static Key creationMarkerKey(String name) {
    return Key.of(InternalKeys.BUCKET_MARKER_PREFIX + name);
  }

  private boolean isEmpty(String name) {
    return !keys.hasAny(ListScope.of(name + "/"));
  }

  private Stream<Key> keysOf(ListScope scope) {
    return keys.list(scope, Optional.empty(), Integer.MAX_VALUE).stream()
        .map(listed -> scope.storedKeyOf(listed.key()));
  }

  private Iterator<Key> uploadsOf(ListScope bucket) {
    try {
      Iterator<Key> indexed = keysOf(bucket.ofUploads()).iterator();
      // hasNext fetches the first page here, so that a group without an index of uploads throws
      // NoIndexException inside this try block.
      return indexed.hasNext() ? indexed : Collections.emptyIterator();
    } catch (NoIndexException e) {
      return UploadDescription.all(keys)
          .filter(upload -> upload.target().startsWith(bucket.prefix()))
          .map(UploadDescription::key)
          .iterator();
    }
  }

  /**
   * Deletes the parts of each upload before the upload itself, so that the abort can be repeated
   * after a failure.
   */
  private void abortUploads(Iterator<Key> uploadKeys) {
    Iterators.partition(uploadKeys, ClusterKeys.KEYS_PER_BATCH)
        .forEachRemaining(uploads -> {
          Set<String> folders =
              uploads.stream().map(upload -> upload.text() + "/").collect(Collectors.toSet());
          // For many uploads, one list of all parts costs less than a list for each.
          deleteAll(
              folders.size() <= MAX_UPLOADS_LISTED_SINGLY
                  ? folders.stream().flatMap(folder -> keysOf(ListScope.of(folder)))
                  : keysOf(ListScope.of(PartKey.PREFIX))
                      .filter(key ->
                          PartKey.of(key)
                              .filter(part -> folders.contains(part.upload()))
                              .isPresent()));
          deleteAll(uploads.stream());
        });
  }

  private void deleteAll(Stream<Key> keysToDelete) {
    Iterators.partition(
            keysToDelete.map(key -> new KeyCall.Delete(key, ChangeOptions.NONE, true)).iterator(),
            ClusterKeys.KEYS_PER_BATCH)
        .forEachRemaining(calls -> keys.runAll(calls).forEach(KeyOutcome::orThrow));
  }

  /**
   * The first buckets after a name, each with the time of its creation.
   *
   * @param allowedPrefixes the prefixes of a token; empty for all keys
   * @param prefix the start of the buckets' names
   */
  public NavigableMap<String, Instant> list(
      List<String> allowedPrefixes, String prefix, String afterName, int count) throws IOException {
    NavigableSet<String> declared = new TreeSet<>(rules.get().buckets().navigableKeySet());
    declared.addAll(flagged);
    return new BucketNames(keys, declared).list(allowedPrefixes, prefix, afterName, count);
  }

  /**
   * Lists up to {@code count} buckets after a name, each with its creation time. Leaves out the
   * buckets that {@code isShown} rejects, which are those that a token's patterns or Deny
   * statements hide.
   */
  public NavigableMap<String, Instant> list(
      List<String> allowedPrefixes,
      Predicate<String> isShown,
      String prefix,
      String afterName,
      int count)
      throws IOException {
    NavigableMap<String, Instant> shown = new TreeMap<>();
    for (String from = afterName; ; ) {
      int wanted = from.equals(afterName) ? count : Math.max(count, ClusterKeys.KEYS_PER_BATCH);
      NavigableMap<String, Instant> page = list(allowedPrefixes, prefix, from, wanted);
      page.entrySet().stream()
          .filter(it -> isShown.test(it.getKey()))
          .limit(count - shown.size())
          .toList()
          .forEach(it -> shown.put(it.getKey(), it.getValue()));
      if (page.size() < wanted || shown.size() == count) {
        return shown;
      }
      from = page.lastKey();
    }
  }

  /**
   * Prepares the creation of a bucket that does not exist. An earlier bucket of this name may have
   * vanished without a deletion, so its links and its history end now. Needs the master only if
   * there are any.
   *
   * @param hasLinks whether any shared link leads into a bucket of this name
   */
  public void endEarlierBucket(String name, boolean hasLinks) {
    boolean hasHistory = hasHistory(name);
    if (hasHistory || hasLinks) {
      changes.apply(
          SettingsChange.of(name).endingBucket(SettingsChange.BucketEnd.VANISHED, hasHistory));
    }
  }

  /** Creates a bucket, or leaves it as it is. */
  public void mark(String name) {
    try {
      keys.put(
          creationMarkerKey(name),
          PutOptions.ofType(MediaTypes.BYTES).withChange(ChangeOptions.IF_ABSENT),
          ReplayableBody.of(new byte[0]));
    } catch (PreconditionFailedException e) {
      // The bucket exists already, and keeps its creation time.
    }
  }

  /**
   * Deletes an empty bucket with its settings, links and unfinished uploads, or returns the
   * obstacle.
   *
   * @param token the token of the client, which must allow writing to the whole bucket; empty if
   *     the client needs no token
   * @throws KittenException FORBIDDEN if the token may not remove those settings
   */
  public Optional<DeletionObstacle> delete(String name, Optional<Credential> token) {
    if (!isEmpty(name)) {
      return Optional.of(DeletionObstacle.NOT_EMPTY);
    }
    if (settings(name).versioning() != Versioning.OFF
        && new VersionListing(
                keys,
                ListScope.of(name + "/").withKind(ListScope.Kind.VERSIONS),
                Optional.empty(),
                Optional.empty(),
                1)
            .next()
            .isPresent()) {
      return Optional.of(
          settings(name).lock().enabled()
              ? DeletionObstacle.HAS_VERSIONS_AND_LOCK
              : DeletionObstacle.HAS_VERSIONS);
    }
    if (flagged.contains(name)) {
      return Optional.of(DeletionObstacle.FLAGGED);
    }
    boolean holds = token.filter(it -> !it.mayDestroy()).isPresent();
    BucketSettings settings = settings(name);
    boolean hasSettings = !settings.equals(BucketSettings.NONE);
    if (hasSettings
        && (holds || settings.needAdmin())
        && token.filter(it -> !it.has(Credential.Right.ADMIN)).isPresent()) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "This bucket has settings, and removing them needs the admin right. Nothing was changed.");
    }
    Iterator<Key> uploads = uploadsOf(ListScope.of(name + "/"));
    if (holds && uploads.hasNext()) {
      return Optional.of(DeletionObstacle.HAS_UPLOADS);
    }
    // The uploads, settings and links are removed first, so that a later bucket of this name never
    // inherits them.
    abortUploads(uploads);
    changes.apply(
        (hasSettings ? SettingsChange.removing(name, settings) : SettingsChange.of(name))
            .endingBucket(SettingsChange.BucketEnd.DELETED, hasHistory(name))
            .requestedBy(token));
    keys.delete(
        creationMarkerKey(name),
        new ChangeOptions(new Precondition.None(), Optional.empty(), holds),
        !holds);
    return Optional.empty();
  }
}
