package io.kittenfs.worker;

import io.kittenfs.api.KeysHere;
import io.kittenfs.api.KvRoutes;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.client.CancellableCalls;
import io.kittenfs.client.NodeClient;
import io.kittenfs.client.routed.ClusterClient;
import io.kittenfs.client.routed.Jitter;
import io.kittenfs.client.routed.MapCache;
import io.kittenfs.client.routed.UnreachableWorkers;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.server.Routes;
import io.kittenfs.log.LogStatus;
import io.kittenfs.model.Group;
import io.kittenfs.model.Member;
import io.kittenfs.model.NodeAddress;
import io.kittenfs.model.ThreadBudget;
import io.kittenfs.s3.S3Routes;
import io.kittenfs.store.Store;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.wire.ClusterView;
import io.kittenfs.wire.HeartbeatReply;
import io.kittenfs.wire.SlotReport;
import io.kittenfs.wire.Traffic;
import io.kittenfs.worker.groups.GroupReplica;
import io.kittenfs.worker.groups.GroupReplicas;
import io.kittenfs.worker.groups.OpenableStore;
import io.kittenfs.worker.groups.Scrubs;
import io.kittenfs.worker.groups.SpaceForCopies;
import io.kittenfs.worker.groups.VotingNodes;
import io.kittenfs.worker.moves.MoveObserver;
import io.kittenfs.worker.moves.MovePace;
import io.kittenfs.worker.moves.MoveRoutes;
import io.kittenfs.worker.moves.SlotMover;
import io.kittenfs.worker.registration.WorkerIdentity;
import io.kittenfs.worker.registration.WorkerReport;
import io.kittenfs.worker.values.BodyRules;
import io.kittenfs.worker.values.StoreAccess;
import io.kittenfs.worker.values.ValueRoutes;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** The components that make a worker part of the cluster, wired together. */
final class ClusterParts implements Closeable {
  /** Each file is sent to both other members of its group at once. */
  private static final int BLOB_SENDERS = 2 * ThreadBudget.REPLICATION;

  private final WorkerIdentity identity;
  private final InstantSource clock;
  private final MapCache maps;
  private final SoloStore store;
  private final GroupReplicas replicas;
  private final Scrubs scrubs;
  private final StoresBySlot stores;
  private final ClusterClient client;
  private final Runnable tellMaster;
  private final SlotMover mover;
  private final boolean startsWithoutMaster;
  private final SlotEvents events = new SlotEvents();
  private final DiskWatch disk;
  private final AtomicReference<Duration> keepDeleted;
  private final NodeTls tls;
  private final Scheduler scheduler;
  private final Semaphore blobSenders = new Semaphore(BLOB_SENDERS);

  /** The requests for keys that this worker has answered; null before it has routes. */
  private volatile Supplier<Traffic> traffic = () -> null;

  /** When the master last heard from each worker that is down, by index. */
  private volatile Map<Integer, Instant> saidToBeDown = Map.of();

  /**
   * @param nodes provides the connections to other nodes
   * @param tls for connections between members of replicated groups, if it is turned on
   * @param observer receives the steps of moves from this worker
   * @param tellMaster called to send a heartbeat soon
   * @param machine its network, disk and clock
   */
  ClusterParts(
      WorkerIdentity identity,
      NodeClient nodes,
      NodeTls tls,
      StoreOpener stores,
      MoveObserver observer,
      Runnable tellMaster,
      WorkerMachine machine) {
    this.identity = identity;
    this.tls = tls;
    this.scheduler = stores.scheduler();
    this.clock = stores.clock();
    this.keepDeleted = stores.keepDeleted();
    WorkerSettings settings = stores.settings();
    this.startsWithoutMaster = settings.startWithoutMaster();
    this.disk =
        new DiskWatch(
            stores.usableBytes(), stores.data().toFile()::getTotalSpace, settings.minFree());
    this.maps = new MapCache(identity::view);
    this.store = new SoloStore(stores, identity, maps);
    BodyRules bodies = settings.bodies().withoutImports();
    Jitter jitter = new Jitter(stores.random());
    this.replicas =
        new GroupReplicas(
            stores.data(),
            new SpaceForCopies(stores.usableBytes(), settings.minFree()),
            new VotingNodes(
                settings.http().host(),
                settings.raftPort(),
                settings.trustsNetwork(),
                identity,
                settings.logKept(),
                machine.copyTimes(),
                machine.consensus(),
                tls,
                stores,
                group ->
                    new HttpBlobPeers(
                        nodes.http(),
                        group.id(),
                        () -> copies(group),
                        () -> leaderElsewhere(group),
                        this::sendBlob,
                        ReplicationLimits.DEFAULT),
                tellMaster,
                stores.random(),
                stores.commits().of("groups"),
                scheduler),
            bodies,
            clock,
            machine.nanoTime());
    this.scrubs =
        new Scrubs(
            replicas, identity, new HttpScrubPeers(nodes.http()), machine.nanoTime(), scheduler);
    this.stores =
        new StoresBySlot(
            store, new ValueRoutes(store, bodies), replicas, identity, new LongAdder());
    this.client =
        new ClusterClient(
            nodes,
            maps,
            settings.master().stream().map(NodeAddress::ofMaster).toList(),
            new StoredKeys(this.stores, identity),
            new UnreachableWorkers(
                clock,
                index -> Optional.ofNullable(saidToBeDown.get(index)),
                ClusterClient.TIMEOUT),
            jitter);
    this.tellMaster = tellMaster;
    this.mover =
        new SlotMover(
            new MovingGroups(store, replicas, identity, maps, nodes.http(), new CancellableCalls()),
            settings.moveRate(),
            new MovePace(settings.movePause(), this::requestsThatSlowMoves, machine.nanoTime()),
            observer,
            tellMaster,
            jitter,
            scheduler);
  }

  /** Moves from a drained worker do not wait for requests, because it should be empty soon. */
  private long requestsThatSlowMoves() {
    boolean isDraining =
        identity.index().flatMap(identity.view()::member).filter(Member::draining).isPresent();
    return isDraining ? 0 : stores.requests().sum();
  }

  /** Refuses more files at a time, because their requests would wait for each other. */
  private void sendBlob(Runnable sending) {
    if (!blobSenders.tryAcquire()) {
      throw new RejectedExecutionException("too many files are being sent");
    }
    scheduler
        .threads("blob-sender")
        .execute(
            () -> {
              try {
                sending.run();
              } finally {
                blobSenders.release();
              }
            });
  }

  /** The present addresses of a group's other copies. */
  private CopyAddresses copies(Group group) {
    ClusterView view = identity.view();
    Group known = view.group(group.id()).orElse(group);
    // The leader knows its members before the master reports them.
    Group agreed = replicas.agreed(group.id()).map(known::agreed).orElse(known);
    return CopyAddresses.of(agreed, view, identity.index().orElse(null));
  }

  private Optional<NodeAddress> leaderElsewhere(Group group) {
    return replicas
        .find(group.id())
        .flatMap(GroupReplica::status)
        .filter(status -> status.role() == LogStatus.Role.FOLLOWER && status.leader().isPresent())
        .map(status -> status.leader().getAsInt())
        // A closed copy knows no leader; then the one that the master reported is used.
        .or(() -> isClosed(group) ? toldLeader(group) : Optional.empty())
        .filter(worker -> !identity.index().equals(Optional.of(worker)))
        .flatMap(worker -> identity.view().member(worker))
        .map(Member::address);
  }

  private boolean isClosed(Group group) {
    return replicas.find(group.id()).filter(GroupReplica::isOpen).isEmpty();
  }

  private Optional<Integer> toldLeader(Group group) {
    return identity.view().group(group.id()).flatMap(Group::leader);
  }

  /** The replicated groups that have this worker as a member, but no open copy here. */
  List<Integer> closedCopies() {
    return identity.view().groups().stream()
        .filter(group -> identity.index().filter(group.members()::contains).isPresent())
        .map(Group::id)
        .filter(group -> replicas.find(group).filter(GroupReplica::isOpen).isEmpty())
        .toList();
  }

  /** Opens this worker's stores of cluster keys. */
  void open() throws IOException {
    store.open();
    replicas.open();
  }

  /** Closes the stores of cluster keys; they can be opened again. */
  void closeStores() throws IOException {
    store.close();
    replicas.closeCopies();
  }

  /** Hands the groups that this worker leads to other members. */
  void handOver() {
    replicas.handOver();
  }

  /** The copies of replicated groups. */
  GroupReplicas replicas() {
    return replicas;
  }

  /** The store of this worker's solo group. */
  SoloStore store() {
    return store;
  }

  /** How many values on the disk are damaged and have no other copy. */
  long corrupt(OpenableStore own) {
    return own.ask(Store::damagedValues).orElse(0L) + store.ask(Store::damagedValues).orElse(0L);
  }

  WorkerReport report(OpenableStore own) {
    Optional<SlotReport> report = store.report(mover::destinations);
    report.ifPresent(told -> events.observe(told.owned()));
    return new WorkerReport(
        report.orElse(null),
        mover.progress().orElse(null),
        replicas.vote().orElse(null),
        replicas.reports(mover::destinations),
        NodeVersion.text(),
        disk.look().with(corrupt(own), own.hasFailed() || store.hasFailed()),
        traffic.get(),
        tls.endingSoon(clock.instant()).orElse(null));
  }

  void replied(HeartbeatReply reply) {
    saidToBeDown = reply.down();
    // A master that has just started omits the time until all workers have reported.
    if (reply.keepDeletedMs() != null) {
      keepDeleted.set(Duration.ofMillis(reply.keepDeletedMs()));
    }
    store.replied(reply);
    mover.accept(reply.orders());
    replicas.replied(reply);
  }

  /** Starts to move slots; call once, after the worker listens. */
  void start() {
    mover.start();
    if (startsWithoutMaster) {
      replicas.startWithoutMaster();
    }
  }

  /**
   * Adds the routes.
   *
   * @param own the store whose keys {@code POST /adopt} moves to the cluster
   */
  void addTo(Routes routes, StoreAccess own) {
    traffic = routes.traffic();
    PeerRoutes local = new PeerRoutes(stores, identity, maps);
    KeysHere here =
        new KeysHere(
            stores::answersFor,
            slot -> Optional.of(stores.values(slot)),
            new KeysHere.StaleReads(stores::hasCopyOf, stores::readStale),
            local::copy);
    KvRoutes keys = new KvRoutes(client, Optional.of(here), clock, scheduler);
    keys.addTo(routes);
    S3Routes.addTo(routes, client, keys, clock);
    local.addTo(routes);
    new GroupBlobRoutes(group -> replicas.find(group).map(StoreAccess.class::cast)).addTo(routes);
    new GroupScrubRoutes(replicas, scrubs).addTo(routes);
    new MoveRoutes(stores::ofGroup, tellMaster).addTo(routes);
    routes.command("/local/heartbeat", this::heartbeat);
    routes.command("/adopt", new Adoption(own, client, clock)::adopt);
  }

  private void heartbeat(Exchange exchange) {
    tellMaster.run();
    exchange.status(202);
  }

  @Override
  public void close() throws IOException {
    try (store;
        replicas;
        scrubs) {
      mover.close();
    }
  }
}
