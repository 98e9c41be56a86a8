package io.kittenfs.kv.move;

import com.google.common.collect.Iterators;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.keys.KeyLists;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.folders.MoveRequest;
import io.kittenfs.keys.folders.MoveRequest.Pair;
import io.kittenfs.keys.folders.MoveStep;
import io.kittenfs.keys.folders.MoveSummary;
import io.kittenfs.keys.folders.MoveTotals;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.wire.KvProtocol;
import java.time.Instant;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plans a move: one step for each object, and then the totals. It reads its listings lazily, and
 * changes nothing. Used once, by one thread at a time.
 */
public final class MovePlan {
  /** How many targets are looked up together. */
  private static final int TARGETS_PER_CALL = 256;

  private final boolean isCopy;
  private final BucketDirectory buckets;
  private final Optional<Credential> token;
  private final MoveEffects effects;
  private final MoveFolders folders;
  private final MoveSummary summary = new MoveSummary();
  private final Map<String, Pair> keyPairs = new LinkedHashMap<>();
  private final Map<String, Pair> folderPairs = new LinkedHashMap<>();

  /** The pairs of which no object was found so far. */
  private final Set<Pair> unmatched = new LinkedHashSet<>();

  /** By how much each bucket with a quota grows. */
  private final Map<LimitedBucket, Usage> growth = new LinkedHashMap<>();

  private Optional<String> obstacle = Optional.empty();
  private long keyCount;
  private long bytes;

  private record LimitedBucket(String name, Quota quota) {}

  private record Source(ListingEntry value, Pair pair, MoveFolders.Target target) {
    String to() {
      return pair.targetOf(value.key());
    }

    /** The key whose settings the target will have. */
    String ruled() {
      return target.renamesBucket() ? value.key() : to();
    }
  }

  /**
   * Begins a plan.
   *
   * @param token of the sender, who may list all sources
   */
  public MovePlan(
      MoveRequest request,
      BucketDirectory buckets,
      AccessControl control,
      Optional<Credential> token,
      Instant now) {
    this.isCopy = request.copy();
    this.buckets = buckets;
    this.token = token;
    this.effects = new MoveEffects(control, token, isCopy, now);
    this.folders = new MoveFolders(request, buckets, control, token, this::addObstacle);
    request.moves().forEach(it -> (it.key() == null ? folderPairs : keyPairs).put(it.from(), it));
    // What is inside a folder that moves goes with that folder.
    Set<String> moving = Set.copyOf(folderPairs.keySet());
    keyPairs.keySet().removeIf(key -> foldersAbove(key).anyMatch(moving::contains));
    folderPairs
        .keySet()
        .removeIf(it -> foldersAbove(it).anyMatch(up -> !up.equals(it) && moving.contains(up)));
    unmatched.addAll(keyPairs.values());
    unmatched.addAll(folderPairs.values());
    checkNames();
  }

  /** The prefixes of a key that end with a slash. */
  static Stream<String> foldersAbove(String key) {
    return IntStream.range(0, key.length())
        .filter(index -> key.charAt(index) == '/')
        .mapToObj(index -> key.substring(0, index + 1));
  }

  private void addObstacle(String sentence) {
    obstacle = obstacle.or(() -> Optional.of(sentence));
  }

  private void checkNames() {
    Set<String> targets = new HashSet<>();
    for (Pair pair : unmatched) {
      if (pair.to().equals(pair.from())) {
        addObstacle(pair.from() + " is there already. Choose another name or folder.");
      } else if (pair.key() == null && pair.to().startsWith(pair.from())) {
        addObstacle("A folder cannot go into itself.");
      } else if (InternalKeys.isInReservedFolder(pair.to())) {
        addObstacle(InternalKeys.RESERVED_FOLDER_MESSAGE);
      } else if (!targets.add(pair.to())) {
        addObstacle("Two items would be named " + pair.to() + ".");
      }
    }
  }

  /** The steps. Those of one folder are in the order of their keys. */
  public Iterator<MoveStep> steps(KeyLists lists) {
    Iterator<Source> ofKeys =
        Iterators.transform(
            MoveSources.ofKeys(lists, keyPairs.keySet()),
            value -> {
              Pair pair = keyPairs.get(value.key());
              folders.noteBucketAbove(pair);
              boolean maySee =
                  effects.may(Action.LIST_BUCKET, pair.to())
                      || effects.may(Action.GET_OBJECT, pair.to());
              return new Source(value, pair, new MoveFolders.Target(maySee, false));
            });
    Iterator<Source> ofFolders =
        Iterators.concat(
            Iterators.transform(folderPairs.values().iterator(), it -> sourcesOf(lists, it)));
    return Iterators.concat(
        Iterators.transform(
            Iterators.partition(Iterators.concat(ofKeys, ofFolders), TARGETS_PER_CALL),
            this::stepsOf));
  }

  private Iterator<Source> sourcesOf(KeyLists lists, Pair folder) {
    MoveFolders.Target target = folders.add(folder);
    if (target.renamesBucket()) {
      unmatched.remove(folder);
    }
    return Iterators.transform(
        MoveSources.ofFolder(lists, folder.from()), value -> new Source(value, folder, target));
  }

  private Iterator<MoveStep> stepsOf(List<Source> sources) {
    Map<Key, KeyOutcome> targets =
        buckets.keys().headAll(sources.stream().flatMap(it -> possibleClash(it).stream()).toList());
    return sources.stream()
        .map(it -> stepOf(it, possibleClash(it).flatMap(key -> targets.get(key).foundInfo())))
        .toList()
        .iterator();
  }

  private static Optional<Key> possibleClash(Source source) {
    return Optional.of(source.to())
        .filter(to -> source.target().mayClash() && !to.isEmpty() && Key.isWithinMaxLength(to))
        .map(Key::of);
  }

  private MoveStep stepOf(Source source, Optional<ValueInfo> replaced) {
    ListingEntry value = source.value();
    String to = source.to();
    unmatched.remove(source.pair());
    check(value, to, replaced.isPresent());
    Map<String, String> line = new LinkedHashMap<>();
    // A bucket and the top level exist without a marker.
    boolean dissolves =
        MoveEffects.isFolderMarker(value) && (to.isEmpty() || MoveFolders.asBucket(to).isPresent());
    line.put(dissolves ? "delete" : "move", value.key());
    line.put("if_match", value.etag());
    if (!dissolves) {
      line.put("to", to);
      line.put(KvProtocol.MODIFIED_AT_PARAMETER, value.modifiedAt().toString());
      replaced.ifPresent(it -> line.put("replace", it.etag()));
      countGrowth(source, replaced);
    }
    MoveStep step =
        new MoveStep(
            value.key(),
            to,
            value.size(),
            dissolves
                ? List.of()
                : effects.of(
                    value,
                    to,
                    source.ruled(),
                    replaced,
                    folders.deletes.contains(ClusterSettings.firstSegment(value.key()))),
            replaced
                .filter(it -> effects.keepsVersion(to, it))
                .flatMap(ValueInfo::expires)
                .orElse(null),
            line);
    summary.add(step);
    keyCount++;
    bytes += value.size();
    return step;
  }

  private void check(ListingEntry value, String to, boolean replaces) {
    String from = value.key();
    if (!effects.may(Action.PUT_OBJECT, to)) {
      addObstacle("You may not store " + to + ". Choose another folder.");
    } else if (!effects.may(Action.GET_OBJECT, from)
        || (!isCopy && !effects.may(Action.DELETE_OBJECT, from))) {
      addObstacle("You may not " + (isCopy ? "copy " : "move ") + from + ".");
    } else if (!Key.isWithinMaxLength(to) || (to.isEmpty() && value.size() > 0)) {
      addObstacle("The new name of " + from + " is too long, or empty.");
    } else if (replaces
        && (keyPairs.containsKey(to) || foldersAbove(to).anyMatch(folderPairs::containsKey))) {
      addObstacle(to + " would be replaced before it has moved. Rename it first.");
    }
  }

  private void countGrowth(Source source, Optional<ValueInfo> replaced) {
    Quota quota = buckets.rules().get().of(source.ruled()).quota();
    if (quota.equals(Quota.NONE)) {
      return;
    }
    ListingEntry value = source.value();
    String bucket = ClusterSettings.firstSegment(source.to());
    boolean holds = token.filter(it -> it.grants().holdFormerValueOf(source.to())).isPresent();
    boolean freesSource =
        !isCopy
            && !holds
            && bucket.equals(ClusterSettings.firstSegment(value.key()))
            && !effects.keepsVersion(value);
    Usage freed =
        replaced
            .filter(it -> !effects.keepsVersion(source.to(), it))
            .map(it -> Usage.of(1, holds ? 0 : it.size()))
            .orElse(Usage.ZERO);
    growth.merge(
        new LimitedBucket(bucket, quota),
        (freesSource ? Usage.ZERO : Usage.of(1, value.size())).minus(freed),
        Usage::plus);
  }

  /** The totals. Call this after the last step. */
  public MoveTotals totals() {
    unmatched.stream()
        .findFirst()
        .ifPresent(pair ->
            addObstacle(
                pair.from() + (pair.key() == null ? " has no objects." : " is no longer there.")));
    growth.forEach(this::checkRoom);
    return new MoveTotals(
        keyCount,
        bytes,
        folders.notes,
        summary.sentences(),
        obstacle.orElse(null),
        folders.creates,
        folders.deletes);
  }

  private void checkRoom(LimitedBucket bucket, Usage more) {
    String name = bucket.name();
    if ((more.bytes() > 0 || more.objects() > 0)
        && effects.may(Action.LIST_BUCKET, name + "/")
        && !bucket.quota().allows(buckets.keys().usage(name, 1).of(name), more)) {
      addObstacle(
          "The quota of the bucket %s has no room for this. Free space there, or raise the quota."
              .formatted(name));
    }
  }
}
