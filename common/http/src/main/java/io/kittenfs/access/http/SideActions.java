package io.kittenfs.access.http;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.RepresentationFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The actions that a request performs beside its own, for S3 and {@code /kv} alike.
 *
 * <p>Storing tags or a lock needs its action, as at AWS; {@link VisibleFields} has the same rule
 * for showing them. A request that only has the effect of another action needs no Allow of that
 * action, but a Deny forbids it.
 */
public final class SideActions {
  /** The actions whose documents are part of the description of a bucket. */
  public static final ImmutableSet<Action> OF_BUCKET_SETTINGS =
      ImmutableSet.of(
          Action.GET_BUCKET_POLICY,
          Action.GET_LIFECYCLE_CONFIGURATION,
          Action.GET_BUCKET_CORS,
          Action.GET_BUCKET_TAGGING,
          Action.GET_BUCKET_VERSIONING,
          Action.GET_BUCKET_OBJECT_LOCK_CONFIGURATION,
          Action.GET_BUCKET_NOTIFICATION);

  /** What each verb can do to any bucket through the keys of uploads and the markers of buckets. */
  private static final ImmutableSetMultimap<Action.Verb, Action> THROUGH_INTERNAL_KEYS =
      ImmutableSetMultimap.<Action.Verb, Action>builder()
          .putAll(
              Action.Verb.LIST,
              Action.LIST_BUCKET_MULTIPART_UPLOADS,
              Action.LIST_MULTIPART_UPLOAD_PARTS,
              Action.LISTEN_BUCKET_NOTIFICATION,
              Action.LIST_ALL_MY_BUCKETS)
          .putAll(Action.Verb.GET, Action.all(it -> it.appliesToObject() && it.verb().reads()))
          .putAll(Action.Verb.GET, Action.LIST_BUCKET_MULTIPART_UPLOADS)
          .putAll(Action.Verb.PUT, Action.all(it -> !it.verb().reads()))
          .putAll(Action.Verb.DELETE, Action.all(it -> !it.verb().reads()))
          .build();

  private SideActions() {}

  /** The actions that storing an object with these tags and this lock needs beside PutObject. */
  public static List<Action> ofStoring(boolean hasTags, ObjectLock lock) {
    List<Action> actions = new ArrayList<>();
    if (hasTags) {
      actions.add(Action.PUT_OBJECT_TAGGING);
    }
    if (lock.period().isPresent() || lock.daysAfter() > 0) {
      actions.add(Action.PUT_OBJECT_RETENTION);
    }
    if (lock.legalHold().isPresent()) {
      actions.add(Action.PUT_OBJECT_LEGAL_HOLD);
    }
    return actions;
  }

  /** Checks an action of the sender of a request on one key. */
  @FunctionalInterface
  public interface Check<K> {
    void require(Action action, K key);
  }

  /** Checks that a copy may take the tags of its source along. It never takes the lock. */
  public static <K> void requireForInheritedTags(
      RepresentationFields source, K from, K to, Check<K> check) {
    if (source.tags().isPresent()) {
      check.require(Action.GET_OBJECT_TAGGING, from);
      check.require(Action.PUT_OBJECT_TAGGING, to);
    }
  }

  /** Refuses an allowed action if it would have the effect of another one, which is denied. */
  static void refuseDeniedEffects(
      Credential token, Action action, String keyOrPrefix, boolean isSingleKey) {
    if (reachesInternalKeys(action, keyOrPrefix, isSingleKey)) {
      refuseIfDenied(token, THROUGH_INTERNAL_KEYS.get(action.verb()), "");
    }
    if (action.isList() && keyOrPrefix.indexOf('/') < 0) {
      refuseIfDenied(token, Set.of(Action.LIST_ALL_MY_BUCKETS), "");
    }
    if (action == Action.DELETE_BUCKET_CORS) {
      // AWS has one action for both.
      refuseIfDenied(token, Set.of(Action.PUT_BUCKET_CORS), keyOrPrefix);
    }
  }

  private static boolean reachesInternalKeys(Action action, String keyOrPrefix, boolean isKey) {
    if (!InternalKeys.isInReservedFolder(keyOrPrefix)
        && (isKey || !PartKey.PREFIX.startsWith(keyOrPrefix))) {
      return false;
    }
    // A read of all keys shows at most the ids of uploads, and a marker has no content.
    return !action.verb().reads()
        || !(keyOrPrefix.isEmpty()
            || (isKey && keyOrPrefix.startsWith(InternalKeys.BUCKET_MARKER_PREFIX)));
  }

  /** The first of these actions that a Deny forbids for any key with a prefix. */
  public static Optional<Action> firstDenied(Credential token, Set<Action> actions, String prefix) {
    return actions.stream()
        .filter(action -> token.grants().deny(action, prefix, false))
        .findFirst();
  }

  /** Throws FORBIDDEN if a Deny forbids one of these actions for any key with a prefix. */
  public static void refuseIfDenied(Credential token, Set<Action> actions, String prefix) {
    Optional<Action> denied = firstDenied(token, actions, prefix);
    if (denied.isPresent()) {
      throw deniedEffect(token, denied.get());
    }
  }

  /** The refusal of a request that would have the effect of a denied action. */
  public static KittenException deniedEffect(Credential token, Action action) {
    return new KittenException(
        ErrorCode.FORBIDDEN,
        "This request would have the effect of %s, which a policy denies to the %s. Nothing was changed."
            .formatted(action.text(), Caller.of(token).name()));
  }
}
