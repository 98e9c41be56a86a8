package io.kittenfs.worker.links;

import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.server.Routes;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.transport.Endpoint;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.Reach;
import io.kittenfs.worker.groups.Replica;
import io.kittenfs.worker.groups.Replicas;
import io.kittenfs.worker.groups.lifecycle.ReplicaManager;
import io.kittenfs.worker.links.PeerLinks.Peer;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Exchanges reports with the other members of this worker's groups and with the leaders of other
 * groups, and knows which of them answer. Never waits. Safe for use by many threads.
 */
public final class PeerWatch {
  private static final Endpoint<PeerReport, PeerReport> EXCHANGE_REPORTS =
      Endpoint.of("POST /local/peers")
          .taking(
              PeerReport.class, 1 << 20, "The body is not a report. Only workers use this route.")
          .returning(PeerReport.class);

  /**
   * The most leaders that a worker calls. In a larger cluster, calls to all leaders would grow with
   * the square of its size.
   */
  private static final int MAX_LEADERS_TO_CALL = 10;

  private final WorkerIdentity identity;
  private final NodeHttp http;
  private final PeerLinks links;
  private final LocalWorkers local;
  private final Replicas replicas;
  private final ReplicaManager raft;
  private final DiskLatency disk;
  private final Predicate<Group> mayLead;
  private final Map<Integer, Peer> peers = new ConcurrentSkipListMap<>();

  // The progress of this worker's copies in the last round of calls, and in the one before it.
  private volatile Map<Integer, PeerReport.Progress> lastProgress = Map.of();
  private volatile Map<Integer, PeerReport.Progress> earlierProgress = Map.of();

  /**
   * @param mayLead whether this worker is fit to lead one of its groups; must not wait
   */
  public PeerWatch(
      WorkerIdentity identity,
      NodeHttp http,
      PeerLinks links,
      LocalWorkers local,
      Replicas replicas,
      ReplicaManager raft,
      DiskLatency disk,
      Predicate<Group> mayLead) {
    this.identity = identity;
    this.http = http;
    this.links = links;
    this.local = local;
    this.replicas = replicas;
    this.raft = raft;
    this.disk = disk;
    this.mayLead = mayLead;
  }

  /** Adds the route at which the others call. */
  public void addTo(Routes routes) {
    routes.serve(EXCHANGE_REPORTS, this::answer);
  }

  private void answer(Exchange exchange) throws IOException {
    recordReport(EXCHANGE_REPORTS.read(exchange));
    EXCHANGE_REPORTS.reply(
        exchange,
        report()
            .orElseThrow(
                () -> new KittenException(ErrorCode.UNAVAILABLE, "This disk has no index yet.")));
  }

  private void recordReport(PeerReport report) {
    Optional.ofNullable(peers.get(report.worker())).ifPresent(peer -> peer.reported(report));
  }

  /**
   * Calls each member in another process, even if an earlier call hangs, so that the member's
   * return is noticed at once.
   */
  void callAll() {
    ClusterView view = identity.view();
    List<Integer> others =
        Stream.concat(
                groups().stream().flatMap(group -> group.members().stream()),
                leaders(view)
                    .filter(leader -> identity.hasIndex(leader) || !local.contains(leader))
                    .limit(MAX_LEADERS_TO_CALL))
            .filter(member -> !identity.hasIndex(member))
            .distinct()
            .toList();
    peers.keySet().retainAll(others);
    Optional<PeerReport> own = others.isEmpty() ? Optional.empty() : report();
    if (own.isPresent()) {
      earlierProgress = lastProgress;
      lastProgress = own.get().copies();
      Peer self = links.linkTo(own.get().worker());
      self.called(nowNanos(), null);
      self.reported(own.get());
      self.resetProbes();
      others.forEach(other -> view.member(other).ifPresent(it -> call(it, own.get())));
    }
  }

  /** The leaders of all groups. With one copy, each worker leads its own group. */
  private static Stream<Integer> leaders(ClusterView view) {
    return Stream.concat(
        view.groups().stream()
            .filter(group -> !group.isDissolved())
            .flatMap(group -> group.leader().stream()),
        view.copies() == 1
            ? view.members().stream().filter(it -> !it.removed()).map(Member::index)
            : Stream.empty());
  }

  private void call(Member member, PeerReport ownReport) {
    Peer peer = links.linkTo(member.index());
    peers.put(member.index(), peer);
    if (local.contains(member.index()) || !peer.beginCall()) {
      return;
    }
    long began = nowNanos();
    Future<?> _ =
        http.ask(member.address(), EXCHANGE_REPORTS.sending(ownReport), PeerLinks.TIMEOUT)
            .whenComplete((report, failure) -> peer.called(began, failure))
            .thenAccept(this::recordReport);
    probeRaftPort(peer);
  }

  /**
   * Checks that a member's Raft port can be reached. A follower does not connect to its leader's
   * port until the next election, so Raft alone would reveal a blocked port too late.
   */
  private void probeRaftPort(Peer peer) {
    Optional<Member.Vote> vote = peer.report().map(PeerReport::vote);
    if (vote.isEmpty() || !peer.isAnswering() || raft.vote().isEmpty()) {
      peer.resetProbes();
    } else if (peer.beginProbe()) {
      raft.probeRaftPort(vote.get().peer(), peer::resetProbes);
    }
  }

  /** The replicated groups of which this worker is a member. */
  List<Group> groups() {
    return identity.groups();
  }

  /**
   * Returns a function that gives, for a group, the choice of a successor for this worker as its
   * leader, based on the members' latest reports.
   */
  Function<Group, LeaderChoice> leaderChoices() {
    PeerReport own = report().orElseThrow();
    Map<Integer, PeerReport> reports = new TreeMap<>(Map.of(own.worker(), own));
    peers.forEach((index, peer) -> peer.report().ifPresent(it -> reports.put(index, it)));
    Map<Integer, PeerReport.Progress> progress = new TreeMap<>(own.copies());
    progress.putAll(earlierProgress);
    return group ->
        new LeaderChoice(
            group,
            own.worker(),
            reports,
            progress.containsKey(group.id()) ? progress.get(group.id()).applied() : 0,
            disk.isStuck());
  }

  private Optional<PeerReport> report() {
    List<Integer> fit = groups().stream().filter(mayLead).map(Group::id).toList();
    Map<Integer, PeerReport.Progress> copies = new TreeMap<>();
    for (Replica replica : replicas.replicated()) {
      replica
          .applyIfOpen(store ->
              new PeerReport.Progress(store.logStatus().applied(), store.missingBlobs() > 0))
          .ifPresent(progress -> copies.put(replica.group().id(), progress));
    }
    Member.Vote vote = raft.vote().orElse(null);
    return identity
        .index()
        .map(index -> new PeerReport(index, reachNow(), fit, disk.isSlow(), copies, vote));
  }

  /** Which members this worker can call; empty while it calls none. */
  public Optional<Reach> reach() {
    return peers.isEmpty() ? Optional.empty() : Optional.of(reachNow());
  }

  private Reach reachNow() {
    return new Reach(
        peersWhere(Peer::isAnswering), peersWhere(Peer::isSilent), peersWhere(Peer::isRaftClosed));
  }

  private List<Integer> peersWhere(Predicate<Peer> condition) {
    return peers.entrySet().stream()
        .filter(entry -> condition.test(entry.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Whether this worker calls the given one, and has had no answer for seconds. */
  public boolean isSilent(int worker) {
    Peer peer = peers.get(worker);
    return peer != null && peer.isSilent();
  }

  private long nowNanos() {
    return http.scheduler().nanoTime();
  }
}
