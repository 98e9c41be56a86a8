package io.kittenfs.worker;

import io.kittenfs.access.http.Access;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.Jitter;
import io.kittenfs.cluster.RemoteRules;
import io.kittenfs.cluster.RoutedKeys;
import io.kittenfs.cluster.ServingCheck;
import io.kittenfs.cluster.local.LocalWorker;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.cluster.map.UnreachableWorkers;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.ProgressReports;
import io.kittenfs.http.server.Routes;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.kv.KeyProtocols;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.s3.S3Routes;
import io.kittenfs.store.Store;
import io.kittenfs.store.keys.StoreAccess;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.transport.CancellableCalls;
import io.kittenfs.transport.Endpoints;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.wire.cluster.SlotReport;
import io.kittenfs.wire.cluster.Traffic;
import io.kittenfs.worker.blobs.GroupBlobRoutes;
import io.kittenfs.worker.blobs.HttpBlobPeers;
import io.kittenfs.worker.blobs.LocalReceiver;
import io.kittenfs.worker.blobs.ReplicaAddresses;
import io.kittenfs.worker.blobs.SenderLimit;
import io.kittenfs.worker.cache.CacheSweep;
import io.kittenfs.worker.cache.FileCache;
import io.kittenfs.worker.disk.WorkerDisk;
import io.kittenfs.worker.groups.Replica;
import io.kittenfs.worker.groups.ReplicaState;
import io.kittenfs.worker.groups.Replicas;
import io.kittenfs.worker.groups.lifecycle.ReplicaManager;
import io.kittenfs.worker.groups.lifecycle.ReplicaSpace;
import io.kittenfs.worker.groups.scrub.Scrubs;
import io.kittenfs.worker.groups.storage.OpenableStore;
import io.kittenfs.worker.groups.storage.StoreOpener;
import io.kittenfs.worker.groups.storage.VotingNodes;
import io.kittenfs.worker.links.DiskLatency;
import io.kittenfs.worker.links.HandOvers;
import io.kittenfs.worker.links.PeerWatch;
import io.kittenfs.worker.moves.MovePace;
import io.kittenfs.worker.moves.MoveRoutes;
import io.kittenfs.worker.moves.SlotMover;
import io.kittenfs.worker.registration.MasterChoice;
import io.kittenfs.worker.registration.ProgressMarks;
import io.kittenfs.worker.registration.WorkerClock;
import io.kittenfs.worker.registration.WorkerIdentity;
import io.kittenfs.worker.registration.WorkerReport;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The components that make a worker part of the cluster, wired together. */
final class ClusterParts implements Closeable {
  /** How long another node waits for this disk after it has sent a body. */
  private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);

  /**
   * How long another member waits for a request about a large value. The time is long because a
   * short request can make this worker copy a whole file on its own machine.
   */
  private static final Duration LOCAL_COPY_TIMEOUT = Duration.ofHours(1);

  private final WorkerIdentity identity;
  private final InstantSource clock;
  private final Optional<MasterChoice> masters;
  private final MapCache maps;
  private final Replicas replicas;
  private final ReplicaManager manager;
  private final Scrubs scrubs;
  private final DiskLatency latency;
  private final PeerWatch peers;
  private final HandOvers handOvers;
  private final KeysOfWorker keys;
  private final FileCache cache;
  private final TaskQueue cacheSweep;
  private final SpaceGuard guard;
  private final LocalWorkers local;
  private final ClusterClient client;
  private final Runnable requestHeartbeat;
  private final SlotMover mover;
  private final boolean startsWithoutMaster;
  private final Optional<String> zone;
  private final SlotEvents events = new SlotEvents();
  private final WorkerDisk disk;
  private final FullGroups fullGroups;
  private final ProgressMarks progress;
  private final StoredData storedData;

  private final RuleChanges rules;
  private final S3Settings s3;
  private final Path dataDirectory;
  private final RandomGenerator random;
  private final NodeTls tls;
  private final Scheduler scheduler;
  private final SenderLimit senderLimit = new SenderLimit();

  /** The requests for keys that this worker has answered; null before it has routes. */
  private volatile Supplier<Traffic> traffic = () -> null;

  /**
   * The settings for the stores as of the last heartbeat reply; only the heartbeats use this field.
   */
  private List<Object> settingsOfStores = List.of();

  /** Whether the disk lacked room at the last heartbeat. */
  private volatile boolean isFull;

  /** When the master last heard from each worker that is down, by index. */
  private volatile Map<Integer, Instant> downWorkers = Map.of();

  /**
   * @param requestHeartbeat called to send a heartbeat soon
   */
  ClusterParts(WorkerParts parts, Runnable requestHeartbeat) {
    WorkerSettings settings = parts.settings;
    WorkerMachine machine = parts.machine;
    StoreOpener stores = parts.stores;
    NodeClient nodes = parts.client;
    this.requestHeartbeat = requestHeartbeat;
    this.local = machine.local();
    this.disk = parts.disk;
    this.identity = parts.identity;
    this.tls = parts.tls;
    this.masters =
        Optional.of(settings.masters())
            .filter(urls -> !urls.isEmpty())
            .map(urls -> new MasterChoice(urls, identity, nodes, local));
    this.rules =
        new RemoteRules(nodes.http(), () -> masters.map(MasterChoice::current), stores.upgrade());
    this.s3 = settings.http().s3();
    this.dataDirectory = stores.data();
    this.random = stores.random();
    this.zone = settings.zone();
    this.scheduler = stores.scheduler();
    this.clock = stores.clock();

    this.startsWithoutMaster = settings.startWithoutMaster();
    this.fullGroups = new FullGroups(scheduler::nanoTime);
    this.progress = new ProgressMarks(identity, scheduler::nanoTime);
    this.maps = new MapCache(identity::view);
    this.replicas = new Replicas(identity, maps::group);

    Jitter jitter = new Jitter(stores.random());
    this.manager = newManager(parts);
    this.latency = new DiskLatency(replicas::oldestPendingWriteByGroup, disk::isFrozen);
    this.peers = newPeerWatch(parts);
    this.handOvers =
        new HandOvers(peers, latency, replicas, manager::handOverLeadership, scheduler);
    this.scrubs = new Scrubs(replicas, handOvers, identity, nodes.http(), scheduler);

    this.client =
        new ClusterClient(
            nodes,
            maps,
            () -> masters.stream().map(MasterChoice::current).map(NodeAddress::ofMaster).toList(),
            local,
            new UnreachableWorkers(
                clock, index -> Optional.ofNullable(downWorkers.get(index)), ClusterClient.TIMEOUT),
            jitter);
    this.guard = stores.space();
    this.cache =
        new FileCache(
            stores.data().resolve("cache"),
            settings.cacheSize(),
            new RoutedKeys(client),
            guard,
            scheduler,
            random);
    this.storedData = new StoredData(identity, replicas, manager, cache, disk, stores);
    this.cacheSweep = new TaskQueue(scheduler, "cache-sweep");
    this.keys =
        new KeysOfWorker(
            replicas,
            identity,
            new LongAdder(),
            peers,
            cache,
            latency,
            new LocalReceiver(this::copyOf, local.directBuffers()));
    this.mover =
        new SlotMover(
            new MovingGroups(replicas, identity, maps, nodes.http(), new CancellableCalls()),
            settings.moveRate(),
            new MovePace(settings.movePause(), this::requestsThatSlowMoves, scheduler::nanoTime),
            machine.observer(),
            requestHeartbeat,
            jitter,
            scheduler);
  }

  private PeerWatch newPeerWatch(WorkerParts parts) {
    return new PeerWatch(
        identity,
        parts.client.http(),
        parts.machine.links(),
        local,
        replicas,
        manager,
        latency,
        group -> mayLead(group, parts.stores.clock()));
  }

  private ReplicaManager newManager(WorkerParts parts) {
    WorkerSettings settings = parts.settings;
    return new ReplicaManager(
        replicas,
        new ReplicaSpace(
            disk::freeBytes,
            parts.stores.space()::deadBytes,
            disk.sizeBytes(),
            settings.minFree(),
            disk::whyCopiesMustClose),
        new VotingNodes(
            settings.http().host(),
            settings.raftPort(),
            settings.trustsNetwork(),
            this::isOneServer,
            identity,
            settings.logKept(),
            parts.machine.consensus(),
            tls,
            parts.stores,
            group ->
                new HttpBlobPeers(
                    parts.client.http(),
                    group.id(),
                    () -> addresses(group),
                    () -> replicas.leaderElsewhere(group.id()),
                    () -> leads(group.id()),
                    senderLimit,
                    () -> fullGroups.contains(group.id()),
                    this::localReceiverAt),
            requestHeartbeat),
        settings.bodies().withoutImports(),
        this::handOverAllLeaderships);
  }

  private Optional<LocalReceiver> localReceiverAt(NodeAddress member) {
    return local
        .find(it ->
            it instanceof KeysOfWorker other
                && member.worker().equals(Optional.of(other.identity().uuid())))
        .map(it -> ((KeysOfWorker) it).files());
  }

  private StoreAccess copyOf(int group) {
    return replicas.ofReplicated(group, ErrorCode.NOT_FOUND);
  }

  /** Whether the cluster seems to be this process, with several disks. */
  private boolean isOneServer() {
    return local.count() > 1
        && identity.view().members().stream()
                .filter(member -> !member.removed())
                .map(member -> member.address().url().host())
                .distinct()
                .count()
            == 1;
  }

  WorkerIdentity identity() {
    return identity;
  }

  /**
   * The number of requests for keys so far; moves of slots pause while it rises. It is always 0 on
   * a worker that is being drained, because that worker should be empty soon.
   */
  private long requestsThatSlowMoves() {
    boolean isDraining =
        identity.index().flatMap(identity.view()::member).filter(Member::draining).isPresent();
    return isDraining ? 0 : keys.requests().sum();
  }

  /**
   * Transfers the leadership of all groups that this worker leads to other members ({@link
   * HandOvers#resignAll}).
   */
  void handOverAllLeaderships() {
    handOvers.resignAll();
  }

  private boolean leads(int group) {
    return replicas.find(group).filter(Replica::leads).isPresent();
  }

  /**
   * Whether this worker is fit to lead the group: its copy is open and knows a leader, its disk is
   * neither full nor failed, it is not leaving the group, and its clock skew is small enough.
   * Otherwise the master would move the leadership away.
   */
  private boolean mayLead(Group group, WorkerClock workerClock) {
    boolean leads = leads(group.id());
    return replicas.find(group.id()).filter(Replica::isOpen).isPresent()
        && (leads || replicas.leaderElsewhere(group.id()).isPresent())
        && !isFull
        && !disk.hasFailed()
        && group.leaving().filter(peer -> identity.hasIndex(peer.worker())).isEmpty()
        && workerClock.skew().filter(skew -> skew.isTooLargeToLead(!leads)).isEmpty();
  }

  /** The present addresses of a group's other copies. */
  private ReplicaAddresses addresses(Group group) {
    ClusterView view = identity.view();
    Group known = view.group(group.id()).orElse(group);
    // The leader knows its members before the master reports them.
    Group agreed =
        manager.agreedMembers(group.id()).map(known::withAgreedConfiguration).orElse(known);
    return ReplicaAddresses.of(agreed, view, identity.index().orElse(null));
  }

  /** The replicated groups that have this worker as a member, but no open copy here. */
  List<Integer> closedReplicas() {
    return identity.view().groups().stream()
        .filter(group -> identity.index().filter(group.members()::contains).isPresent())
        .map(Group::id)
        .filter(group -> replicas.find(group).filter(Replica::isOpen).isEmpty())
        .toList();
  }

  /**
   * Whether a copy on this worker has yet to open, to find its leader, or to get its first slots. A
   * copy that has failed, lacks space or is being replaced does not count.
   */
  boolean hasStartingReplicas() {
    List<Integer> leaderless = leaderlessReplicas();
    return closedReplicas().stream()
            .anyMatch(group -> replicas.find(group).map(Replica::waitsToOpen).orElse(true))
        || replicas.replicated().stream()
            .filter(replica -> replica.state() == ReplicaState.OPEN)
            .anyMatch(
                it -> leaderless.contains(it.group().id()) || it.lacksFirstSlots(view().slots()));
  }

  /** This worker's stores of cluster keys. */
  Replicas replicas() {
    return replicas;
  }

  ClusterView view() {
    return identity.view();
  }

  /** Whether this worker has copies of replicated groups, and no master has let it open them. */
  boolean waitsForMaster() {
    return !startsWithoutMaster && identity.waitsToVote();
  }

  /** The replicated groups whose copy here knows no leader. */
  List<Integer> leaderlessReplicas() {
    return replicas.replicated().stream()
        .filter(replica -> !replica.leads())
        .map(replica -> replica.group().id())
        .filter(group -> replicas.leaderElsewhere(group).isEmpty())
        .toList();
  }

  /** The client with which this worker reaches the keys of other workers. */
  ClusterClient client() {
    return client;
  }

  /** The check whether this worker can serve keys. */
  ServingCheck servingCheck() {
    return client.servingCheck();
  }

  /** Chooses the master that this worker calls; empty if it has none. */
  Optional<MasterChoice> masters() {
    return masters;
  }

  /** Opens and closes this worker's stores of cluster keys. */
  ReplicaManager manager() {
    return manager;
  }

  /** This worker's cluster keys, for the nodes in this process. */
  LocalWorker keys() {
    return keys;
  }

  /** The statistics of all stores on this worker. */
  StoredData storedData() {
    return storedData;
  }

  WorkerReport report(OpenableStore nodeLocalStore) {
    Optional<SlotReport> report = manager.soloReport(mover::destinations);
    report.ifPresent(told -> events.observe(told.owned()));
    guard.shrinkCache(0);
    isFull = guard.lacksRoom();
    return new WorkerReport(
        report.orElse(null),
        mover.progress().orElse(null),
        manager.vote().orElse(null),
        manager.reports(mover::destinations),
        NodeVersion.text(),
        storedData.diskReport(
            nodeLocalStore, isFull, latency.hasStalled(), s3.encryptedDisk(), local.diskFaults()),
        traffic.get(),
        tls.expiringSoon(clock.instant()),
        zone.orElse(null),
        peers.reach().orElse(null));
  }

  void onHeartbeatReply(HeartbeatReply reply) {
    downWorkers = reply.down();
    List<Object> settings =
        Arrays.asList(identity.view().rules(), reply.commonFormat(), reply.keepDeletedMs());
    if (!settings.equals(settingsOfStores)) {
      settingsOfStores = settings;
      replicas.all().forEach(replica -> replica.runIfOpen(Store::settingsChanged));
    }
    fullGroups.set(reply.fullGroups());
    manager.applyOrdersToSoloGroup(reply);
    mover.accept(reply.orders());
    manager.onHeartbeatReply(reply);
    handOvers.onHeartbeatReply(reply);
    replicas.replicated().stream()
        .flatMap(replica -> replica.applyIfOpen(Store::lastChange).stream())
        .max(Instant::compareTo)
        .ifPresent(progress::markIfDue);
  }

  /** Starts to move slots and to watch links; call once, after the worker listens. */
  void start() {
    mover.start();
    handOvers.start();
    new CacheSweep(cache, new RoutedKeys(client), scheduler).start(cacheSweep);
    if (startsWithoutMaster) {
      manager.startWithoutMaster();
    }
  }

  /**
   * Adds the routes.
   *
   * @param nodeLocalStore the store whose keys {@code POST /adopt} moves to the cluster
   */
  void addTo(Routes routes, StoreAccess nodeLocalStore) {
    traffic = routes.traffic();
    new KeyProtocols(client, rules, s3, () -> dataDirectory, clock, random)
        .addTo(routes, S3Routes::addTo);
    Routes ofNodes = routes.openTo(Access.NODES);
    new PeerRoutes(
            keys,
            identity,
            maps,
            local,
            new RoutedKeys(client),
            scheduler,
            exchange ->
                new ProgressReports(
                    exchange, scheduler, this::isSendingToOtherMembers, SYNC_TIMEOUT))
        .addTo(ofNodes);
    new GroupBlobRoutes(this::copyOf, local, replicas::linkableFiles)
        .addTo(ofNodes.reportingProgress(scheduler, () -> false, LOCAL_COPY_TIMEOUT));
    new GroupScrubRoutes(replicas, manager, scrubs).addTo(ofNodes);
    new GroupRegistryRoutes(replicas, scheduler::nanoTime).addTo(ofNodes);
    new MoveRoutes(replicas::ofGroup, requestHeartbeat)
        .addTo(ofNodes.reportingProgress(scheduler, this::isSendingToOtherMembers, SYNC_TIMEOUT));
    peers.addTo(ofNodes);
    ofNodes.serve(Endpoints.REQUEST_HEARTBEAT, this::heartbeat);
    routes.postWithoutBody(
        "/adopt", new Adoption(nodeLocalStore, new RoutedKeys(client), clock)::adopt);
  }

  private boolean isSendingToOtherMembers() {
    return senderLimit.areAnyPermitsInUse() && !disk.hasFailed();
  }

  private void heartbeat(Exchange exchange) {
    requestHeartbeat.run();
    exchange.status(202);
  }

  @Override
  public void close() throws IOException {
    try (manager;
        scrubs;
        handOvers;
        cache;
        cacheSweep) {
      mover.close();
    }
  }
}
