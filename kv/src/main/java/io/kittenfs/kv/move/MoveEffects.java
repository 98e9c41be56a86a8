package io.kittenfs.kv.move;

import com.google.common.collect.Sets;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.keys.DueRemovals;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.folders.MoveStep.Effect;
import io.kittenfs.keys.folders.MoveStep.Kind;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.LockRule;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what a move does to an object beside renaming it, as far as its sender may know that. */
final class MoveEffects {
  private final AccessControl control;
  private final Optional<Credential> token;
  private final boolean isCopy;
  private final Instant now;

  /** The keys and folders of the sender's links. */
  private final Set<String> linked;

  MoveEffects(AccessControl control, Optional<Credential> token, boolean isCopy, Instant now) {
    this.control = control;
    this.token = token;
    this.isCopy = isCopy;
    this.now = now;
    this.linked = control.history().linkedNames(token);
  }

  /** Whether the sender may perform an action on one object, or on all keys with a prefix. */
  boolean may(Action action, String keyOrPrefix) {
    return token.stream()
        .allMatch(it -> it.grants().allow(action, keyOrPrefix, action.appliesToObject()));
  }

  /**
   * The effects on one object.
   *
   * @param ruled the key whose settings the target will have: the target, or the source if its
   *     bucket is renamed
   * @param endsBucket whether the bucket of the source is deleted afterwards
   */
  List<Effect> of(
      ListingEntry source,
      String to,
      String ruled,
      Optional<ValueInfo> replaced,
      boolean endsBucket) {
    List<Effect> effects = new ArrayList<>();
    String from = source.key();
    String bucket = ClusterSettings.firstSegment(to);
    if (!BucketName.isValid(bucket) && !bucket.equals(ClusterSettings.firstSegment(from))) {
      effects.add(new Effect(Kind.OUTSIDE, BucketName.NAMING_RULE_MESSAGE));
    }
    if (isFolderMarker(source) && replaced.stream().allMatch(it -> it.size() == 0)) {
      return effects;
    }
    replaced.ifPresent(
        it -> effects.add(plain(keepsVersion(to, it) ? Kind.REPLACED_VERSION : Kind.REPLACED)));
    if (isPublic(ruled) && !isPublic(from)) {
      effects.add(plain(Kind.PUBLIC));
    }
    if (!Sets.difference(linksTo(to), linksTo(from)).isEmpty()) {
      effects.add(plain(Kind.SHARED));
    }
    if (may(Action.GET_OBJECT, to)) {
      effects.addAll(rules(source, ruled));
    }
    if (may(Action.GET_OBJECT_RETENTION, to)) {
      lock(control.rules().of(ruled).lock()).ifPresent(effects::add);
    }
    if (!isCopy) {
      effects.addAll(onSource(source, to, ruled, endsBucket));
    }
    return effects;
  }

  private List<Effect> onSource(ListingEntry source, String to, String ruled, boolean endsBucket) {
    List<Effect> effects = new ArrayList<>();
    if (isPublic(source.key()) && !isPublic(ruled)) {
      effects.add(plain(Kind.PRIVATE));
    }
    if (!Sets.difference(linksTo(source.key()), linksTo(to)).isEmpty()) {
      effects.add(
          new Effect(
              Kind.UNSHARED,
              endsBucket
                  ? "no longer work, even after an undo"
                  : "stay on the old name, and show whatever is stored there later. To end them, withdraw them on the console's page Links"));
    }
    if (keepsVersion(source)) {
      effects.add(plain(Kind.OLD_VERSION));
    }
    return effects;
  }

  /** Whether this is the empty object by which an empty folder exists. */
  static boolean isFolderMarker(ListingEntry value) {
    return value.size() == 0 && value.key().endsWith("/");
  }

  boolean keepsVersion(ListingEntry value) {
    return KeyMove.leavesVersion(
        control.rules().of(value.key()).versioning(),
        value.version() != null && value.nullVersion() == null);
  }

  boolean keepsVersion(String key, ValueInfo value) {
    return KeyMove.leavesVersion(
        control.rules().of(key).versioning(),
        value.version().filter(it -> !it.id().isNull()).isPresent());
  }

  private static Effect plain(Kind kind) {
    return new Effect(kind, "");
  }

  boolean isPublic(String key) {
    return control.publicAccess().allows(Action.GET_OBJECT, key);
  }

  Set<String> linksTo(String key) {
    return linked.isEmpty()
        ? Set.of()
        : Stream.concat(Stream.of(key), MovePlan.foldersAbove(key))
            .filter(linked::contains)
            .collect(Collectors.toSet());
  }

  /** The rules that delete the object sooner than they would after a rename in its old place. */
  private List<Effect> rules(ListingEntry source, String ruled) {
    List<Effect> effects = new ArrayList<>();
    for (boolean needsTags : List.of(false, true)) {
      Instant before = deletion(source.key(), source.size(), needsTags);
      Instant after = deletion(ruled, source.size(), needsTags);
      if (after.isBefore(before)) {
        effects.add(
            new Effect(
                Kind.RULE,
                (after.isAfter(now) ? "on " + LocalDate.ofInstant(after, ZoneOffset.UTC) : "soon")
                    + (needsTags ? ", if the tags match" : "")));
      }
    }
    return effects;
  }

  private Instant deletion(String key, long size, boolean needsTags) {
    return DueRemovals.firstRuleToDelete(
            control.rules(), key, now, rule -> rule.tags().isEmpty() != needsTags, size)
        .map(rule -> rule.expiryOfValue(now))
        .orElse(Instant.MAX);
  }

  private static Optional<Effect> lock(LockRule rule) {
    return Optional.ofNullable(rule.mode())
        .map(mode -> {
          long days = rule.defaultRetention().toDays();
          return new Effect(
              Kind.LOCK,
              ("for " + days + (days == 1 ? " day" : " days"))
                  + (mode == ObjectLock.Mode.COMPLIANCE ? ". Nobody can end that early" : ""));
        });
  }
}
