package io.kittenfs.worker.groups;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Configuration;
import io.kittenfs.model.Group;
import io.kittenfs.model.Member;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.wire.ClusterView;
import io.kittenfs.wire.GroupOrder;
import io.kittenfs.wire.GroupReport;
import io.kittenfs.wire.HeartbeatReply;
import io.kittenfs.worker.registration.WorkerIdentity;
import io.kittenfs.worker.values.BodyRules;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This worker's copies of replicated groups. The worker votes only after a master has accepted this
 * start, because the master knows a later one if the data directory is from a backup. One queue
 * begins copies and assigns slots to the groups that this worker leads, so that heartbeats go on
 * meanwhile. Safe for use by many threads.
 */
public final class GroupReplicas implements Closeable {
  private static final Duration HAND_OVER_STEP = Duration.ofMillis(10);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

  private static final Logger LOGGER = LoggerFactory.getLogger(GroupReplicas.class);

  private final VoteKeeper keeper;
  private final CopyDirectories directories;
  private final WorkerIdentity identity;
  private final SpaceForCopies space;
  private final VotingNodes nodes;
  private final BodyRules bodies;
  private final Runnable tellMaster;
  private final TaskQueue queue;
  private final ConcurrentNavigableMap<Integer, GroupReplica> replicas =
      new ConcurrentSkipListMap<>();

  /** How this worker takes part; null before it does. */
  private volatile Member.Vote vote;

  private volatile boolean wanted = true;

  /** The workers that are down, according to the master. */
  private volatile Set<Integer> down = Set.of();

  private volatile RaftVotingNode node;

  // Only the queue uses these.
  private LocalCopies copies;
  private CopyOrders orders;
  private CopyUpkeep upkeep;
  private VoteKeeper.Found found;

  /** The last logged reason why this worker takes no part. */
  private String problem;

  private final HandOverPauses handOvers;
  private final ReopeningPauses reopenings;

  /**
   * Creates the copies closed.
   *
   * @param data the worker's directory
   * @param space without enough space, copies are closed
   * @param nodes starts this worker's Raft node
   * @param bodies how the body of a PUT is read
   * @param clock measures how long former copies were kept
   * @param nanoTime clock for the pauses between retries, as {@link System#nanoTime}
   */
  public GroupReplicas(
      Path data,
      SpaceForCopies space,
      VotingNodes nodes,
      BodyRules bodies,
      InstantSource clock,
      LongSupplier nanoTime) {
    this.identity = nodes.identity();
    this.keeper = new VoteKeeper(data, identity, nodes.random());
    this.directories = new CopyDirectories(data, keeper::copy, clock);
    this.space = space;
    this.nodes = nodes;
    this.bodies = bodies;
    this.tellMaster = nodes.tellMaster();
    this.handOvers = new HandOverPauses(nanoTime);
    this.reopenings = new ReopeningPauses(nanoTime);
    this.queue = new TaskQueue(nodes.scheduler(), "group-replicas");
  }

  /** How this worker takes part in replicated groups; empty while it does not. */
  public Optional<Member.Vote> vote() {
    return Optional.ofNullable(vote);
  }

  /** The copies that are here, ordered by group id. */
  public Collection<GroupReplica> all() {
    return replicas.values();
  }

  /** The copy of this group; empty when it is not here. */
  public Optional<GroupReplica> find(int group) {
    return Optional.ofNullable(replicas.get(group));
  }

  /**
   * Size of an open copy's log on the disk, in bytes; 0 for any other. Reads the disk, so it is
   * meant for status requests, not for each heartbeat.
   */
  public long logBytes(int group) {
    return find(group).filter(GroupReplica::isOpen).map(copy -> node.logBytes(group)).orElse(0L);
  }

  /** The committed members of a group whose copy here is open; empty while they are unknown. */
  public Optional<Configuration> agreed(int group) {
    return find(group).filter(GroupReplica::isOpen).flatMap(copy -> node.agreed(group));
  }

  /**
   * The reports about the copies for the master.
   *
   * @param sendingTo returns the groups to which slots of a group are moving or may soon move
   */
  public List<GroupReport> reports(IntFunction<Set<Integer>> sendingTo) {
    ClusterView view = identity.view();
    return replicas.values().stream().map(replica -> report(replica, view, sendingTo)).toList();
  }

  private GroupReport report(
      GroupReplica replica, ClusterView view, IntFunction<Set<Integer>> sendingTo) {
    int group = replica.group().id();
    // Both are read before the store: files that were missing when the members agreed may have
    // arrived since, but not the reverse, and the store has the moves that finished in between.
    Configuration agreed = agreed(group).orElse(null);
    Set<Integer> receivers = sendingTo.apply(group);
    return replica.report(view, agreed, receivers);
  }

  /** Applies a reply of the master. */
  public void replied(HeartbeatReply reply) {
    down = reply.down().keySet();
    boolean takesPart = identity.view().copies() > 1 || identity.vote().isPresent();
    if (takesPart && vote == null) {
      queue.execute(this::start);
    }
    Set<Integer> losing =
        reply.groups().stream()
            .filter(order -> !order.revoked().isEmpty())
            .map(order -> order.group().id())
            .collect(Collectors.toSet());
    for (Group group : identity.view().groups()) {
      find(group.id()).ifPresent(copy -> copy.answered(group, losing.contains(group.id())));
    }
    if (reply.view() != null) {
      // All groups, also unchanged ones: a copy may have been closed when its group changed.
      queue.execute(() -> identity.view().groups().forEach(this::know));
    }
    if (!reply.groups().isEmpty() || replicas.values().stream().anyMatch(GroupReplica::isLeaving)) {
      queue.execute(() -> follow(reply.groups()));
    }
  }

  /** Updates the members of a group, if a copy of it is here. */
  private void know(Group group) {
    Optional<GroupReplica> replica = find(group.id());
    if (replica.isEmpty()) {
      return;
    }
    if (!replica.get().isOf(group)) {
      replica.get().leave();
      return;
    }
    if (group.isDissolved()) {
      return;
    }
    replica.get().know(group);
    try {
      copies.know(group);
    } catch (IOException e) {
      LOGGER.warn("The members of group {} could not be saved: {}", group.id(), e.toString());
    }
  }

  private void follow(List<GroupOrder> ordered) {
    if (orders != null) {
      orders.follow(ordered);
    }
  }

  private void start() {
    if (vote != null) {
      return;
    }
    try {
      if (node == null) {
        found = keeper.look();
        node = nodes.start(found.peer(), keeper.logs(found.peer()), found.port());
      }
      Member.Vote begun = keeper.begin(found, node.port());
      copies = new LocalCopies(directories, node, begun.peer(), begun.incarnation());
      orders = new CopyOrders(identity, copies, replicas, this::open, space, handOvers, tellMaster);
      upkeep =
          new CopyUpkeep(
              replicas.values(),
              copies,
              space,
              reopenings,
              () -> wanted,
              this::handOver,
              tellMaster);
      upkeep.look();
      for (VoteKeeper.Copy copy : found.copies()) {
        resume(copy.file().group());
      }
      for (VoteKeeper.Copy copy : found.retired()) {
        LOGGER.warn(
            "The copy of group {} waits until the group adds this worker as a new member",
            copy.file().group().id());
      }
      vote = begun;
      queue.every(nodes.times().look(), upkeep::look);
      queue.execute(upkeep::removeFormer);
      queue.every(Duration.ofHours(1), upkeep::removeFormer);
      tellMaster.run();
    } catch (IOException e) {
      // Each reply of the master makes it try again.
      if (!e.toString().equals(problem)) {
        problem = e.toString();
        LOGGER.error(
            "This worker cannot take part in replicated groups yet, and tries again: {}", problem);
      }
    }
  }

  private void resume(Group group) {
    if (find(group.id()).isEmpty()) {
      replicas.put(group.id(), open(group));
    }
  }

  private GroupReplica open(Group group) {
    GroupReplica replica =
        new GroupReplica(
            group, () -> copies.open(group.id()), bodies, this::lackOfSpace, nodes.scheduler());
    if (orders.isReplaced(group)) {
      replica.leave();
    }
    upkeep.open(replica);
    return replica;
  }

  private Optional<String> lackOfSpace() {
    return wanted ? space.problem() : Optional.empty();
  }

  /**
   * Puts a copy into quarantine, because the leader found that it differs from a majority or is
   * damaged. The copy closes soon, and opens again with the database of the leader; its log and
   * this worker's votes are kept.
   *
   * @param checkpoint the checkpoint at which the copies were compared
   * @throws KittenException CONFLICT when this copy has neither that checkpoint nor known damage,
   *     as after a restart, or when it leads; NOT_FOUND when there is no copy
   */
  public void quarantine(int group, long checkpoint) {
    GroupReplica replica =
        find(group)
            .orElseThrow(
                () ->
                    new KittenException(
                        ErrorCode.NOT_FOUND, "This worker has no copy of group " + group + "."));
    String why = CopyUpkeep.whyQuarantined(replica, checkpoint);
    queue.execute(() -> upkeep.quarantine(replica, checkpoint, why));
  }

  /** Hands a group that this worker leads to another member, if that one is not far behind. */
  void handOver(int group, int worker) {
    node.transferLeadership(group, worker);
  }

  /** Opens the copies again, soon. */
  public void open() {
    wanted = true;
    queue.execute(() -> replicas.values().forEach(replica -> upkeep.open(replica)));
  }

  /** Takes part before a master has accepted this start, because an operator allowed it. */
  public void startWithoutMaster() {
    if (identity.vote().isPresent()) {
      queue.execute(this::start);
    }
  }

  /**
   * Hands the groups that this worker leads to other members, so that they need not wait until it
   * is silent.
   */
  public void handOver() {
    // Groups without a successor are not waited for.
    List<GroupReplica> led = new ArrayList<>();
    for (GroupReplica replica : replicas.values()) {
      Optional<Integer> successor = successors(replica.group()).findFirst();
      if (replica.leads() && successor.isPresent()) {
        node.transferLeadership(replica.group().id(), successor.get());
        led.add(replica);
      }
    }
    Scheduler scheduler = nodes.scheduler();
    long end = scheduler.nanoTime() + nodes.times().handOver().toNanos();
    while (led.stream().anyMatch(GroupReplica::leads) && scheduler.nanoTime() - end < 0) {
      scheduler.sleepUninterruptibly(HAND_OVER_STEP);
    }
  }

  private Stream<Integer> successors(Group group) {
    return group.members().stream()
        .filter(member -> !member.equals(identity.index().orElse(null)))
        .filter(member -> !down.contains(member));
  }

  /**
   * Hands leadership over, waits for requests that use the copies, and closes them. They can be
   * opened again.
   */
  public void closeCopies() {
    wanted = false;
    handOver();
    // In parallel, because each log takes up to a second to close.
    replicas.values().stream()
        .map(GroupReplica::closeSoon)
        .toList()
        .forEach(nodes.scheduler()::join);
  }

  /** Closes the copies and the Raft node. Idempotent. */
  @Override
  public void close() throws IOException {
    wanted = false;
    queue.close(CLOSE_TIMEOUT);
    closeCopies();
    if (node != null) {
      node.close();
    }
  }
}
