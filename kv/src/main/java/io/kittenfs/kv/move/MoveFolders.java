package io.kittenfs.kv.move;

import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.SideActions;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.keys.folders.MoveRequest;
import io.kittenfs.keys.folders.MoveRequest.Pair;
import io.kittenfs.keys.folders.MoveTotals.NewBucket;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.Versioning;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Finds what a move does to whole folders and buckets, and to their settings. Not thread-safe. */
final class MoveFolders {
  private static final int MAX_NAMES = 5;

  final List<String> notes = new ArrayList<>();
  final List<NewBucket> creates = new ArrayList<>();
  final List<String> deletes = new ArrayList<>();

  private final MoveRequest request;
  private final BucketDirectory buckets;
  private final AccessControl control;
  private final Optional<Credential> token;
  private final Consumer<String> obstacles;
  private final Set<String> checkedBuckets = new HashSet<>();

  /**
   * What the steps of a folder need to know.
   *
   * @param mayClash whether the target has objects that the sender may see
   * @param renamesBucket whether a new bucket takes the place of the source, with its settings
   */
  record Target(boolean mayClash, boolean renamesBucket) {}

  MoveFolders(
      MoveRequest request,
      BucketDirectory buckets,
      AccessControl control,
      Optional<Credential> token,
      Consumer<String> obstacles) {
    this.request = request;
    this.buckets = buckets;
    this.control = control;
    this.token = token;
    this.obstacles = obstacles;
  }

  /** The bucket that a folder is; empty for any other folder. */
  static Optional<String> asBucket(String folder) {
    return Optional.of(ClusterSettings.firstSegment(folder))
        .filter(name -> folder.equals(name + "/") && BucketName.isValid(name));
  }

  /** Adds the move of a folder. */
  Target add(Pair pair) {
    String to = pair.to();
    boolean hasObjects = mayList(to) && buckets.keys().hasAny(ListScope.of(to));
    Optional<String> source = asBucket(pair.from()).filter(any -> movesBuckets());
    Optional<String> target = asBucket(to).filter(any -> request.buckets() && mayList(to));
    Optional<String> created = target.filter(name -> !hasObjects && !buckets.exists(name));
    if (!to.isEmpty() && (hasObjects || (target.isPresent() && created.isEmpty()))) {
      notes.add("%s exists already, so %s will be merged into it.".formatted(to, pair.from()));
    }
    if (source.isPresent() && to.indexOf('/') == to.length() - 1 && asBucket(to).isEmpty()) {
      obstacles.accept(BucketName.NAMING_RULE_MESSAGE + ".");
    }
    created.ifPresent(name -> create(name, source));
    boolean isRenamed = source.isPresent() && created.isPresent();
    if (!request.copy() && !(source.isPresent() && end(source.get(), isRenamed))) {
      noteSettingsThatStay(pair.from());
    }
    if (isRenamed) {
      noteBucketThatUndoLeaves(source.get(), created.get());
    }
    if (!request.copy() && isAdmin()) {
      noteRightsThatStay(pair);
    }
    if (target.isEmpty()) {
      noteBucketAbove(pair);
    }
    return new Target(hasObjects, isRenamed);
  }

  /** Names the bucket that begins to exist because the target is stored inside it. */
  void noteBucketAbove(Pair pair) {
    String name = ClusterSettings.firstSegment(pair.to());
    String folder = name + "/";
    if (request.buckets()
        && pair.to().startsWith(folder)
        && !pair.from().startsWith(folder)
        && BucketName.isValid(name)
        && checkedBuckets.add(name)
        && mayList(folder)
        && !buckets.exists(name)
        && !buckets.keys().hasAny(ListScope.of(folder))) {
      noteNewBucket(name);
    }
  }

  private void noteNewBucket(String name) {
    notes.add("%s will be a new bucket.".formatted(name));
  }

  private void noteBucketThatUndoLeaves(String source, String target) {
    if (buckets.settings(source).versioning() == Versioning.ENABLED
        && buckets.keys().hasAny(ListScope.of(source + "/"))) {
      notes.add("An undo will leave the bucket %s behind, with old versions.".formatted(target));
    }
  }

  /** A right names a folder, so it does not move with the objects. */
  private void noteRightsThatStay(Pair pair) {
    List<String> names = control.history().namesCutOffByMove(pair.from(), pair.to());
    if (!names.isEmpty()) {
      notes.add(
          "These users and tokens will lose access, because their rights keep the old name %s: %s%s."
              .formatted(
                  pair.from(),
                  names.stream().limit(MAX_NAMES).collect(Collectors.joining(", ")),
                  names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : ""));
    }
  }

  private boolean movesBuckets() {
    return request.buckets() && !request.copy();
  }

  private boolean mayList(String folder) {
    return token.stream().allMatch(it -> it.isAllowedForAllKeys(Action.LIST_BUCKET, folder));
  }

  private boolean maySeeSettings(String folder) {
    return token
        .flatMap(it -> SideActions.firstDenied(it, SideActions.OF_BUCKET_SETTINGS, folder))
        .isEmpty();
  }

  private boolean isAdmin() {
    return token.stream().allMatch(it -> it.has(Credential.Right.ADMIN));
  }

  private void create(String name, Optional<String> like) {
    creates.add(new NewBucket(name, like.orElse(null)));
    if (like.isEmpty()) {
      noteNewBucket(name);
    } else if (!buckets.settings(like.get()).equals(BucketSettings.NONE)) {
      notes.add(
          "The new bucket %s will get the settings of %s%s."
              .formatted(name, like.get(), settingsOf(like.get())));
      if (!isAdmin()) {
        obstacles.accept(
            "The bucket %s has settings, and giving them to a new one needs the admin right."
                .formatted(like.get()));
      }
    }
  }

  /** Plans the end of a bucket whose objects move away. Returns false if it has to stay. */
  private boolean end(String bucket, boolean isRenamed) {
    BucketSettings settings = buckets.settings(bucket);
    boolean hasSettings = !settings.equals(BucketSettings.NONE);
    if (settings.versioning() != Versioning.OFF
        && buckets.keys().hasAny(ListScope.of(bucket + "/").withKind(ListScope.Kind.VERSIONS))) {
      notes.add("The bucket %s will remain, because it keeps old versions.".formatted(bucket));
      return false;
    }
    boolean mayDestroy = token.stream().allMatch(Credential::mayDestroy);
    if (hasSettings && !isAdmin() && (settings.needAdmin() || !mayDestroy)) {
      notes.add(
          "The bucket %s will remain, because removing its settings needs the admin right."
              .formatted(bucket));
      return false;
    }
    deletes.add(bucket);
    if (!isRenamed) {
      notes.add(
          "The bucket %s will be deleted.".formatted(bucket)
              + (hasSettings
                  ? " Its settings%s will be removed for good.".formatted(settingsOf(bucket))
                  : ""));
    }
    return true;
  }

  private String settingsOf(String bucket) {
    return maySeeSettings(bucket + "/")
        ? Setting.ALL.stream()
            .filter(buckets.settings(bucket)::has)
            .map(Setting::label)
            .collect(Collectors.joining(", ", " (", ")"))
        : "";
  }

  /** A setting names a folder, so it does not move with the objects. */
  private void noteSettingsThatStay(String folder) {
    BucketSettings settings = buckets.rules().get().of(folder);
    if (!maySeeSettings(folder)) {
      return;
    }
    settings
        .publicPrefixes()
        .all()
        .filter(prefix -> prefix.startsWith(folder))
        .findFirst()
        .ifPresent(prefix ->
            notes.add(
                "The old name %s will stay public, for whatever is stored there later."
                    .formatted(prefix)));
    settings.lifecycleRules().stream()
        .filter(LifecycleRule::isActive)
        .map(LifecycleRule::prefix)
        .filter(prefix -> prefix.startsWith(folder) && asBucket(prefix).isEmpty())
        .findFirst()
        .ifPresent(prefix ->
            notes.add("The lifecycle rule for %s will keep that old name.".formatted(prefix)));
  }
}
