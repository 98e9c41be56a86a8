package io.kittenfs.worker;

import com.google.common.io.Closer;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.AdmittedTokens;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.Jitter;
import io.kittenfs.cluster.RoutedKeys;
import io.kittenfs.cluster.TokenUses;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.PrivateDirectory;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.http.server.Port;
import io.kittenfs.kv.ApiDescription;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.store.runtime.ClusterBuckets;
import io.kittenfs.tasks.Openable;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.text.WireName;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.worker.disk.DiskHealth;
import io.kittenfs.worker.disk.StartCheck;
import io.kittenfs.worker.disk.WorkerDisk;
import io.kittenfs.worker.groups.Replicas;
import io.kittenfs.worker.groups.storage.LogMetrics;
import io.kittenfs.worker.groups.storage.OpenableStore;
import io.kittenfs.worker.groups.storage.StoreOpener;
import io.kittenfs.worker.registration.AccessAfterStart;
import io.kittenfs.worker.registration.CautiousClock;
import io.kittenfs.worker.registration.Registration;
import io.kittenfs.worker.registration.RegistrationHooks;
import io.kittenfs.worker.registration.ReleaseCheck;
import io.kittenfs.worker.registration.WorkerClock;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** A running worker: its parts wired together. Safe for use by many threads. */
public final class WorkerServer implements Closeable {
  private final Closer parts;
  private final AdvertisedUrl url;
  private final ClusterParts cluster;
  private final OpenableStore own;
  private final Port.Service http;
  private final Optional<Registration> registration;
  private final int port;

  private WorkerServer(
      Closer parts,
      AdvertisedUrl url,
      OpenableStore own,
      ClusterParts cluster,
      Port.Service http,
      Optional<Registration> registration,
      int port) {
    this.own = own;
    this.registration = registration;
    this.port = port;
    this.parts = parts;
    this.url = url;
    this.cluster = cluster;
    this.http = http;
  }

  /**
   * Binds the port, opens the stores, starts to answer requests and, with a master, to register.
   *
   * @param mustStop called on its own thread, with a message for the operator, when the master says
   *     that this worker must stop
   * @throws IOException when the data directory cannot be used
   * @throws KittenException when another process uses the directory or the port
   */
  public static WorkerServer start(
      WorkerSettings settings, InstantSource clock, Consumer<String> mustStop) throws IOException {
    return start(settings, clock, mustStop, WorkerMachine.ofSystem());
  }

  /** Starts a worker on the given machine, whose other nodes use the worker's stores directly. */
  public static WorkerServer start(
      WorkerSettings settings,
      InstantSource clock,
      Consumer<String> mustStop,
      WorkerMachine machine)
      throws IOException {
    DiskHealth unchecked =
        new DiskHealth(machine.fileSystems(), machine.base().scheduler()::nanoTime, () -> {});
    return start(
        settings,
        clock,
        mustStop,
        machine,
        new Supervision(unchecked, Optional.empty(), true, directory -> {}));
  }

  /**
   * What a {@link WorkerSupervisor} adds to a start.
   *
   * @param original the directory on the worker's disk, if the worker runs in an overlay
   * @param checksPeers false if {@link #requireSupportedPeers} was called before
   * @param locked receives the directory on the worker's disk, before anything is written
   */
  record Supervision(
      DiskHealth health, Optional<Path> original, boolean checksPeers, Openable.Use<Path> locked) {}

  static WorkerServer start(
      WorkerSettings settings,
      InstantSource clock,
      Consumer<String> mustStop,
      WorkerMachine machine,
      Supervision supervision)
      throws IOException {
    Closer parts = Closer.create();
    try {
      return start(settings, clock, mustStop, machine, supervision, parts);
    } catch (IOException | RuntimeException e) {
      try (parts) {
        throw e;
      }
    }
  }

  private static WorkerServer start(
      WorkerSettings settings,
      InstantSource wall,
      Consumer<String> mustStop,
      WorkerMachine machine,
      Supervision supervision,
      Closer parts)
      throws IOException {
    // The port is taken first, so that a node that cannot listen leaves no directory behind.
    Port port = parts.register(machine.base().listen(settings.http()));
    Scheduler scheduler = machine.base().scheduler();
    NodeTls tls = parts.register(new NodeTls(settings.http().tls(), scheduler));
    AdvertisedUrl url = new AdvertisedUrl(settings, port.url().port());
    if (!tls.isFor(url.last().host())) {
      LoggerFactory.getLogger(WorkerServer.class)
          .warn(
              "The certificate does not name {}, where other nodes reach this worker, so they"
                  + " will refuse to connect. Create one that does, or set --advertise to a name"
                  + " that it has",
              url.last().host());
    }
    // Locked for as long as the process runs, also while the store is closed.
    Path data = parts.register(settings.data().lock()).directory();
    Path onDisk = supervision.original().orElse(data);
    supervision.locked().use(onDisk);
    StartCheck.check(data);
    if (supervision.checksPeers()) {
      requireSupportedPeers(settings, data, machine);
    }
    if (settings.http().secret().isPresent()) {
      settings.data().all().forEach(PrivateDirectory::restrict);
    }
    Engine chosen = machine.base().engine(settings.engine(), data);
    WorkerClock clock = new WorkerClock(wall, scheduler::nanoTime);
    WorkerIdentity identity =
        WorkerIdentity.start(data, chosen.name(), clock, machine.base()::newUuid);
    Engine engine =
        chosen.sharedBy(() -> machine.local().diskCount() * Math.max(1, identity.groups().size()));
    if (settings.masters().isEmpty() || identity.index().isEmpty()) {
      // Without a master, nobody compares this clock. Without an index, the worker gets its first
      // slots only from a master that has compared it.
      clock.stopWaiting();
    }
    NodeClient client =
        parts.register(
            new NodeClient(
                identity::cluster,
                settings.http().secret(),
                machine.base().connect(tls),
                scheduler));
    // Stores and the client need each other. This is set before a store of cluster keys opens.
    AtomicReference<ClusterClient> keys = new AtomicReference<>();
    CautiousClock cautious =
        parts.register(new CautiousClock(data, () -> clock.checked(true).forDating(), scheduler));
    cautious.start();
    WorkerDisk disk =
        new WorkerDisk(
            onDisk,
            machine.fileSystems(),
            settings.capacity(),
            settings.minFree(),
            supervision.health());
    // An overlay must not fill the disk that it lies on.
    SpaceGuard space =
        new SpaceGuard(
            onDisk.equals(data)
                ? disk::free
                : () -> Math.min(disk.free(), machine.fileSystems().free(data)),
            settings.minFree());
    space.obey(supervision.health());
    StoreOpener stores =
        new StoreOpener(
            data,
            engine,
            settings.fsync(),
            settings.verifyRate(),
            clock,
            cautious,
            space,
            identity::keepDeleted,
            new ClusterBuckets(
                identity::rules,
                bucket -> keys.get().usage(bucket, 1),
                settings.http().s3().maxRetention()),
            identity::commonFormat,
            new LogMetrics(),
            scheduler,
            machine.base().random());
    OpenableStore own = parts.register(new OpenableStore(stores::own, scheduler));
    own.open();
    // The registration and the cluster's parts need each other. Nothing uses this reference before
    // it is set.
    AtomicReference<Optional<Registration>> registration = new AtomicReference<>(Optional.empty());
    Runnable tellMaster = () -> registration.get().ifPresent(Registration::heartbeatSoon);

    ClusterParts cluster =
        parts.register(
            new ClusterParts(identity, client, tls, stores, disk, settings, tellMaster, machine));
    keys.set(cluster.client());
    cluster.manager().open();
    parts.register(
        disk.count(
            () ->
                WorkerDisk.sum(cluster.stored().spaceUse(own))
                    + cluster.stored().cacheStats().bytes(),
            scheduler));
    parts.register(machine.local().add(cluster.keys()));
    RegistrationHooks hooks =
        new RegistrationHooks(
            url::findAgain,
            () -> cluster.stored().figures(own),
            () -> cluster.report(own),
            cluster::replied,
            mustStop);
    Registration.Pace pace =
        Registration.Pace.every(settings.heartbeat(), new Jitter(machine.base().random()));
    registration.set(
        cluster
            .masters()
            .map(
                masters ->
                    new Registration(identity, client, masters, hooks, pace, clock, scheduler)));
    WorkerFacts facts =
        new WorkerFacts(identity, url, registration.get(), stores, disk, clock.instant());
    TokenUses uses =
        parts.register(
            new TokenUses(
                report ->
                    cluster
                        .masters()
                        .ifPresent(
                            masters -> TokenUses.send(client.http(), masters.current(), report)),
                clock,
                scheduler));
    AccessAfterStart access =
        new AccessAfterStart(identity, settings.masters().isEmpty(), scheduler::nanoTime);
    Port.Service http =
        parts.register(
            port.serve(
                tls,
                identity::self,
                new AccessControl(
                    settings.http().secret(),
                    settings.http().s3().root(),
                    new AdmittedTokens(access::tokens, settings.http().s3().openId()),
                    access::rules,
                    uses::add,
                    clock),
                routes -> {
                  ApiDescription.addTo(routes);
                  new WorkerRoutes(own, cluster, facts, client).addTo(routes, settings.bodies());
                  cluster.addTo(routes, own);
                }));
    // Closed first, so that others lead while the requests in flight finish.
    parts.register(cluster::resignAll);
    LoggerFactory.getLogger(WorkerServer.class)
        .info(
            "KittenFS worker {} listens on {}, {}, data in {}, {} LevelDB, fsync {}",
            NodeVersion.withJava(),
            url.last(),
            identity.index().map(index -> "index " + index).orElse("no index yet"),
            data,
            engine.name(),
            WireName.of(settings.fsync()));
    registration.get().map(parts::register).ifPresent(Registration::start);
    parts.register(stores.limitWaitForClock()::cancel);
    cluster.start();
    parts
        .register(
            new PurgeOrders(data, new TokenPurge(new RoutedKeys(cluster.client())), scheduler))
        .start();
    return new WorkerServer(parts, url, own, cluster, http, registration.get(), port.url().port());
  }

  /**
   * Refuses to start with a directory while a node of its cluster runs a release that is too old.
   * Changes nothing.
   *
   * @throws KittenException CONFLICT, with the ways to upgrade
   */
  public static void requireSupportedPeers(
      WorkerSettings settings, Path data, WorkerMachine machine) throws IOException {
    Optional<ClusterView> view = ReleaseCheck.viewToCheck(data);
    if (view.isEmpty()) {
      return;
    }
    Scheduler scheduler = machine.base().scheduler();
    try (NodeTls tls = new NodeTls(settings.http().tls(), scheduler);
        NodeClient client =
            new NodeClient(
                () -> view.map(ClusterView::cluster),
                settings.http().secret(),
                machine.base().connect(tls),
                scheduler)) {
      Optional<KittenException> refusal =
          new ReleaseCheck(client).refusal(view.get(), settings.masters());
      if (refusal.isPresent()) {
        throw refusal.get();
      }
    }
  }

  /** The URL under which other nodes reach this worker. */
  public String url() {
    return url.last().toString();
  }

  /** This worker's view of its cluster. */
  public ClusterView view() {
    return cluster.view();
  }

  WorkerIdentity identity() {
    return cluster.identity();
  }

  /** As {@link StoredData#hasFailed}. */
  boolean hasFailed() {
    return cluster.stored().hasFailed(own);
  }

  /** This worker's stores of cluster keys. */
  Replicas replicas() {
    return cluster.replicas();
  }

  /** The port on which this worker listens. */
  int port() {
    return port;
  }

  /** All routes of this worker, as {@link Port.Service#routes} returns them. */
  List<String> routes() {
    return http.routes();
  }

  /**
   * Tells the master that this worker stops, and sends no more heartbeats. Its stores stay open
   * until {@link #close}.
   */
  public void deregister() {
    registration.ifPresent(Registration::close);
  }

  /**
   * Accepts no more requests, waits for those in flight and closes all parts, even if one of them
   * fails. Idempotent.
   */
  @Override
  public void close() throws IOException {
    parts.close();
  }
}
