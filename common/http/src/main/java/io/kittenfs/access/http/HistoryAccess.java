package io.kittenfs.access.http;

import com.google.common.collect.Maps;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.access.policy.TokenResolver;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.history.PastBucket;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of {@link AccessControl} for the history of buckets. Thread-safe. */
public final class HistoryAccess {
  private final Supplier<ClusterSettings> rules;
  private final Supplier<List<Credential>> tokens;
  private final InstantSource clock;
  private volatile Function<String, Optional<PastBucket>> pastBucketFinder =
      any -> Optional.empty();

  HistoryAccess(
      Supplier<ClusterSettings> rules, Supplier<List<Credential>> tokens, InstantSource clock) {
    this.tokens = tokens;
    this.rules = rules;
    this.clock = clock;
  }

  /** Whether this node knows a shared link into a bucket. A new bucket must not inherit it. */
  public boolean hasLinksInto(String bucket) {
    return tokens.get().stream()
        .anyMatch(token ->
            token.is(Credential.Kind.LINK) && token.prefixes().get(0).startsWith(bucket + "/"));
  }

  /**
   * The keys and folders of the valid links that a sender {@linkplain #mayManage manages}.
   *
   * @param sender empty for the secret
   */
  public Set<String> linkedNames(Optional<Credential> sender) {
    Map<String, Credential> byId = new HashMap<>();
    tokens.get().forEach(token -> byId.put(token.id(), token));
    return byId.values().stream()
        .filter(token -> token.is(Credential.Kind.LINK) && !token.isExpired(clock.instant()))
        .filter(link -> mayManage(sender, link, byId))
        .map(link -> link.prefixes().get(0))
        .collect(Collectors.toSet());
  }

  /**
   * The users and tokens with a right that names a folder or a part of it, and with none in its new
   * place. Only an admin may learn them.
   */
  public List<String> namesCutOffByMove(String from, String to) {
    return tokens.get().stream()
        .filter(token -> !token.is(Credential.Kind.LINK) && !token.isExpired(clock.instant()))
        .filter(token ->
            token.prefixesFor(any -> true).stream()
                .filter(prefix -> prefix.startsWith(from))
                .anyMatch(prefix -> !token.mayUseAnyKeyUnder(to + prefix.substring(from.length()))))
        .map(Credential::name)
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Whether a sender may list and withdraw a link. Admins manage all links, and other tokens those
   * that they or their keys have created.
   *
   * @param parents tokens by their ids
   */
  public static boolean mayManage(
      Optional<Credential> sender, Credential link, Map<String, Credential> parents) {
    return sender.isEmpty()
        || sender.get().has(Credential.Right.ADMIN)
        || Stream.iterate(
                link,
                Objects::nonNull,
                it -> it.account().parent() == null ? null : parents.get(it.account().parent()))
            .limit(TokenResolver.MAX_PARENTS + 2)
            .anyMatch(token -> token.id().equals(sender.get().id()));
  }

  /** Sets the function behind {@link #pastBucketOf}. Call this before the node serves requests. */
  public void setPastBucketFinder(Function<String, Optional<PastBucket>> finder) {
    pastBucketFinder = finder;
  }

  /**
   * Returns the view of a bucket at a past time to which a key or a prefix belongs; empty if it
   * belongs to an ordinary bucket. May wait for other nodes if {@link PastBucket#namedIn}
   * recognises the name of such a view.
   */
  public Optional<PastBucket> pastBucketOf(String keyOrPrefix) {
    return pastBucketFinder.apply(keyOrPrefix);
  }

  /**
   * Throws if a key or a prefix is in a view of a bucket at a past time. Used by routes that serve
   * only ordinary buckets.
   */
  public void refusePastBucket(String keyOrPrefix) {
    Optional<PastBucket> past = pastBucketOf(keyOrPrefix);
    if (past.isPresent()) {
      throw past.get().readOnlyError();
    }
  }

  /**
   * Checks that a token may perform an action in a view of a bucket at a past time. Only the grants
   * for the underlying bucket apply, and they must include old versions.
   */
  void require(
      Credential token, Action action, PastBucket past, String keyOrPrefix, boolean isSingleKey) {
    if (!action.verb().reads()) {
      throw past.readOnlyError();
    }
    String source = past.toRealKey(keyOrPrefix);
    Action ofVersions =
        action.appliesToObject()
            ? Action.GET_OBJECT_VERSION
            : action.isList() ? Action.LIST_BUCKET_VERSIONS : action;
    if (!token.grants().allow(action, source, isSingleKey)
        || !token.grants().allow(ofVersions, source, isSingleKey)) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "The past of \"%s\" needs the right to read it and its old versions (%s)."
              .formatted(source, ofVersions.text()));
    }
    if (rules.get().ofBucket(past.bucket()).versioning() == Versioning.OFF
        && !token.has(Credential.Right.ADMIN)) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "The bucket "
              + past.bucket()
              + " keeps no versions. Its past is what undo keeps, and reading that needs the admin right.");
    }
    requireOwnHistory(token, source);
  }

  /**
   * Prevents the new owner of a deleted bucket's name from listing the keys that undo still keeps
   * of the old bucket. Unlike {@link #requireOwnHistory}, this admits a token that may list the
   * versions of all keys.
   */
  void requireOwnHistoryForListing(Credential token, String keyOrPrefix) {
    if (!mayListAllVersions(token)) {
      requireOwnHistory(token, keyOrPrefix);
    }
  }

  /**
   * Returns the deleted buckets whose former keys must stay hidden from this token, each with the
   * time of its deletion.
   */
  public Map<String, Instant> hiddenBucketDeletionTimes(Credential token, String keyOrPrefix) {
    return mayListAllVersions(token)
        ? Map.of()
        : Map.copyOf(
            Maps.transformValues(
                deletedBucketsHiddenFrom(token, keyOrPrefix),
                ClusterSettings.BucketDeletion::time));
  }

  /**
   * Whether a token may list the versions of all keys. Such a token also sees the names in deleted
   * buckets; otherwise a deleted bucket would stop the backups of a whole store.
   */
  private static boolean mayListAllVersions(Credential token) {
    return token.isAllowedForAllKeys(Action.LIST_BUCKET_VERSIONS, "");
  }

  /**
   * Prevents the new owner of a deleted bucket's name from reaching the objects that undo still
   * keeps of the old bucket.
   */
  void requireOwnHistory(Credential token, String keyOrPrefix) {
    deletedBucketsHiddenFrom(token, keyOrPrefix)
        .forEach((bucket, deletion) -> {
          throw new KittenException(
              ErrorCode.FORBIDDEN,
              "Undo keeps objects of an earlier bucket %s until %s. Until then, its history needs the admin right, or a token whose rights there are the same as at its deletion. Nothing was changed."
                  .formatted(bucket, deletion.keptUntil().truncatedTo(ChronoUnit.SECONDS)));
        });
  }

  private Map<String, ClusterSettings.BucketDeletion> deletedBucketsHiddenFrom(
      Credential token, String keyOrPrefix) {
    return Maps.filterEntries(
        rules.get().deletions(),
        bucket ->
            !token.has(Credential.Right.ADMIN)
                && (keyOrPrefix.startsWith(bucket.getKey() + "/")
                    || bucket.getKey().startsWith(keyOrPrefix))
                && clock.instant().isBefore(bucket.getValue().keptUntil())
                && !bucket.getValue().owners().include(token, bucket.getKey()));
  }
}
