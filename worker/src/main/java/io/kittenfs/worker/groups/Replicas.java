package io.kittenfs.worker.groups;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.LogStatus;
import io.kittenfs.model.Key;
import io.kittenfs.model.ValueSource;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.store.Store;
import io.kittenfs.store.blob.LinkableFiles;
import io.kittenfs.store.keys.StoreAccess;
import io.kittenfs.wire.cluster.StartHistory;
import io.kittenfs.worker.groups.lifecycle.ReplicaManager;
import io.kittenfs.worker.groups.storage.OpenableStore;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntUnaryOperator;

/**
 * This worker's copies, by group and by slot: the copy of its solo group, once the worker has an
 * index, and those of replicated groups. {@link ReplicaManager} adds and removes them. Safe for use
 * by many threads.
 */
public final class Replicas {
  private final WorkerIdentity identity;
  private final IntUnaryOperator groupOfSlot;
  private final ConcurrentNavigableMap<Integer, Replica> byGroup = new ConcurrentSkipListMap<>();

  /**
   * Begins without copies.
   *
   * @param groupOfSlot returns the group of a slot according to the newest map
   */
  public Replicas(WorkerIdentity identity, IntUnaryOperator groupOfSlot) {
    this.identity = identity;
    this.groupOfSlot = groupOfSlot;
  }

  public Map<Integer, Replica> byGroup() {
    return byGroup;
  }

  /** All copies, ordered by group id. */
  public Collection<Replica> all() {
    return byGroup.values();
  }

  /** The copies of replicated groups, as a view that shows later changes. */
  public Collection<Replica> replicated() {
    return byGroup.tailMap(Member.MAX_INDEX, false).values();
  }

  /** The copy of a group; empty when it is not here. */
  public Optional<Replica> find(int group) {
    return Optional.ofNullable(byGroup.get(group));
  }

  /** The copy of the solo group; empty before it is first opened. */
  public Optional<Replica> solo() {
    return identity.index().map(byGroup::get);
  }

  /**
   * The copy of a replicated group.
   *
   * @throws KittenException with this code when there is none
   */
  public Replica ofReplicated(int group, ErrorCode errorIfMissing) {
    return find(group)
        .filter(replica -> replica.group().isReplicated())
        .orElseThrow(() ->
            new KittenException(
                errorIfMissing, "This disk has no copy in disk set " + group + "."));
  }

  /**
   * The copy of a group that another node names.
   *
   * @param group its id; empty for the solo group
   * @throws KittenException UNAVAILABLE when there is none
   */
  public Replica ofGroup(OptionalInt group) {
    return group.isEmpty() || identity.hasIndex(group.getAsInt())
        ? solo().orElseThrow(OpenableStore::closedException)
        : ofReplicated(group.getAsInt(), ErrorCode.UNAVAILABLE);
  }

  /**
   * The copy that answers for a slot, which is found even before the master reports a move. Else
   * the copy of the group that owns the slot according to the map, if that copy is here.
   */
  public Optional<Replica> withSlot(int slot) {
    Optional<Replica> onMap = find(groupOfSlot.applyAsInt(slot));
    return replicaAnsweringFor(slot, onMap).or(() -> onMap);
  }

  /** Reads from the store with a key's slot; empty if that store is not here, or fails. */
  public <T> Optional<T> findInStoreOf(Key key, StoreAccess.Call<Optional<T>> search) {
    Optional<Replica> copy = withSlot(key.slot());
    try {
      return copy.isEmpty() ? Optional.empty() : copy.get().call(search);
    } catch (IOException | RuntimeException e) {
      // The copy is closed or damaged, which it reports itself. The leader has the value.
      return Optional.empty();
    }
  }

  /**
   * The files of this worker that a copy operation can link. Files of other workers are never
   * linked, even on the same file system, because the copies of a value must be independent.
   */
  public Optional<LinkableFiles> linkableFiles(ValueSource.Copied source) {
    return findInStoreOf(Key.of(source.key()), store -> store.blobs().linkableFiles(source));
  }

  /**
   * The copy that answers for a slot. The one that the map names is asked first, since it nearly
   * always has the slot.
   */
  private Optional<Replica> replicaAnsweringFor(int slot, Optional<Replica> replicaNamedByMap) {
    return replicaNamedByMap
        .filter(replica -> replica.answersFor(slot))
        .or(() -> all().stream().filter(replica -> replica.answersFor(slot)).findFirst());
  }

  /**
   * The copy that should get a request for this slot: the one that {@link #withSlot} finds, or else
   * the copy of the solo group, which refuses the request and names the slot's owner.
   */
  public Replica forSlot(int slot) {
    return withSlot(slot)
        .orElseGet(() -> {
          requireStartAcceptedByMaster(slot);
          return ofGroup(OptionalInt.empty());
        });
  }

  private void requireStartAcceptedByMaster(int slot) {
    if (identity.waitsToVote() && groupOfSlot.applyAsInt(slot) > Member.MAX_INDEX) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE, "This disk has restarted. " + StartHistory.COPIES_CLOSED_MESSAGE);
    }
  }

  /**
   * Whether a copy on this worker answers requests for a slot, as far as is known without waiting.
   * Also true if the slot belongs to this worker's solo group and its copy is closed: the requests
   * are then refused here, because no other copy could answer them.
   */
  public boolean anyAnswersFor(int slot) {
    Optional<Replica> onMap = find(groupOfSlot.applyAsInt(slot));
    return replicaAnsweringFor(slot, onMap).isPresent()
        || onMap
            .filter(replica -> !replica.group().isReplicated() && !replica.isOpen())
            .isPresent();
  }

  /**
   * The address of the worker that leads a group; empty while the leader is this worker, or is
   * unknown, as during an election. The master's report is used only while the log here does not
   * run.
   */
  public Optional<NodeAddress> leaderElsewhere(int group) {
    return find(group)
        .flatMap(replica -> replica.applyIfOpen(Store::logStatus))
        .filter(log -> log.role() != LogStatus.Role.STOPPED)
        .map(log -> log.leader().stream().boxed().findAny())
        .orElseGet(() -> identity.view().group(group).flatMap(Group::leader))
        .filter(worker -> !identity.hasIndex(worker))
        .flatMap(identity.view()::member)
        .map(Member::address);
  }

  /**
   * For each group with writes that wait for the disk, a number that identifies the oldest of these
   * writes. The keys are group ids.
   */
  public Map<Integer, Long> oldestPendingWriteByGroup() {
    Map<Integer, Long> writes = new HashMap<>();
    for (Replica replica : all()) {
      replica.runIfOpen(store ->
          store.oldestPendingWriteId().ifPresent(it -> writes.put(replica.group().id(), it)));
    }
    return writes;
  }
}
