package io.kittenfs.worker.groups;

import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.StateMachine;
import io.kittenfs.model.Configuration;
import io.kittenfs.model.Group;
import io.kittenfs.model.PeerId;
import io.kittenfs.raft.Consensus;
import io.kittenfs.raft.ConsensusNode;
import io.kittenfs.raft.CopySource;
import io.kittenfs.raft.LogRuntime;
import io.kittenfs.raft.RaftLog;
import io.kittenfs.store.BlobPeers;
import io.kittenfs.store.Store;
import io.kittenfs.store.command.StoreCodec;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * This worker's Raft node, which votes in all its groups through one port, and opens their copies.
 * Safe for use by many threads.
 */
final class RaftVotingNode implements Closeable {

  /** More than the number of elections of a group between two recoveries. */
  private static final long TERMS = 1_000_000_000;

  private final ConsensusNode node;
  private final CopyOpener stores;
  private final Function<Group, BlobPeers> peers;
  private final Runnable tellMaster;
  private final LogRuntime runtime;
  private final Semaphore copying = new Semaphore(1);
  private final Map<Integer, Consensus> opened = new ConcurrentHashMap<>();

  /** The members according to logs that were open before, in case they do not open again. */
  private final Map<Integer, Configuration> lastWords = new ConcurrentHashMap<>();

  /**
   * @param node closed with this
   * @param stores opens the stores of copies
   * @param peers returns the other copies of a group
   * @param tellMaster called when this worker begins to lead a group
   * @param runtime of the logs
   */
  RaftVotingNode(
      ConsensusNode node,
      CopyOpener stores,
      Function<Group, BlobPeers> peers,
      Runnable tellMaster,
      LogRuntime runtime) {
    this.node = node;
    this.stores = stores;
    this.peers = peers;
    this.tellMaster = tellMaster;
    this.runtime = runtime;
  }

  /** The port on which the other members reach it. */
  int port() {
    return node.port();
  }

  /**
   * Opens this worker's copy of a group, and takes part in it until the store is closed.
   *
   * @param directory of the copy
   * @param create whether the group is new, and its log may be missing
   * @throws IOException when the files of the copy cannot be used
   */
  Store open(Group group, Path directory, boolean create) throws IOException {
    BlobPeers others = peers.apply(group);
    CopyOfLeader copies = new CopyOfLeader(group.id(), others, copying, runtime.scheduler());
    Store store =
        stores.copy(
            directory,
            (database, machine) -> log(group, create, database, machine, copies),
            others);
    copies.begin(store);
    return store;
  }

  /**
   * Replaces the database of a copy that is not open by that of the leader; its log and this
   * worker's votes are kept. Blocks for as long as the transfer takes.
   *
   * @param isCancelled asked every few seconds at least
   * @throws IOException when the transfer fails
   */
  void renew(Group group, Path directory, BooleanSupplier isCancelled) throws IOException {
    new CopyOfLeader(group.id(), peers.apply(group), copying, runtime.scheduler())
        .renew(stores.renewal(directory), isCancelled);
  }

  /** Prevents a copy from being opened until its database was replaced. */
  void quarantine(Path directory, String why) throws IOException {
    stores.renewal(directory).quarantine(why);
  }

  /** The directory with the log of a group and this worker's votes in it. */
  Path directoryOf(Group group) {
    return node.directoryOf(group.uuid());
  }

  /**
   * Prepares this worker to vote in a recovered group whose copy was not open since. Its terms are
   * later than any before the recovery, so that an earlier leader is never taken for the present
   * one.
   */
  void beginAnew(Group recovered) throws IOException {
    node.beginVoting(recovered.uuid(), recovered.recoveries() * TERMS);
    opened.remove(recovered.id());
    lastWords.remove(recovered.id());
  }

  private CommandLog log(
      Group group, boolean create, Database database, StateMachine machine, CopySource copies) {
    configuration(group.id()).ifPresent(known -> lastWords.put(group.id(), known));
    Consensus consensus = node.group(group, create, tellMaster);
    opened.put(group.id(), consensus);
    return RaftLog.open(
        group.id(), database, machine, new StoreCodec(), consensus, copies, runtime);
  }

  /**
   * Hands leadership of a group to another member, if this worker leads it and that one is not far
   * behind. Returns at once; writes wait until that has succeeded or failed.
   *
   * @param worker the index of the member
   */
  void transferLeadership(int group, int worker) {
    Consensus consensus = opened.get(group);
    if (consensus != null) {
      consensus.transferLeadership(worker);
    }
  }

  /** The members of a group; empty while they are not committed or not known. */
  Optional<Configuration> agreed(int group) {
    return state(group).flatMap(Consensus.State::agreed);
  }

  /**
   * The members of a group, committed or not, according to the log here, or to its state when it
   * was closed; empty when it was never open.
   */
  Optional<Configuration> configuration(int group) {
    return state(group)
        .flatMap(state -> Optional.ofNullable(state.configuration()))
        .or(() -> Optional.ofNullable(lastWords.get(group)));
  }

  private Optional<Consensus.State> state(int group) {
    return Optional.ofNullable(opened.get(group)).map(Consensus::state);
  }

  /**
   * Changes the members of a group as wanted, if this worker leads it and its present members are
   * the expected ones. Returns at once.
   */
  void changeMembers(Group group) {
    Consensus consensus = opened.get(group.id());
    if (consensus != null
        && agreed(group.id()).filter(now -> now.isOf(group.peers())).isPresent()) {
      consensus.changeMembers(group.peers(), group.wanted());
    }
  }

  /** Raises the term of a group to this one or a later one, if this worker leads it. */
  void raiseTerm(int group, long term) {
    Consensus consensus = opened.get(group);
    if (consensus != null) {
      consensus.raiseTerm(term);
    }
  }

  /** Makes peers known to the Raft node before logs name them. */
  void introduce(Collection<PeerId> others) {
    node.introduce(others);
  }

  /**
   * Deletes the log of a group whose copy is not open; this worker's votes are kept.
   *
   * @throws IOException when the disk fails
   */
  void forget(Group group) throws IOException {
    node.forget(group.uuid());
    opened.remove(group.id());
    lastWords.remove(group.id());
  }

  /** Size of a group's log on the disk, in bytes; 0 when it is not here. Reads the disk. */
  long logBytes(int group) {
    Consensus consensus = opened.get(group);
    return consensus == null ? 0 : consensus.logBytes();
  }

  @Override
  public void close() throws IOException {
    node.close();
  }
}
