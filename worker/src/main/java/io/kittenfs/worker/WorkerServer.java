package io.kittenfs.worker;

import com.google.common.io.Closer;
import io.kittenfs.api.ApiDescription;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.client.NodeClient;
import io.kittenfs.client.routed.Jitter;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.http.server.Port;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.worker.groups.GroupReplica;
import io.kittenfs.worker.groups.OpenableStore;
import io.kittenfs.worker.moves.MoveObserver;
import io.kittenfs.worker.registration.Registration;
import io.kittenfs.worker.registration.RegistrationHooks;
import io.kittenfs.worker.registration.WorkerClock;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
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
  private final Port.Service http;
  private final int port;

  private WorkerServer(
      Closer parts, AdvertisedUrl url, ClusterParts cluster, Port.Service http, int port) {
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
    return start(settings, clock, mustStop, MoveObserver.NONE);
  }

  /**
   * As above, with an observer of moves.
   *
   * @param mustStop called on its own thread, with a message for the operator, when the master says
   *     that this worker must stop
   * @param observer receives the steps of moves from this worker
   * @throws IOException when the data directory cannot be used
   * @throws KittenException when another process uses the directory or the port
   */
  static WorkerServer start(
      WorkerSettings settings,
      InstantSource clock,
      Consumer<String> mustStop,
      MoveObserver observer)
      throws IOException {
    return start(settings, clock, mustStop, observer, WorkerMachine.ofSystem());
  }

  /** As above, with the given network, disk and clock. */
  static WorkerServer start(
      WorkerSettings settings,
      InstantSource clock,
      Consumer<String> mustStop,
      MoveObserver observer,
      WorkerMachine machine)
      throws IOException {
    Closer parts = Closer.create();
    try {
      return start(settings, clock, mustStop, observer, machine, parts);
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
      MoveObserver observer,
      WorkerMachine machine,
      Closer parts)
      throws IOException {
    // Before there is any directory: a node that cannot listen leaves none behind.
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
    Engine engine = machine.base().engine(settings.engine(), data);
    WorkerClock clock = new WorkerClock(wall, scheduler::nanoTime);
    WorkerIdentity identity =
        WorkerIdentity.start(data, engine.name(), clock, machine.base()::newUuid);
    NodeClient client =
        parts.register(
            new NodeClient(
                identity::cluster,
                settings.http().secret(),
                machine.base().connect(tls),
                scheduler));
    StoreOpener stores =
        new StoreOpener(
            data,
            engine,
            settings,
            clock,
            () -> machine.usableBytes().applyAsLong(data),
            new AtomicReference<>(),
            new LogMetrics(),
            scheduler,
            machine.base().random());
    OpenableStore own = parts.register(new OpenableStore(stores::own, scheduler));
    own.open();
    // The two need each other; nothing uses this before it is set.
    AtomicReference<MasterLink> link = new AtomicReference<>();
    Runnable tellMaster =
        () ->
            Optional.ofNullable(link.get())
                .ifPresent(master -> master.registration().heartbeatSoon());
    ClusterParts cluster =
        parts.register(
            new ClusterParts(identity, client, tls, stores, observer, tellMaster, machine));
    cluster.open();
    settings
        .master()
        .map(
            master ->
                new MasterLink(
                    master,
                    client,
                    new Registration(
                        identity,
                        client,
                        master,
                        new RegistrationHooks(
                            url::findAgain,
                            () -> figures(own, cluster),
                            () -> cluster.report(own),
                            cluster::replied,
                            mustStop),
                        Registration.Pace.every(
                            settings.heartbeat(), new Jitter(machine.base().random())),
                        clock,
                        scheduler)))
        .ifPresent(link::set);

    NodeContext context = new NodeContext(url, Optional.ofNullable(link.get()));
    WorkerFacts facts =
        new WorkerFacts(identity, context, engine.name(), settings.fsync(), data, clock);
    CloneRoutes clones =
        new CloneRoutes(own, new PeerDirectory(identity, client, settings.master()), client);
    WorkerRoutes worker = new WorkerRoutes(own, cluster, identity, facts, context);
    Port.Service http =
        parts.register(
            port.serve(
                tls,
                identity::self,
                new AccessControl(settings.http().secret(), identity::tokens, clock),
                routes -> {
                  ApiDescription.addTo(routes);
                  worker.addTo(routes, settings.bodies(), clones, stores.commits());
                  cluster.addTo(routes, own);
                }));
    // Closed first, so that others lead while the requests in flight finish.
    parts.register(cluster::handOver);
    LoggerFactory.getLogger(WorkerServer.class)
        .info(
            "KittenFS worker {} listens on {}, {}, data in {}, {} LevelDB, fsync {}",
            NodeVersion.withJava(),
            url.last(),
            identity.index().map(index -> "index " + index).orElse("no index yet"),
            data,
            engine.name(),
            WorkerFacts.wireName(settings.fsync()));
    context
        .master()
        .map(MasterLink::registration)
        .map(parts::register)
        .ifPresent(Registration::start);
    cluster.start();
    return new WorkerServer(parts, url, cluster, http, port.url().port());
  }

  private static UsageStats figures(OpenableStore own, ClusterParts cluster) {
    AtomicReference<UsageStats> figures = new AtomicReference<>();
    try {
      own.with(store -> figures.set(NodeLocalEntries.figures(store)));
      if (cluster.store().isOpen()) {
        cluster
            .store()
            .with(store -> figures.set(NodeLocalEntries.withCluster(figures.get(), store, true)));
      }
      for (GroupReplica replica : cluster.replicas().all()) {
        if (replica.isOpen()) {
          replica.with(
              store ->
                  figures.set(NodeLocalEntries.withCluster(figures.get(), store, replica.leads())));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return figures.get();
  }

  /** The URL under which other nodes reach it. */
  String url() {
    return url.last().toString();
  }

  /** The store of its solo group. */
  SoloStore cluster() {
    return cluster.store();
  }

  /** The port on which it listens. */
  int port() {
    return port;
  }

  /** All its routes, as {@link Port.Service#routes} returns them. */
  List<String> routes() {
    return http.routes();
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
