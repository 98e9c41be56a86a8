package io.kittenfs.master.health;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableSet;
import io.kittenfs.access.Account;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.error.Remedies;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.master.rebalance.MissingReplicas;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.model.history.ClockSkew;
import io.kittenfs.tls.CertificateDates;
import io.kittenfs.transport.NodeUnreachableException;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.DiskFault;
import io.kittenfs.wire.cluster.DiskReport;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the problems of workers and groups, with their remedies. */
public final class ClusterProblems {
  private static final Duration MAX_CAUTIOUS_CLOCK_LAG = Duration.ofDays(1);
  private static final long MEBIBYTE = 1 << 20;
  private static final String MASTER_ADDRESS_REMEDY =
      "If the master has a new address, restart the workers with that in --join or --master."
          + " Otherwise a firewall may keep them from its port; their logs name the cause.";

  private static final String MASTER_DISK_REMEDY =
      "Solve the problem of the disk with the catalog first.";
  private static final String SOLVE_DISKS_REMEDY = "Solve the problems of the disks first.";
  private static final String START_DISKS_REMEDY = "Start the servers of the disks that are down.";
  private static final String RESTART_DISKS_REMEDY = "Restart the servers whose disks failed.";
  private static final String MAKE_ROOM_REMEDY = "Make room on the disks that are full.";

  /** The remedies for unreachable objects that only refer to the problem of a disk. */
  private static final ImmutableSet<String> REMEDIES_OF_OTHER_PROBLEMS =
      ImmutableSet.of(
          SOLVE_DISKS_REMEDY, START_DISKS_REMEDY, RESTART_DISKS_REMEDY, MAKE_ROOM_REMEDY);

  /** The types of problems that a master learns of only from the heartbeats of a worker. */
  private static final ImmutableSet<ProblemType> TYPES_KNOWN_FROM_HEARTBEATS =
      ImmutableSet.<ProblemType>builder()
          .addAll(Stream.of(DiskFault.Cause.values()).map(DiskProblems::typeOf).toList())
          .add(
              ProblemType.DISK_SLOW,
              ProblemType.DISK_NEARLY_FULL,
              ProblemType.SLOTS_LOST,
              ProblemType.VALUES_DAMAGED,
              ProblemType.COPIES_STOPPED,
              ProblemType.COPY_DIVERGED,
              ProblemType.CLOCK_APART,
              ProblemType.CLOCK_WENT_AHEAD,
              ProblemType.CLOCK_WENT_BACK,
              ProblemType.CLOCK_JUMPED,
              ProblemType.TIME_UNCONFIRMED,
              ProblemType.CERTIFICATE_ENDS,
              ProblemType.VERSIONS_DIFFER)
          .build();

  private final ClusterFacts facts;
  private final ConnectionFaults connections;
  private final BrokenLinks links;
  private final DiskProblems faults;
  private final ProblemList.Builder found;
  private final ProblemList previousProblems;

  /**
   * Whether workers that appear to be down may in fact be running. This is the case while the
   * master's disk is full or has failed: the master then refuses each heartbeat that brings a
   * change, because it cannot save the change.
   */
  private final boolean workersMayOnlySeemDown;

  private ClusterProblems(
      ProblemList.Builder found,
      ProblemList previousProblems,
      ClusterFacts facts,
      ConnectionFaults connections,
      boolean hasBadDisk) {
    this.found = found;
    this.previousProblems = previousProblems;
    this.workersMayOnlySeemDown =
        hasBadDisk && !facts.members().keySet().stream().allMatch(facts::isUp);
    this.facts = facts;
    this.connections = connections;
    this.links = new BrokenLinks(facts);
    this.faults = new DiskProblems(facts);
  }

  /**
   * Adds all current problems to a list, the worst first.
   *
   * @param earlierProblems the previous list
   * @param hasBadDisk whether the master's own disk is full or has failed
   */
  public static void addTo(
      ProblemList.Builder list,
      ProblemList earlierProblems,
      ClusterFacts facts,
      ConnectionFaults connections,
      boolean hasBadDisk) {
    ClusterProblems problems =
        new ClusterProblems(list, earlierProblems, facts, connections, hasBadDisk);
    connections
        .foreignNodeAddress()
        .ifPresent(address ->
            problems.add(
                ProblemType.OTHER_CLUSTER,
                "A node of another cluster, at " + address + ", takes this master for its own.",
                "If this machine replaces one of that cluster, it has founded a new one by mistake:"
                    + " save what was stored since with `kittenfs backup`,"
                    + " stop it, move its data away except the secret, and start it again."
                    + " Otherwise correct the --join or --master of that node."));
    Readiness.problem(facts)
        .or(problems.links::whyKeysAreUnreachable)
        .or(() -> Readiness.stalledWrites(facts))
        .ifPresent(problems::addNotReadyProblem);
    problems.faults.all().forEach(list::add);
    facts.statuses().forEach(problems::checkWorker);
    MissingReplicas.of(facts).ifPresent(problems::addMissingCopies);
    facts.snapshot().view().groups().forEach(problems::checkCopiesAgree);
    ClockProblems.of(facts).ifPresent(list::add);
    problems.checkZones();
    problems.compareVersions();
  }

  /** Returns the text, such as "worker 3", that identifies a worker as the subject of a problem. */
  static String subject(int worker) {
    return "disk " + worker;
  }

  private void add(ProblemType type, String text, String remedy) {
    found.add(new FoundProblem(type, FoundProblem.NO_SUBJECT, text, remedy));
  }

  private void add(int worker, ProblemType type, String text, String remedy) {
    found.add(new FoundProblem(type, subject(worker), text, remedy));
  }

  private void addSecondary(ProblemType type, String subject, String text, String remedy) {
    found.add(new FoundProblem(type, subject, text, remedy).withSecondary(true));
  }

  /**
   * Adds a problem that a worker's disk may have caused, and names the worker's directory in the
   * text.
   */
  private void addWithDirectory(int worker, ProblemType type, String text, String remedy) {
    add(
        worker,
        type,
        text + facts.member(worker).map(DiskProblems::directorySentence).orElse(""),
        remedy);
  }

  private void addNotReadyProblem(String why) {
    if (workersMayOnlySeemDown) {
      addSecondary(
          ProblemType.NOT_READY,
          FoundProblem.NO_SUBJECT,
          "The server cannot tell whether all objects can be reached.",
          MASTER_DISK_REMEDY);
    } else {
      String remedy = remedyForNotReady();
      found.add(
          new FoundProblem(ProblemType.NOT_READY, FoundProblem.NO_SUBJECT, why, remedy)
              .withSecondary(REMEDIES_OF_OTHER_PROBLEMS.contains(remedy)));
    }
  }

  private void addMissingCopies(String text) {
    if (workersMayOnlySeemDown) {
      addSecondary(
          ProblemType.COPIES_MISSING,
          FoundProblem.NO_SUBJECT,
          "The server cannot tell whether all copies are there.",
          MASTER_DISK_REMEDY);
      return;
    }
    boolean isAnyDown = facts.members().values().stream().anyMatch(ClusterProblems::isDown);
    boolean isPlanned =
        !isAnyDown
            && !MissingReplicas.isAnyIncomplete(facts)
            && facts.snapshot().rebalance().isRunning()
            && facts.presentWorkerCount() >= facts.snapshot().view().copies()
            && facts.replicatedGroups().stream()
                .allMatch(group -> group.members().size() >= group.copies());
    found.add(
        new FoundProblem(
            ProblemType.COPIES_MISSING,
            FoundProblem.NO_SUBJECT,
            text,
            isAnyDown
                ? "A lost disk is replaced after the time in --replace-after, or at once if you drain it."
                : "`kittenfs status --watch` shows the progress.",
            isPlanned,
            isAnyDown,
            Optional.empty()));
  }

  private String remedyForNotReady() {
    if (facts.members().isEmpty()) {
      return "Add a disk: run kittenfs serve, or kittenfs worker with --master.";
    }
    if (!faults.isEmpty()
        || facts.members().keySet().stream().anyMatch(worker -> facts.lostSlotCount(worker) > 0)) {
      return SOLVE_DISKS_REMEDY;
    }
    if (facts.members().values().stream().anyMatch(this::runsWithoutReporting)) {
      return "Disks run, and may serve these objects, but do not report to this server. "
          + MASTER_ADDRESS_REMEDY;
    }
    List<Group> broken =
        facts.groups().stream()
            .filter(group -> group.isReplicated() && !facts.hasMajority(group))
            .toList();
    if (!broken.isEmpty()) {
      return "A disk set works while most of its disks run. Start the server of "
          + namesOfDownWorkers(
              worker -> broken.stream().anyMatch(it -> it.involves(worker.index())), " or ")
          + " again."
          + recoveryAdvice(broken);
    }
    if (facts.members().values().stream().anyMatch(ClusterProblems::isDown)) {
      return START_DISKS_REMEDY;
    }
    Optional<String> urlWithoutVote =
        facts.members().values().stream()
            .filter(worker -> facts.snapshot().view().copies() > 1 && worker.peerId().isEmpty())
            .map(worker -> worker.member().url())
            .findFirst();
    if (urlWithoutVote.isPresent()) {
      return urlWithoutVote.get().startsWith("http:")
          ? "Wait a few seconds. If it lasts: without TLS, disks on several machines keep"
              + " copies only with KITTEN_INSECURE=true, and a firewall for their ports for"
              + " copies. Their logs name other causes."
          : "Wait a few seconds. If it lasts: with --tls-cert, disks on several machines keep"
              + " copies only with --tls-ca. Their logs name other causes.";
    }
    List<DiskReport> disks =
        facts.members().values().stream()
            .flatMap(worker -> Optional.ofNullable(worker.disk()).stream())
            .toList();
    if (disks.stream().anyMatch(DiskReport::failed)) {
      return RESTART_DISKS_REMEDY;
    }
    return disks.stream().anyMatch(DiskReport::full)
        ? MAKE_ROOM_REMEDY
        : "Wait a few seconds, while a disk restarts or another one takes over. If it"
            + " lasts, solve the other problems first.";
  }

  /**
   * Returns advice with the recover command for the first of these groups that still has a member
   * that is not down; an empty string if no group has one.
   */
  private String recoveryAdvice(List<Group> brokenGroups) {
    return brokenGroups.stream()
        .flatMap(group ->
            group.members().stream()
                .filter(worker -> !facts.isDown(worker))
                .map(worker -> "`kittenfs cluster recover " + group.id() + " " + worker + "`"))
        .findFirst()
        .map(target ->
            " If they are lost, "
                + target
                + " shows what is left, and continues with it if you add --accept-loss. Repeat"
                + " that for each disk set.")
        .orElse("");
  }

  private String remedyOfLoss(int worker) {
    return "add a new disk, and %s with `kittenfs cluster rm %d --discard`."
        .formatted(
            facts.groupsWith(worker).isEmpty() ? "give up its objects" : "replace it", worker);
  }

  private boolean runsWithoutReporting(MemberFacts worker) {
    return isDown(worker)
        && ((worker.hasNeverReported() && connections.runsWithoutHeartbeats(worker.index()))
            || links.isAnswering(worker.index()));
  }

  private static boolean isDown(MemberFacts worker) {
    return worker.state() == MemberState.DOWN;
  }

  /** The workers that are down and meet a condition, such as "worker 1 or 2". */
  private String namesOfDownWorkers(Predicate<MemberFacts> condition, String separator) {
    return "disk "
        + Joiner.on(separator)
            .join(
                facts.members().values().stream()
                    .filter(ClusterProblems::isDown)
                    .filter(condition)
                    .map(MemberFacts::index)
                    .toList());
  }

  private void checkWorker(WorkerStatus worker) {
    int index = worker.index();
    MemberFacts known = facts.members().get(index);
    if (known.isPending()) {
      found.markUnchecked(ProblemType.WORKER_DOWN, subject(index));
    }
    if (known.isPending() || isDown(known) || (faults.hasFaultFor(index) && !facts.isUp(index))) {
      TYPES_KNOWN_FROM_HEARTBEATS.forEach(type -> found.markUnchecked(type, subject(index)));
    }
    if (faults.hasFaultFor(index) && known.state() != MemberState.UP) {
      if (isDown(known)) {
        DiskFault fault = faults.faultOf(index).orElseThrow();
        addSecondary(
            ProblemType.WORKER_DOWN,
            subject(index),
            (fault.cause() == DiskFault.Cause.REPLACED
                    ? "Disk %d is down, because a new disk has replaced it at %s."
                    : "Disk %d is down, because %s cannot be used.")
                .formatted(index, fault.directory()),
            "The other message about %s names the next step.".formatted(fault.directory()));
      }
      return;
    }
    if (facts.snapshot().isReplaced(index) && !facts.groupsWith(index).isEmpty()) {
      add(
          index,
          ProblemType.WORKER_DOWN,
          "A new disk has taken the place of disk %d at %s.".formatted(index, worker.url()),
          facts.groupsWith(index).stream().allMatch(facts::hasMajority)
              ? "It gets the copies by itself; with --auto-rebalance=false, run `kittenfs cluster drain %d`."
                  .formatted(index)
              : "It gets the copies only after their disk sets have a majority again, or were recovered.");
    } else if (workersMayOnlySeemDown && isDown(known)) {
      addSecondary(
          ProblemType.WORKER_DOWN,
          subject(index),
          "Disk %d at %s is down, or the server cannot save what it reports."
              .formatted(index, worker.url()),
          MASTER_DISK_REMEDY);
    } else if (runsWithoutReporting(known)) {
      add(
          index,
          ProblemType.WORKER_DOWN,
          "Disk %d at %s runs, but sends no reports to this server.".formatted(index, worker.url()),
          MASTER_ADDRESS_REMEDY);
    } else if (isDown(known)) {
      addWithDirectory(
          index,
          ProblemType.WORKER_DOWN,
          "Disk %d at %s is down%s."
              .formatted(
                  index,
                  worker.url(),
                  worker.lastSeen() == null
                      ? ""
                      : " since " + truncateToSeconds(worker.lastSeen())),
          "Start its server again. "
              + (facts.groupsWith(index).isEmpty()
                  ? ""
                  : "If its directory was put back from a snapshot or a backup, start the server on an empty directory instead. ")
              + "If the server runs, check that it has this server's address. If the disk is lost, "
              + remedyOfLoss(index));
    } else {
      checkRunningWorker(worker, known);
    }
    boolean isDrained =
        worker.draining()
            && worker.slots() == 0
            && worker.keys() == 0
            && facts.groupsWith(index).isEmpty();
    if (known.disk() != null && !isDrained) {
      checkDisk(index, known.disk());
    }
  }

  private static Instant truncateToSeconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }

  private void checkRunningWorker(WorkerStatus worker, MemberFacts memberFacts) {
    int index = worker.index();
    connections.whyUnreachable(index).ifPresent(cause -> addUnreachable(worker, cause));
    if (connections.whyUnreachable(index).isEmpty() || links.isAnswering(index)) {
      links.problemReaching(memberFacts).ifPresent(found::add);
    }
    links.problemReachingRaftPort(memberFacts).ifPresent(found::add);
    if (facts.lostSlotCount(index) > 0) {
      addWithDirectory(
          index,
          ProblemType.SLOTS_LOST,
          "Disk %d lacks %d of its parts of the store."
              .formatted(index, facts.lostSlotCount(index)),
          "Stop its server, and put the folder %scluster/%d back. To give up their objects instead, send POST /rebalance?accept_loss=true, and run `kittenfs restore --missing BACKUP`."
              .formatted(memberFacts.load().map(load -> load.directory() + "/").orElse(""), index));
    }
    if (!memberFacts.isPending() && !memberFacts.takesSlots() && !faults.hasFaultFor(index)) {
      add(
          index,
          ProblemType.STORE_CLOSED,
          "Disk " + index + " has closed its database.",
          "Wait while its server starts or stops. If this lasts, restart the server.");
    }
    List<GroupReport> stopped = memberFacts.stoppedCopies();
    if (!stopped.isEmpty() && !faults.hasFaultFor(index)) {
      addWithDirectory(
          index,
          ProblemType.COPIES_STOPPED,
          "Disk %d has stopped its copies in these disk sets: %s. %s"
              .formatted(
                  index,
                  Joiner.on(", ").join(stopped.stream().map(GroupReport::group).toList()),
                  stopped.get(0).problem()),
          "It tries again within five minutes. If that fails, repair or replace its disk.");
    }
    if (!memberFacts.stalledCopies().isEmpty()) {
      add(
          index,
          ProblemType.COPIES_STALLED,
          "Disk %d runs, but its copies in these disk sets make no progress: %s."
              .formatted(index, Joiner.on(", ").join(memberFacts.stalledCopies())),
          "Check that the other disks reach its port for copies"
              + memberFacts.member().voting().map(vote -> ", " + vote.port()).orElse("")
              + ". If they do, wait: the copies are replaced after --replace-after.");
    }
    checkClock(index);
  }

  private void checkClock(int worker) {
    Optional<ClockSkew> skew = facts.clocks().skew(worker);
    if (skew.isEmpty()) {
      found.markUnchecked(ProblemType.CLOCK_APART, subject(worker));
    } else if (skew.get()
        .isTooLargeToLead(previousProblems.has(ProblemType.CLOCK_APART, subject(worker)))) {
      add(
          worker,
          ProblemType.CLOCK_APART,
          "The clock of the machine with disk %d is %s the median of the store's clocks."
              .formatted(worker, skew.get()),
          "Set it, for example with NTP.");
    }
  }

  private void addUnreachable(WorkerStatus worker, NodeUnreachableException cause) {
    Optional<String> dates = CertificateDates.problem(cause);
    if (dates.isPresent()) {
      add(
          worker.index(),
          ProblemType.WORKER_UNREACHABLE,
          "The server cannot connect to disk %d at %s, whose certificate %s."
              .formatted(worker.index(), worker.url(), dates.get()),
          CertificateDates.remedy());
      return;
    }
    boolean isUntrusted =
        cause.getCause() instanceof IOException failure
            && NodeUnreachableException.isUntrusted(failure);
    add(
        worker.index(),
        ProblemType.WORKER_UNREACHABLE,
        "Disk %d runs, but other servers cannot connect to %s%s."
            .formatted(
                worker.index(),
                worker.url(),
                isUntrusted ? ", because they do not accept its certificate" : ""),
        isUntrusted
            ? "Give it a certificate for this address from an authority in --tls-ca."
            : "Open its port in the firewall, or set --advertise to an address that they reach.");
  }

  private void checkDisk(int index, DiskReport disk) {
    if (disk.stalled()) {
      addWithDirectory(
          index,
          ProblemType.DISK_SLOW,
          "A write has waited more than five seconds for disk " + index + ".",
          "Check the load and the health of that disk. If it stays slow, run `kittenfs cluster drain %d`."
              .formatted(index));
    }
    faults.failedStore(index).ifPresent(found::add);
    if (disk.nearlyFull() && faults.hasFaultFor(index) && disk.free() >= MEBIBYTE) {
      found.markUnchecked(ProblemType.DISK_NEARLY_FULL, subject(index));
    } else if (disk.nearlyFull()) {
      addWithDirectory(
          index,
          ProblemType.DISK_NEARLY_FULL,
          "Disk "
              + index
              + " has "
              + disk.free() / MEBIBYTE
              + " MiB left"
              + (disk.full() ? ", and refuses writes." : "."),
          (disk.use() == null || disk.use().reclaiming() < MEBIBYTE
                  ? ""
                  : "Wait: about "
                      + disk.use().reclaiming() / MEBIBYTE
                      + " MiB of deleted objects are being freed. If that is not enough: ")
              + "Add a disk: data moves to disks with room. To give this disk up, run `kittenfs cluster drain "
              + index
              + "`. Or delete objects or other files until three times --min-free is free. In a bucket with versions, that frees nothing."
              + Remedies.removeOldVersions("BUCKET"));
    }
    if (Math.abs(disk.cautiousLagMs()) > MAX_CAUTIOUS_CLOCK_LAG.toMillis()
        && needsCautiousClock()) {
      add(
          index,
          ProblemType.TIME_UNCONFIRMED,
          "The clock of the machine with disk %d is %,d hours %s the time for which its server has run, so locks and held objects end later than they say."
              .formatted(
                  index,
                  Duration.ofMillis(Math.abs(disk.cautiousLagMs())).toHours(),
                  disk.cautiousLagMs() > 0 ? "ahead of" : "behind"),
          "If its clock is wrong, set it. If it is right, as after the machine was off, run `kittenfs confirm-time` there, with today's date.");
    }
    if (disk.corrupt() > 0) {
      addWithDirectory(
          index,
          ProblemType.VALUES_DAMAGED,
          disk.corrupt() + " objects on disk " + index + " are damaged, and have no other copy.",
          "The server's log names them. Delete them and store them again, or restore a"
              + " backup. If that fails, replace the disk. A locked version stays until its"
              + " lock ends.");
    }
  }

  private boolean needsCautiousClock() {
    ClusterView view = facts.snapshot().view();
    return view.settings().haveLocks()
        || view.tokens().stream()
            .anyMatch(token ->
                !token.wasDeleted()
                    && (!token.mayDestroy() || token.account().is(Account.Flag.HOLDS)));
  }

  private void checkCopiesAgree(Group group) {
    String subject = "disk set " + group.id();
    Optional<Integer> slots = facts.reportOfLeader(group).map(GroupReport::divergentSlots);
    Optional<FoundProblem> diverged = DivergedCopies.of(facts, group);
    diverged.ifPresent(found::add);
    if (diverged.isPresent() || (slots.isEmpty() && group.isReplicated() && !group.isDissolved())) {
      found.markUnchecked(ProblemType.COPIES_DIFFER, subject);
    } else if (slots.orElse(0) > 0) {
      found.add(
          new FoundProblem(
              ProblemType.COPIES_DIFFER,
              subject,
              "The copies in disk set "
                  + group.id()
                  + " differ in "
                  + slots.get()
                  + " parts of the store.",
              "A copy that differs from the majority is replaced automatically."));
    }
  }

  /**
   * Reports groups with two copies in one zone, unless the whole cluster is in one zone, which is
   * assumed to be intended.
   */
  private void checkZones() {
    RegistrySnapshot now = facts.snapshot();
    List<Integer> groups =
        facts.replicatedGroups().stream()
            .filter(group -> group.members().size() == group.copies())
            .filter(group -> now.zones(group.members()).size() < group.copies())
            .map(Group::id)
            .toList();
    if (!groups.isEmpty() && now.zones(facts.members().keySet()).size() > 1) {
      add(
          ProblemType.COPIES_SHARE_ZONE,
          "The disk sets " + groups + " have two copies in one zone, and stop if it fails.",
          "Use disks on three machines, or in three zones with --zone. The copies then spread out.");
    }
  }

  private void compareVersions() {
    List<Integer> others =
        facts.members().values().stream()
            .filter(worker -> !isDown(worker))
            .filter(
                worker -> worker.version().filter(it -> !it.equals(NodeVersion.text())).isPresent())
            .map(MemberFacts::index)
            .toList();
    if (!others.isEmpty()) {
      add(
          ProblemType.VERSIONS_DIFFER,
          "The server has version %s, and %s another one."
              .formatted(
                  NodeVersion.text(),
                  others.size() == 1
                      ? "disk " + others.get(0) + " has"
                      : "the disks " + Joiner.on(", ").join(others) + " have"),
          "Install the same version on all servers. Until then, use no new features.");
    }
  }
}
