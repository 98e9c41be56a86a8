package io.kittenfs.raft;

import com.google.common.base.Throwables;
import io.kittenfs.log.LogPosition;
import io.kittenfs.model.cluster.Configuration;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A {@link FakeConsensus} that runs by itself, on the timer of a simulated process. Like Ratis, it
 * asks the others before an election, and a leader that hears no majority steps down.
 */
final class TimedConsensus implements Consensus {
  private static final Duration TICK = Duration.ofMillis(250);

  /** A member that lacks more entries takes a copy of the leader's database. */
  private static final int KEPT_ENTRIES = 40;

  private static final long NO_COPY = -1;
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(1);

  private final FakeLibrary library;
  private final FakeLibrary.Node node;
  private final Group group;
  private final boolean create;
  private final Runnable led;
  private final int self;

  /** When a message last came from each member. */
  private final Map<Integer, Long> heard = new HashMap<>();

  private FakeDisk disk;
  private FakeConsensus raft;
  private Events events;
  private boolean isStepPlanned;
  private boolean isSyncing;
  private long electionDue;

  /** The length of the log and the committed index when the others were last sent them. */
  private List<Integer> sent = List.of();

  /** The position of the database that a copy is to replace. */
  private long outdated = NO_COPY;

  /** The last transfer of the leadership that this member began; null before the first. */
  private Transfer transfer;

  private record Transfer(int successor, long term, long end) {}

  TimedConsensus(
      FakeLibrary library, FakeLibrary.Node node, Group group, boolean create, Runnable led) {
    this.library = library;
    this.node = node;
    this.group = group;
    this.create = create;
    this.led = led;
    this.self = library.numberOf(node.settings.self());
  }

  @Override
  public void start(Events listener) throws IOException {
    boolean exists =
        node.disks().containsKey(group.uuid()) && Files.exists(node.directoryOf(group.uuid()));
    if (!create && !exists) {
      throw new IOException("The log of disk set " + group.id() + " is missing.");
    }
    if (node.open.putIfAbsent(group.uuid(), this) != null) {
      throw new IOException("The log " + group.uuid() + " is already open.");
    }
    Files.createDirectories(node.directoryOf(group.uuid()));
    events = listener;
    disk = node.disks().computeIfAbsent(group.uuid(), none -> new FakeDisk());
    LogPosition position = listener.position();
    if (disk.size() == 0) {
      disk.founders = FakeVoters.of(numbers(group.peers()));
      if (disk.founders.names(self)) {
        // The log of a recovered group begins behind its database.
        disk.accept(
            0,
            Collections.nCopies(
                (int) position.index(), new FakeDisk.Entry(position.term(), null, null)));
      }
    }
    raft = new FakeConsensus(self, disk, this::send, library.random(), false);

    // A database that was copied from the leader may be ahead of this log.
    boolean isInLog =
        position.index() <= disk.size() && disk.termAt((int) position.index()) == position.term();
    raft.start(listener, isInLog ? (int) position.index() : 0);
    postponeElection();
    later(TICK, this::tick);
  }

  private Set<Integer> numbers(List<PeerId> peers) {
    return peers.stream().map(library::numberOf).collect(Collectors.toCollection(TreeSet::new));
  }

  private long now() {
    return node.scheduler.nanoTime();
  }

  private void later(Duration delay, Runnable action) {
    node.scheduler.after(
        delay,
        () -> {
          if (raft.failure() == null) {
            action.run();
          }
        });
  }

  private void send(int from, int to, Consumer<FakeConsensus> delivery) {
    node.send(group.uuid(), library.peerOf(to), other -> other.receive(from, delivery));
  }

  private void receive(int from, Consumer<FakeConsensus> delivery) {
    long term = disk.term;
    delivery.accept(raft);
    heard.put(from, now());
    if (disk.term > term || raft.state().leader().equals(OptionalInt.of(from))) {
      postponeElection();
    }
    stepSoon();
  }

  private void postponeElection() {
    long shortest = node.settings.electionMin().toNanos();
    electionDue =
        now() + library.random().nextLong(shortest, node.settings.electionMax().toNanos());
  }

  private boolean isHeard(int member, Duration within) {
    return member == self
        || (heard.containsKey(member) && now() - heard.get(member) < within.toNanos());
  }

  private void tick() {
    if (!raft.isLeader()) {
      // Not at a tick: members whose ticks coincide would split the votes in every second election.
      long left = electionDue - now();
      if (left < TICK.toNanos()) {
        later(Duration.ofNanos(Math.max(0, left)), this::standIfDue);
      }
    } else if (disk.voters().isMajority(member -> isHeard(member, timeout()))) {
      raft.replicate();
    } else {
      raft.stepDown();
    }
    stepSoon();
    later(TICK.plusNanos(library.random().nextInt(1_000_000)), this::tick);
  }

  private void standIfDue() {
    if (!raft.isLeader() && now() - electionDue >= 0) {
      postponeElection();
      // Like Ratis, it knows no leader from now on.
      raft.stepDown();
      askBeforeElection();
    }
  }

  /** Longer than an election takes, so that two members may believe that they lead. */
  private Duration timeout() {
    return node.settings.electionMax().multipliedBy(2);
  }

  private void askBeforeElection() {
    Set<Integer> willing = new HashSet<>();
    long term = disk.term;
    Consumer<Integer> count =
        member -> {
          if (disk.term == term
              && willing.add(member)
              && disk.voters().isMajority(willing::contains)) {
            elect();
          }
        };
    for (int member : disk.voters().all()) {
      node.send(
          group.uuid(),
          library.peerOf(member),
          other -> {
            if (!other.hasLeader()) {
              other.node.send(
                  group.uuid(),
                  node.settings.self(),
                  asker -> {
                    // The copy may have been closed and opened again meanwhile.
                    if (asker.equals(this)) {
                      count.accept(member);
                    }
                  });
            }
          });
    }
  }

  private void elect() {
    if (!lacksEntries()) {
      raft.elect();
      stepSoon();
    }
  }

  /** Whether its database needs entries from before a recovery, which no log has. */
  private boolean lacksEntries() {
    long position = events.position().index();
    return position < disk.size() && disk.entries.get((int) position).isMissing();
  }

  private boolean hasLeader() {
    return raft.state().leader().stream()
        .anyMatch(leader -> isHeard(leader, node.settings.electionMin()));
  }

  private void stepSoon() {
    if (!isStepPlanned) {
      isStepPlanned = true;
      later(Duration.ofNanos(library.random().nextInt(200_000)), this::step);
    }
  }

  private void step() {
    isStepPlanned = false;
    while (raft.append()) {
      // Each call appends one proposal.
    }
    if (isTransferring() && raft.isCaughtUp(transfer.successor())) {
      long term = disk.term;
      node.send(group.uuid(), library.peerOf(transfer.successor()), other -> other.succeed(term));
    }
    List<Integer> present = List.of(disk.size(), raft.committed());
    if (!present.equals(sent)) {
      sent = present;
      raft.replicate();
    }
    if (disk.flushed < disk.size() && !isSyncing) {
      isSyncing = true;
      later(node.syncDelay.plusNanos(library.random().nextInt(2_000_000)), this::flush);
    }
    while (raft.canApply() && !awaitsCopy()) {
      raft.apply();
    }
    if (raft.failure() != null) {
      if (Throwables.getRootCause(raft.failure()) instanceof IOException) {
        // The disk has failed.
        close();
        return;
      }
      throw new IllegalStateException("an entry was not applied", raft.failure());
    }
    while (raft.tellNews()) {
      if (raft.isLeader()) {
        led.run();
      }
    }
  }

  private void flush() {
    isSyncing = false;
    raft.flush();
    stepSoon();
  }

  /** The log is never shortened; a member that is far behind only acts as if it were. */
  private boolean awaitsCopy() {
    long position = events.position().index();
    if (raft.isLeader() || position > outdated) {
      boolean isBehind = raft.committed() - position > KEPT_ENTRIES || lacksEntries();
      outdated = isBehind && !raft.isLeader() ? position : NO_COPY;
    }
    if (outdated != NO_COPY) {
      events.catchUp();
    }
    return outdated != NO_COPY;
  }

  @Override
  public void propose(byte[] entry, Runnable rejected) {
    if (isTransferring()) {
      rejected.run();
      return;
    }
    raft.propose(entry, rejected);
    stepSoon();
  }

  @Override
  public State state() {
    if (raft == null) {
      return new State(0, OptionalInt.empty(), 0, "The log is not open.", null, false);
    }
    State numbered = raft.state();
    int index = disk.votersIndex();
    FakeVoters voters = disk.voters();
    return new State(
        numbered.term(),
        numbered.leader().stream().map(leader -> library.peerOf(leader).worker()).findFirst(),
        numbered.committed(),
        numbered.failure(),
        new Configuration(
            index, disk.termAt(index), voters.all().stream().map(library::peerOf).toList()),
        numbered.failure() == null && voters.isStable() && index <= raft.applied());
  }

  @Override
  public OptionalLong firstUnsyncedIndex() {
    return raft != null && disk.flushed < disk.size()
        ? OptionalLong.of(disk.flushed + 1L)
        : OptionalLong.empty();
  }

  @Override
  public long logBytes() {
    return 0;
  }

  @Override
  public void transferLeadership(int worker) {
    disk.voters().now().stream()
        .filter(member -> library.peerOf(member).worker() == worker)
        .forEach(this::handOver);
  }

  /** Like Ratis, it takes no entries meanwhile: a successor that lacks one loses the election. */
  private void handOver(int member) {
    if (raft.isLeader() && member != self && !isTransferring()) {
      transfer = new Transfer(member, disk.term, now() + TRANSFER_TIMEOUT.toNanos());
      stepSoon();
    }
  }

  private boolean isTransferring() {
    return transfer != null && transfer.term() == disk.term && now() - transfer.end() < 0;
  }

  /** Stands for election, once, at the request of the leader of this term. */
  private void succeed(long term) {
    if (disk.term == term) {
      elect();
    }
  }

  @Override
  public void changeMembers(List<PeerId> present, List<PeerId> members) {
    Consumer<TimedConsensus> change =
        leader -> {
          if (leader.equals(this) && members.contains(node.settings.self())) {
            raft.changeMembers(
                FakeMaster.peers(numbers(present)), FakeMaster.peers(numbers(members)));
            stepSoon();
          }
        };
    // Like Ratis, it adds only a member that answers.
    members.stream()
        .filter(member -> !present.contains(member))
        .findAny()
        .ifPresentOrElse(
            joiner ->
                node.send(
                    group.uuid(),
                    joiner,
                    other -> other.node.send(group.uuid(), node.settings.self(), change)),
            () -> change.accept(this));
  }

  @Override
  public void raiseTerm(long term) {
    raft.raiseTerm(term);
    stepSoon();
  }

  @Override
  public void close() {
    if (node.open.remove(group.uuid(), this)) {
      raft.close();
    }
  }
}
