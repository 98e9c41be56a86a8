package io.kittenfs.worker.groups.storage;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.BatchApplier;
import io.kittenfs.log.CommandCodec;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.LogStatus;
import io.kittenfs.log.StateMachine;
import io.kittenfs.model.cluster.Configuration;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.raft.Consensus;
import io.kittenfs.raft.ConsensusNode;
import io.kittenfs.raft.DivergenceMark;
import io.kittenfs.raft.LogRuntime;
import io.kittenfs.raft.RaftLog;
import io.kittenfs.raft.SnapshotSource;
import io.kittenfs.store.Store;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.command.GapsCommand;
import io.kittenfs.store.command.StoreCodec;
import io.kittenfs.store.legacy.LegacyCodec;
import io.kittenfs.store.record.StoreView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of this worker's copies of replicated groups: a store and a Raft log for each, which
 * are created, opened and given up together. One thread changes them; many may ask.
 */
public final class ReplicaStorage {
  private static final Logger LOGGER = LoggerFactory.getLogger(ReplicaStorage.class);

  private final ReplicaDirectories directories;
  private final ConsensusNode node;
  private final VotingNodes nodes;
  private final PeerId self;
  private final long workerStartNumber;
  private final Semaphore downloadPermit = new Semaphore(1);
  private final Map<Integer, Consensus> logs = new ConcurrentHashMap<>();

  private final Map<Integer, DivergenceMark> divergences = new ConcurrentHashMap<>();

  /**
   * By group, the members that its Raft log named when it was last open. They are kept in case the
   * log cannot be opened again.
   */
  private final Map<Integer, Configuration> lastKnownMembers = new ConcurrentHashMap<>();

  /**
   * @param node has the logs
   * @param vote the peer ID that votes with the copies, and the number of this start
   */
  public ReplicaStorage(
      ReplicaDirectories directories, ConsensusNode node, VotingNodes nodes, Member.Vote vote) {
    this.directories = directories;
    this.node = node;
    this.nodes = nodes;
    this.self = vote.peer();
    this.workerStartNumber = vote.incarnation();
  }

  /** The log of a group; empty before its copy is first opened. */
  public Optional<Consensus> log(int group) {
    return Optional.ofNullable(logs.get(group));
  }

  /**
   * The members of a group, committed or not, according to its log here, or to the last one that
   * was open.
   */
  private Optional<Configuration> configuration(int group) {
    return log(group)
        .map(log -> log.state().configuration())
        .or(() -> Optional.ofNullable(lastKnownMembers.get(group)));
  }

  /** The divergence mark of a group's copy, whether or not the copy is open. */
  public DivergenceMark divergence(int group) {
    return divergences.computeIfAbsent(
        group, id -> new DivergenceMark(directories.directoryOf(id)));
  }

  /** Whether this worker's peer ID is a member of a group. */
  public boolean isMember(Group group) {
    return group.peers().contains(self);
  }

  /** Whether this worker's peer ID is a member of a group, or joins it. */
  public boolean isMemberOrJoining(Group group) {
    return isMember(group) || isJoining(group);
  }

  /**
   * Whether this worker may remove its copy, given the master's state of the group. It may not
   * while it is a member or is joining, or while the copy has diverged. Nor may it while the copy's
   * own log (or its {@code group.json}, if the log was never open) shows that this worker was added
   * after that state, because other members may rely on the data on this disk.
   *
   * @param termOfAgreedMembers a term in which the group agreed on its members; 0 when unknown
   * @throws IOException when that file cannot be read
   */
  public boolean mayBeGivenUp(Group group, long termOfAgreedMembers) throws IOException {
    Optional<Configuration> own = configuration(group.id());
    if (own.isEmpty()) {
      own = directories.find(group.id()).map(file -> file.group().voterConfiguration());
    }
    return !isMemberOrJoining(group)
        && !divergence(group.id()).isSet()
        && own.filter(word -> word.mayGiveVoteTo(group, termOfAgreedMembers, self)).isEmpty();
  }

  /**
   * The group of a copy that belongs to an earlier peer ID of this worker, for example because the
   * directory is from a backup. Such a copy stays closed, unless its group is recovered with it.
   */
  public Optional<Group> groupOfRetiredCopy(int group) throws IOException {
    return directories.findRetiredCopy(group, self).map(copy -> copy.file().group());
  }

  /** Whether this worker's peer ID joins a group. */
  public boolean isJoining(Group group) {
    return group.joining().equals(Optional.of(self));
  }

  /**
   * Begins an empty copy. An earlier one becomes a former copy, except for its log and this
   * worker's votes.
   *
   * @param group the group before this copy is a member
   */
  public void beginEmptyCopy(Group group) throws IOException {
    if (isJoining(group)) {
      node.removeLog(group.uuid());
      forget(group.id());
    }
    directories.prepareEmptyCopy(group, self, workerStartNumber);
    divergences.remove(group.id());
  }

  /** Opens the copy of a group. Its log may be missing only before the first opening. */
  public Store open(int group) throws IOException {
    GroupFile file = directories.file(group);
    BlobPeers others = nodes.blobPeers().apply(file.group());
    SnapshotDownload source = snapshotDownload(group, others);
    Store store =
        nodes
            .stores()
            .openReplicated(
                group, (database, machine) -> log(file, database, machine, source), others);
    source.setStore(store);
    if (!file.begun()) {
      try {
        directories.save(file.asBegun());
      } catch (IOException e) {
        try (store) {
          throw e;
        }
      }
    }
    return store;
  }

  private CommandLog log(
      GroupFile file, Database database, StateMachine machine, SnapshotSource source) {
    int group = file.group().id();
    if (!file.begun() && file.group().recoveries() > 0 && isMember(file.group())) {
      recordGap(file.group(), database, machine);
    }
    configuration(group).ifPresent(known -> lastKnownMembers.put(group, known));
    Consensus consensus = node.group(file.group(), !file.begun(), nodes.requestHeartbeat());
    logs.put(group, consensus);
    StoreOpener stores = nodes.stores();
    LogRuntime runtime =
        new LogRuntime(stores.scheduler(), stores.random(), stores.commits().of("groups"));
    CommandCodec codec = new LegacyCodec(new StoreCodec(), stores.upgrade());
    return RaftLog.open(
        group, database, machine, codec, consensus, source, divergence(group), runtime);
  }

  /**
   * Records in the database that the histories of keys may have a gap, because the group was
   * recovered from one copy and may have lost its last changes. This must run before the new log
   * opens, because the log's first commands would overwrite the time of the last change. All later
   * members begin with a copy of this database.
   */
  private void recordGap(Group group, Database database, StateMachine machine) {
    StoreOpener stores = nodes.stores();
    Optional<GapsCommand.Recovered> command =
        GapsCommand.Recovered.of(
            new StoreView(database::get), group.recoveries(), stores.time().forDating());
    if (command.isPresent()) {
      BatchApplier applier = new BatchApplier(database, machine);
      try {
        applier.write(applier.apply(List.of(command.get())), true);
      } catch (IOException e) {
        throw new KittenException(
            ErrorCode.INTERNAL, "The recovered copy cannot be written. See the server's log.", e);
      }
    }
  }

  private SnapshotDownload snapshotDownload(int group, BlobPeers others) {
    return new SnapshotDownload(group, others, downloadPermit, nodes.stores().scheduler());
  }

  /** Prevents a copy from being opened until its database was replaced. */
  public void quarantine(int group, String why) throws IOException {
    nodes.stores().resync(group).quarantine(why);
  }

  /**
   * Replaces the database of a copy that is not open by that of the leader; its log and this
   * worker's votes are kept. Called by any thread, one at a time for each group.
   *
   * @return whether it succeeded; a failure is logged
   */
  public boolean resync(Group group, BooleanSupplier isCancelled) {
    int id = group.id();
    try {
      LOGGER.info("Replacing this disk's copy in disk set {} by another one", id);
      snapshotDownload(id, nodes.blobPeers().apply(group))
          .resync(nodes.stores().resync(id), isCancelled);
      LOGGER.info("This disk's copy in disk set {} was replaced", id);
      return true;
    } catch (IOException | RuntimeException | Error e) {
      LOGGER.warn(
          "This disk's copy in disk set {} could not be replaced yet: {}", id, e.toString());
      return false;
    }
  }

  /**
   * Makes a closed copy the first copy of a recovered group, and moves its old log to the former
   * copies. If there is a {@link #groupOfRetiredCopy} copy, that one is used instead of the present
   * one. After a crash in between, the log is missing, and this call must be repeated.
   *
   * @param former the group before the recovery
   * @param successor the group after the recovery
   */
  public void recover(Group former, Group successor) throws IOException {
    directories.bringBackRetiredCopy(former.id(), self);
    directories.moveToFormerCopies(former.id(), node.directoryOf(former.uuid()));
    // Begins with a later term than any before, so that an earlier leader is never mistaken for the
    // present one.
    node.beginVoting(successor.uuid(), successor.recoveries() * LogStatus.TERMS_PER_RECOVERY);
    forget(successor.id());
    divergence(successor.id()).remove();
    directories.save(new GroupFile(successor, self, workerStartNumber, false));
  }

  /** Updates the members of a group, including the one that joins. */
  public void updateGroup(Group group) throws IOException {
    node.registerPeers(group.peers());
    group.joining().map(List::of).ifPresent(node::registerPeers);
    directories.saveMembers(group);
  }

  /**
   * Gives up a copy that is closed: the store becomes a former copy, and of the log only this
   * worker's votes are kept.
   */
  public void giveUp(Group group) throws IOException {
    directories.giveUp(group.id());
    node.removeLog(group.uuid());
    forget(group.id());
  }

  /** Deletes former copies that were kept for this long; returns whether there were any. */
  public boolean removeFormerCopies(Duration minAge) throws IOException {
    return directories.removeFormerCopies(minAge);
  }

  private void forget(int group) {
    logs.remove(group);
    lastKnownMembers.remove(group);
    divergences.remove(group);
  }
}
