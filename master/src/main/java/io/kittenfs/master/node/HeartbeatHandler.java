package io.kittenfs.master.node;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.master.membership.Clocks;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.MemberDirectory;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.master.membership.ProbeResult;
import io.kittenfs.master.membership.Registrar;
import io.kittenfs.master.rebalance.GroupOrders;
import io.kittenfs.master.rebalance.MemberPlan;
import io.kittenfs.master.rebalance.Orders;
import io.kittenfs.master.rebalance.StalledGroups;
import io.kittenfs.master.registry.RegisterOutcome;
import io.kittenfs.master.registry.RegistrationRefusedException;
import io.kittenfs.master.registry.Registry;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.standby.Election;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.GroupOrder;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.wire.cluster.StartHistory;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Answers heartbeats from an open store. Safe for use by many threads. */
final class HeartbeatHandler {
  private final Registry registry;
  private final MemberDirectory directory;
  private final Registrar registrar;
  private final Orders orders;
  private final MemberPlan members;
  private final Duration keepDeleted;
  private final LongSupplier nanoTime;
  private final StalledGroups stalled;
  private final Election election;
  private volatile ViewChanges views = new ViewChanges();

  /**
   * @param keepDeleted how long stores keep deleted and replaced values
   * @param clock measures how long groups make no progress
   * @param nanoTime a monotonic clock, in nanoseconds, with which workers compare theirs
   */
  record Settings(Duration keepDeleted, InstantSource clock, LongSupplier nanoTime) {}

  /**
   * @param members decides which members of replicated groups are replaced
   */
  HeartbeatHandler(
      Registry registry,
      MemberDirectory directory,
      Registrar registrar,
      Orders orders,
      MemberPlan members,
      Election election,
      Settings settings) {
    this.election = election;
    this.registry = registry;
    this.directory = directory;
    this.registrar = registrar;
    this.orders = orders;
    this.members = members;
    this.keepDeleted = settings.keepDeleted();
    this.nanoTime = settings.nanoTime();
    this.stalled = new StalledGroups(settings.clock());
  }

  /**
   * Registers a worker, or records that it is alive.
   *
   * @param probed the result of the probe that an earlier answer to this heartbeat asked for; empty
   *     at first
   * @throws RegistrationRefusedException when it may not register; nothing has changed
   */
  HeartbeatOutcome answer(Heartbeat heartbeat, Optional<ProbeResult> probed) {
    requireSupportedRelease(heartbeat);
    // The session is read first. If the master is cleared while this heartbeat is handled, the
    // reply then carries the old session, so the worker will send its full state again.
    String session = directory.session();
    boolean sameSession = heartbeat.heard() != null && heartbeat.heard().session().equals(session);
    if (heartbeat.view() == null && !sameSession) {
      return replyWithoutIndex(null, session);
    }
    requireCheckableStart(heartbeat);
    RegistrySnapshot before = registry.snapshot();
    Heartbeat whole = withViewFilledIn(heartbeat).withGroups(before::isAboutCurrentGroup);
    RegisterOutcome outcome = registrar.register(whole, probed);
    if (outcome instanceof RegisterOutcome.Probe process) {
      return new HeartbeatOutcome.Probe(process);
    }
    if (outcome instanceof RegisterOutcome.Registered registered) {
      return new HeartbeatOutcome.Reply(reply(registered.index(), whole, session, sameSession));
    }
    return replyWithoutIndex(registry.snapshot().view(), session);
  }

  private static void requireSupportedRelease(Heartbeat heartbeat) {
    if (!Releases.isSupported(heartbeat.format())) {
      throw Releases.tooOldError("The disk at " + heartbeat.url());
    }
  }

  private void requireCheckableStart(Heartbeat heartbeat) {
    boolean waitsToVote =
        heartbeat.starts() != null
            && heartbeat.vote() == null
            && !registry.snapshot().groups().isEmpty();
    if (waitsToVote && !election.canDetectRestoreOf(heartbeat.url())) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "No other machine of the store answers. " + StartHistory.COPIES_CLOSED_MESSAGE);
    }
  }

  /**
   * Forgets the earlier cluster views from which changes for the workers are computed, because the
   * registry may have been replaced.
   */
  void forgetSentViews() {
    views = new ViewChanges();
  }

  private HeartbeatOutcome replyWithoutIndex(ClusterView view, String session) {
    return new HeartbeatOutcome.Reply(
        new HeartbeatReply(
            null,
            view,
            null,
            session,
            null,
            null,
            null,
            null,
            null,
            clock(new Clocks(Map.of(), null)),
            null,
            null,
            List.of(),
            false,
            Releases.reportedFormat()));
  }

  private HeartbeatReply.Clock clock(Clocks clocks) {
    return new HeartbeatReply.Clock(
        TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong()), clocks.median(), clocks.isAgreed());
  }

  private HeartbeatReply reply(
      int workerIndex, Heartbeat fullHeartbeat, String session, boolean sameSession) {
    boolean isActing = election.isActing();
    Orders.GivenOrders given =
        isActing
            ? orders.giveOrders(workerIndex, fullHeartbeat)
            : new Orders.GivenOrders(registry.snapshot(), Optional.empty(), List.of());
    RegistrySnapshot now = given.snapshot();
    List<SlotRange> claims =
        fullHeartbeat.slots() == null ? List.of() : fullHeartbeat.slots().owned();
    Clocks clocks = directory.recentClocks();
    ViewChanges.ViewUpdate news =
        views.changesFor(
            sameSession ? Optional.of(fullHeartbeat.heard()) : Optional.empty(), now.view());
    return new HeartbeatReply(
        workerIndex,
        news.view(),
        news.since(),
        session,
        given.group().map(led -> assignments(now, led.id(), claims)).orElse(List.of()),
        given.group().map(led -> now.slots().revokedClaims(led.id(), claims)).orElse(List.of()),
        given.orders(),
        directory.lastHeartbeatOfDownWorkers(),
        isActing ? groupOrders(now, workerIndex, fullHeartbeat, clocks) : List.of(),
        clock(clocks),
        keepDeleted.toMillis(),
        now.view().format(),
        groupsWithoutDiskSpace(now, fullHeartbeat),
        !isActing,
        Releases.reportedFormat());
  }

  private List<Integer> groupsWithoutDiskSpace(RegistrySnapshot snapshot, Heartbeat heartbeat) {
    return heartbeat.groups().stream()
        .flatMap(report -> snapshot.view().group(report.group()).stream())
        .filter(group -> MemberFacts.noMajorityHasRoom(group, directory::member))
        .map(Group::id)
        .toList();
  }

  /**
   * Returns the orders for a worker's replicated groups. Orders to hold an election come last,
   * because the leader steps down when it carries them out.
   */
  private List<GroupOrder> groupOrders(
      RegistrySnapshot snapshot, int index, Heartbeat heartbeat, Clocks clocks) {
    List<GroupOrder> usual =
        new GroupOrders(
                snapshot,
                index,
                heartbeat,
                this::reportOfCopy,
                clocks,
                group -> members.remainingMembersAreCaughtUp(directory.facts(), group),
                this::renewedOutdatedClaims,
                worker -> directory.member(worker).filter(MemberFacts::wasRecentlyFull).isPresent())
            .all();
    Stream<GroupOrder> elections =
        heartbeat.groups().stream()
            .filter(GroupReport::leads)
            .flatMap(report -> snapshot.view().group(report.group()).stream())
            .filter(group -> group.isReplicated() && group.isLedBy(index))
            .flatMap(group ->
                stalled
                    .electionOrderIfDue(group, member -> reportOfCopy(member, group.id()))
                    .stream());
    return Stream.concat(usual.stream(), elections).toList();
  }

  private Optional<GroupReport> reportOfCopy(int worker, int group) {
    return directory.member(worker).flatMap(known -> known.reportIfUp(group));
  }

  /**
   * The slots that a solo group should take. They include those of which it has older data, which
   * happens when its worker was restored from a backup.
   */
  private List<SlotRange> assignments(
      RegistrySnapshot snapshot, int group, List<SlotRange> claims) {
    return Stream.concat(
            snapshot.slots().assignmentsOf(group).stream(),
            renewedOutdatedClaims(group, claims).stream())
        .toList();
  }

  /**
   * Returns the claims of a group whose epoch is older than the registry's, each with a new epoch;
   * see {@link ClusterFacts#renewedOutdatedClaims}. The cluster's facts are collected only in the
   * rare case that there is such a claim.
   */
  private List<SlotRange> renewedOutdatedClaims(int group, List<SlotRange> claims) {
    return registry.snapshot().slots().renewedOutdatedClaims(group, claims).isEmpty()
        ? List.of()
        : directory.factsUnderChangeLock().renewedOutdatedClaims(group, claims);
  }

  /** The heartbeat, with an empty view of this cluster if it has none. */
  private Heartbeat withViewFilledIn(Heartbeat heartbeat) {
    if (heartbeat.view() != null) {
      return heartbeat;
    }
    return heartbeat.withView(
        new ClusterView(registry.snapshot().view().cluster(), 0, 0, List.of()));
  }
}
