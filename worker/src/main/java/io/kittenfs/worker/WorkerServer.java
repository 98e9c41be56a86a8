package io.kittenfs.worker;

import com.google.common.io.Closer;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.AdmittedTokens;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.cluster.Jitter;
import io.kittenfs.cluster.RoutedKeys;
import io.kittenfs.cluster.TokenUses;
import io.kittenfs.cluster.map.ViewAge;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.server.Port;
import io.kittenfs.http.server.RecentLinesRoute;
import io.kittenfs.kv.ApiDescription;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.tasks.Openable;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.text.WireName;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.worker.disk.DiskHealth;
import io.kittenfs.worker.disk.WorkerDisk;
import io.kittenfs.worker.groups.Replicas;
import io.kittenfs.worker.groups.storage.OpenableStore;
import io.kittenfs.worker.registration.AccessAfterStart;
import io.kittenfs.worker.registration.Registration;
import io.kittenfs.worker.registration.RegistrationHooks;
import io.kittenfs.worker.registration.ReleaseCheck;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** A running worker: its parts wired together. Safe for use by many threads. */
public final class WorkerServer implements Closeable {
  private final Closer openedResources;
  private final WorkerParts parts;
  private final OpenableStore nodeLocal;
  private final ClusterParts cluster;
  private final Port.Service http;

  /** Empty for a worker without a master, and during the start. */
  private volatile Optional<Registration> registration = Optional.empty();

  private WorkerServer(Closer openedResources, WorkerParts parts, Consumer<String> mustStop)
      throws IOException {
    this.openedResources = openedResources;
    this.parts = parts;
    nodeLocal =
        openedResources.register(new OpenableStore(parts.stores::openNodeLocal, parts.scheduler));
    nodeLocal.open();
    cluster =
        openedResources.register(
            new ClusterParts(parts, () -> registration.ifPresent(Registration::heartbeatSoon)));
    parts.keys = cluster.client();
    cluster.manager().open();
    StoredData stored = cluster.storedData();
    openedResources.register(
        parts.disk.startMeasuringUse(
            () -> WorkerDisk.totalBytes(stored.spaceUse(nodeLocal)) + stored.cacheStats().bytes(),
            parts.scheduler));
    openedResources.register(parts.machine.local().add(cluster.keys()));
    openedResources.register(
        parts
            .machine
            .local()
            .histograms()
            .add(parts.identity::index, parts.stores.commits()::histograms));
    registration = newRegistration(mustStop);
    http = openedResources.register(serve());
    // Registered after the server, so it runs before the server closes: other workers take over
    // the leadership while the requests in flight finish.
    openedResources.register(cluster::handOverAllLeaderships);
    LoggerFactory.getLogger(WorkerServer.class)
        .info(
            "KittenFS {} for one disk listens on {}, {}, data in {}, {} LevelDB, fsync {}",
            NodeVersion.withJava(),
            parts.url.lastFoundUrl(),
            parts.identity.index().map(index -> "index " + index).orElse("no index yet"),
            parts.stores.data(),
            parts.stores.engine().name(),
            WireName.of(parts.settings.fsync()));
    registration.map(openedResources::register).ifPresent(Registration::start);
    openedResources.register(parts.stores.limitWaitForClock()::cancel);
    cluster.start();
    TokenPurge purge = new TokenPurge(new RoutedKeys(cluster.client()));
    openedResources.register(new PurgeOrders(parts.stores.data(), purge, parts.scheduler)).start();
  }

  private Optional<Registration> newRegistration(Consumer<String> onMustStop) {
    RegistrationHooks hooks =
        new RegistrationHooks(
            parts.url::findAgain,
            () -> cluster.storedData().usageStats(nodeLocal),
            () -> cluster.report(nodeLocal),
            cluster::onHeartbeatReply,
            onMustStop);
    Registration.HeartbeatTiming pace =
        Registration.HeartbeatTiming.every(
            parts.settings.heartbeat(), new Jitter(parts.machine.base().random()));
    return cluster
        .masters()
        .map(masters ->
            new Registration(
                parts.identity, parts.client, masters, hooks, pace, parts.clock, parts.scheduler));
  }

  private Port.Service serve() {
    WorkerSettings settings = parts.settings;
    WorkerFacts facts =
        new WorkerFacts(
            parts.identity,
            parts.url,
            registration,
            parts.stores,
            parts.disk,
            parts.clock.instant());
    TokenUses uses =
        openedResources.register(
            new TokenUses(
                report ->
                    cluster
                        .masters()
                        .ifPresent(masters ->
                            TokenUses.send(parts.client.http(), masters.current(), report)),
                parts.clock,
                parts.scheduler));
    AccessAfterStart access =
        new AccessAfterStart(
            parts.identity, settings.masters().isEmpty(), parts.scheduler::nanoTime);
    ViewAge viewAge =
        openedResources.register(
            new ViewAge(
                parts.identity::lastReceivedView,
                () -> registration.map(Registration::followsActingMaster).orElse(true),
                parts.client.http()));
    AccessControl control =
        new AccessControl(
            settings.http().secret(),
            settings.http().s3().root(),
            new AdmittedTokens(access::tokens, settings.http().s3().openId()),
            access::rules,
            viewAge::requireCurrent,
            uses::add,
            parts.clock,
            parts.scheduler);
    return parts.port.serve(
        parts.tls,
        parts.identity::self,
        control,
        routes -> {
          ApiDescription.addTo(routes);
          RecentLinesRoute.addTo(routes);
          new WorkerRoutes(nodeLocal, cluster, facts, parts.client)
              .addTo(routes, settings.bodies());
          cluster.addTo(routes, nodeLocal);
        });
  }

  /**
   * Binds the port, opens the stores, starts to answer requests and, with a master, to register.
   *
   * @param onMustStop called on its own thread, with a message for the operator, when the master
   *     says that this worker must stop
   * @throws IOException when the data directory cannot be used
   * @throws KittenException when another process uses the directory or the port
   */
  public static WorkerServer start(
      WorkerSettings settings, InstantSource clock, Consumer<String> onMustStop)
      throws IOException {
    return start(settings, clock, onMustStop, WorkerMachine.ofSystem());
  }

  /** Starts a worker on the given machine, whose other nodes use the worker's stores directly. */
  public static WorkerServer start(
      WorkerSettings settings,
      InstantSource clock,
      Consumer<String> onMustStop,
      WorkerMachine machine)
      throws IOException {
    DiskHealth unchecked =
        new DiskHealth(machine.fileSystems(), machine.base().scheduler()::nanoTime, () -> {});
    return start(
        settings,
        clock,
        onMustStop,
        machine,
        new Supervision(unchecked, Optional.empty(), true, directory -> {}));
  }

  /**
   * The additional settings and callbacks with which a {@link WorkerSupervisor} starts a worker.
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
      Consumer<String> onMustStop,
      WorkerMachine machine,
      Supervision supervision)
      throws IOException {
    Closer opened = Closer.create();
    try {
      return new WorkerServer(
          opened, new WorkerParts(settings, clock, machine, supervision, opened), onMustStop);
    } catch (IOException | RuntimeException e) {
      try (opened) {
        throw e;
      }
    }
  }

  /**
   * Refuses to start with a directory while a node of its cluster, or a master that it should join,
   * runs a release that is too old. Changes nothing.
   *
   * @throws KittenException CONFLICT, with the ways to upgrade
   */
  public static void requireSupportedPeers(
      WorkerSettings settings, Path dataDirectory, WorkerMachine machine) throws IOException {
    Optional<ClusterView> view = ReleaseCheck.viewToCheck(dataDirectory);
    if (view.isEmpty() || (view.get().cluster() == null && settings.masters().isEmpty())) {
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
    return parts.url.lastFoundUrl().toString();
  }

  /** This worker's view of its cluster. */
  public ClusterView view() {
    return cluster.view();
  }

  /** Whether the other members of its groups cannot count on this worker yet. */
  public boolean isStarting() {
    return view().slots().slotCountOf(SlotTable.NO_OWNER) > 0 || cluster.hasStartingReplicas();
  }

  WorkerIdentity identity() {
    return cluster.identity();
  }

  /**
   * Whether a store without other copies refuses writes because its disk failed ({@link
   * StoredData#hasFailed}).
   */
  boolean hasFailed() {
    return cluster.storedData().hasFailed(nodeLocal);
  }

  /** This worker's stores of cluster keys. */
  Replicas replicas() {
    return cluster.replicas();
  }

  /** The port on which this worker listens. */
  int port() {
    return parts.port.url().port();
  }

  /** All routes of this worker, as {@link Port.Service#routes} returns them. */
  public List<String> routes() {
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
    openedResources.close();
  }
}
