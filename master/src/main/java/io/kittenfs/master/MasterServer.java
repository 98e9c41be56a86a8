package io.kittenfs.master;

import com.google.common.collect.Maps;
import com.google.common.io.Closer;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.AdmittedTokens;
import io.kittenfs.access.routes.CredentialRoutes;
import io.kittenfs.access.routes.NewTokens;
import io.kittenfs.access.routes.TokenRoutes;
import io.kittenfs.access.routes.TokenUseRoutes;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.Jitter;
import io.kittenfs.cluster.RoutedKeys;
import io.kittenfs.cluster.TokenUses;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.cluster.map.UnreachableWorkers;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.DirectoryLock;
import io.kittenfs.files.PrivateDirectory;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.server.Port;
import io.kittenfs.http.server.Routes;
import io.kittenfs.kv.ApiDescription;
import io.kittenfs.kv.KeyProtocols;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.FailoverDatabase;
import io.kittenfs.machine.Machine;
import io.kittenfs.machine.SystemMachine;
import io.kittenfs.master.events.EventHistory;
import io.kittenfs.master.events.StatsHistory;
import io.kittenfs.master.health.BucketWatch;
import io.kittenfs.master.health.ConnectionFaults;
import io.kittenfs.master.health.Readiness;
import io.kittenfs.master.membership.WorkerProbe;
import io.kittenfs.master.node.ExpirySweep;
import io.kittenfs.master.node.Heartbeats;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.node.MasterStore;
import io.kittenfs.master.node.PeopleSweep;
import io.kittenfs.master.node.ProblemWatch;
import io.kittenfs.master.node.StoreReopener;
import io.kittenfs.master.node.ViewPropagation;
import io.kittenfs.master.notify.Notifier;
import io.kittenfs.master.registry.Registry;
import io.kittenfs.master.routes.AdminRoutes;
import io.kittenfs.master.routes.BacklogRoutes;
import io.kittenfs.master.routes.Console;
import io.kittenfs.master.routes.EventRoutes;
import io.kittenfs.master.routes.GroupRoutes;
import io.kittenfs.master.routes.LiveFeeds;
import io.kittenfs.master.routes.MasterProxy;
import io.kittenfs.master.routes.MembershipRoutes;
import io.kittenfs.master.routes.NodeLocalKeyRoutes;
import io.kittenfs.master.routes.RebalanceRoutes;
import io.kittenfs.master.routes.RuleConfirmation;
import io.kittenfs.master.routes.RuleRoutes;
import io.kittenfs.master.routes.SettingsRoutes;
import io.kittenfs.master.routes.StandbyRoutes;
import io.kittenfs.master.routes.WorkerFanOut;
import io.kittenfs.master.routes.WorkerListRoutes;
import io.kittenfs.master.standby.Role;
import io.kittenfs.model.cluster.ThreadBudget;
import io.kittenfs.s3.S3Routes;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.ThreadShare;
import io.kittenfs.text.WireName;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.Traffic;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** A running master: its parts wired together. Safe for use by many threads. */
public final class MasterServer implements Closeable {
  private static final int MAX_CONCURRENT_CALLS = 32;
  private static final Duration HEALTH_DEADLINE = Duration.ofSeconds(5);

  /** With the usual pause, the master connects to each worker every ten seconds. */
  private static final int PAUSES_BETWEEN_CHECKS = 50;

  private final Closer parts;
  private final MasterNode node;
  private final Port.Service http;
  private final MasterProxy proxy;
  private final String url;

  private MasterServer(
      Closer parts, MasterNode node, MasterProxy proxy, Port.Service http, String url) {
    this.proxy = proxy;
    this.url = url;
    this.parts = parts;
    this.node = node;
    this.http = http;
  }

  /**
   * Takes the port, opens the store and starts to answer.
   *
   * @throws IOException when the data directory cannot be used
   * @throws KittenException when another process uses the directory or the port
   */
  public static MasterServer start(MasterSettings settings, InstantSource clock)
      throws IOException {
    return start(settings, clock, new SystemMachine(), new LocalWorkers());
  }

  /**
   * Starts a master on the given machine.
   *
   * @param local the workers in this process, whose stores the master uses directly
   */
  public static MasterServer start(
      MasterSettings settings, InstantSource clock, Machine machine, LocalWorkers local)
      throws IOException {
    return start(settings, clock, machine, local, Optional.empty());
  }

  /**
   * Starts the master of a server.
   *
   * @param disks the disks among which the registry moves if one fails; empty unless the server has
   *     several
   */
  public static MasterServer start(
      MasterSettings settings,
      InstantSource clock,
      Machine machine,
      LocalWorkers local,
      Optional<FailoverDatabase.Places> disks)
      throws IOException {
    Closer parts = Closer.create();
    try {
      return start(settings, clock, machine, local, disks, parts);
    } catch (IOException | RuntimeException e) {
      try (parts) {
        throw e;
      }
    }
  }

  private static MasterServer start(
      MasterSettings settings,
      InstantSource clock,
      Machine machine,
      LocalWorkers local,
      Optional<FailoverDatabase.Places> disks,
      Closer parts)
      throws IOException {
    // The port is taken first, so that a node that cannot listen leaves no directory behind.
    Port port = parts.register(machine.listen(settings.http()));
    Scheduler scheduler = machine.scheduler();
    NodeTls tls = parts.register(new NodeTls(settings.http().tls(), scheduler));
    // Held as long as the process runs, also while the store is closed.
    parts.register(DirectoryLock.acquire(settings.data()));
    if (settings.http().secret().isPresent()) {
      PrivateDirectory.restrict(settings.data());
    }
    Engine engine = machine.engine(settings.engine(), settings.data());
    // Client and node need each other. The reference is set before the first request.
    AtomicReference<MasterNode> itself = new AtomicReference<>();
    NodeClient client =
        parts.register(
            new NodeClient(
                () -> itself.get().self().cluster(),
                settings.http().secret(),
                machine.connect(tls),
                scheduler));
    Executor calls = new ThreadShare(scheduler.threads("master-call"), MAX_CONCURRENT_CALLS);
    EventHistory history = new EventHistory(clock);
    // These two references are also set later, once the routes and the proxy exist.
    AtomicReference<Supplier<Traffic>> traffic = new AtomicReference<>(() -> Traffic.NONE);
    AtomicReference<MasterProxy> ownProxy = new AtomicReference<>();
    StatsHistory figures = new StatsHistory(clock, () -> traffic.get().get());
    ConnectionFaults connections =
        new ConnectionFaults(
            worker -> client.askHealth(worker, HEALTH_DEADLINE),
            () -> tls.endingSoon(clock.instant()),
            scheduler::nanoTime,
            settings.times().pause().multipliedBy(PAUSES_BETWEEN_CHECKS));
    MasterNode node =
        parts.register(
            new MasterNode(
                new MasterStore.Dependencies(
                    settings,
                    disks
                        .map(places -> FailoverDatabase.engine(engine, places, scheduler))
                        .orElse(engine),
                    disks.isPresent()
                        ? new SpaceGuard(() -> Long.MAX_VALUE, 0)
                        : SpaceGuard.of(
                            settings.data(), Math.min(settings.minFree(), Registry.MIN_FREE)),
                    clock,
                    machine::newUuid,
                    history,
                    figures,
                    settings.join().at(port.url()),
                    client,
                    () -> ownProxy.get().abortAll(),
                    connections,
                    scheduler)));
    itself.set(node);
    MasterProxy proxy = new MasterProxy(node, client.http());
    ownProxy.set(proxy);
    Heartbeats heartbeats = new Heartbeats(node, new WorkerProbe(client));
    // Separate limits: feeds of events stay open, and must leave room for those of rebalances.
    LiveFeeds ofEvents = new LiveFeeds(ThreadBudget.FEEDS / 2, node::answersItself, scheduler);
    LiveFeeds ofRebalances = new LiveFeeds(ThreadBudget.FEEDS / 2, node::answersItself, scheduler);
    String fsync = WireName.of(settings.fsync());
    node.open();
    if (disks.isEmpty()) {
      parts.register(new StoreReopener(node, settings.data(), machine)).start();
    }
    // This client uses the last known map while the store is closed.
    ClusterClient keys =
        new ClusterClient(
            client,
            new MapCache(node::view),
            List::of,
            local,
            new UnreachableWorkers(clock, node::downSince, ClusterClient.TIMEOUT),
            new Jitter(machine.random()));
    ViewPropagation propagation = new ViewPropagation(client, scheduler);
    ExpirySweep expiry =
        parts.register(
            new ExpirySweep(
                node, new RoutedKeys(keys), history, settings.keepDeleted(), scheduler));
    RuleConfirmation confirmation = new RuleConfirmation(node, new RoutedKeys(keys), scheduler);
    Notifier notifier =
        parts.register(
            new Notifier(
                node,
                new RoutedKeys(keys),
                keys.feeds(),
                Maps.transformValues(
                    settings.http().s3().webhooks(),
                    target -> () -> machine.webhook(target, clock)),
                machine.maxWaitingEvents(),
                history,
                scheduler));
    RuleRoutes rules =
        new RuleRoutes(node, proxy, propagation, confirmation, settings, notifier, expiry::wake);
    BucketWatch buckets =
        parts.register(
            new BucketWatch(() -> node.view().prefixRules(), new RoutedKeys(keys), scheduler));
    ProblemWatch problems =
        new ProblemWatch(
            node, buckets, notifier::problems, settings.http().importing(), history, scheduler);
    AdmittedTokens tokens = new AdmittedTokens(node::tokens, settings.http().s3().openId());
    parts.register(new PeopleSweep(node, propagation, tokens::leaves, machine.random(), scheduler));
    TokenUseRoutes useRoutes = new TokenUseRoutes(node, client.http());
    TokenUses uses = parts.register(new TokenUses(useRoutes::report, clock, scheduler));
    Port.Service http =
        parts.register(
            port.serve(
                tls,
                node::self,
                new AccessControl(
                    settings.http().secret(),
                    settings.http().s3().root(),
                    tokens,
                    node::rules,
                    uses::add,
                    clock),
                routes -> {
                  traffic.set(routes.traffic());
                  Routes forwarded = routes.wrappedBy(proxy::toActing);
                  routes.onMisdirected(
                      exchange -> connections.misdirected(exchange, routes.control()));
                  ApiDescription.addTo(routes);
                  Console.addTo(routes, clock);
                  new CredentialRoutes(routes.control(), tls, settings.http().s3()).addTo(routes);
                  new StandbyRoutes(node, figures, problems).addTo(routes, forwarded);
                  new AdminRoutes(
                          node,
                          proxy,
                          routes.control(),
                          figures,
                          buckets,
                          problems,
                          settings.http().importing(),
                          clock,
                          engine.name(),
                          fsync)
                      .addTo(routes);
                  routes
                      .openTo(Access.EVERYBODY)
                      .getReadyHere(
                          () -> {
                            node.requireRegistry();
                            keys.serving().require();
                          });
                  WorkerListRoutes workerList =
                      new WorkerListRoutes(node, heartbeats, figures, client);
                  local.setMaster(workerList::answerLocally);
                  workerList.addTo(forwarded, routes.wrappedBy(proxy::atOnce));
                  new MembershipRoutes(node, client).addTo(forwarded);
                  new GroupRoutes(node, client).addTo(forwarded);
                  new RebalanceRoutes(node, client, ofRebalances).addTo(forwarded);
                  new TokenRoutes(
                          node,
                          tokens,
                          new NewTokens(machine.random(), Bulkhead.forLogins(scheduler)),
                          propagation,
                          settings)
                      .addTo(forwarded);
                  useRoutes.addTo(forwarded.openTo(Access.NODES));
                  new EventRoutes(history, ofEvents).addTo(forwarded);
                  new BacklogRoutes(notifier).addTo(forwarded);
                  rules.addTo(forwarded.openTo(Access.NODES));
                  new SettingsRoutes(
                          node,
                          settings,
                          new RoutedKeys(keys),
                          propagation,
                          confirmation,
                          notifier,
                          expiry::wake,
                          machine.random())
                      .addTo(forwarded);
                  new KeyProtocols(
                          keys,
                          rules,
                          settings.http().s3(),
                          () ->
                              disks
                                  .map(places -> places.current().getParent())
                                  .orElse(settings.data()),
                          clock,
                          machine.random())
                      .addTo(routes, S3Routes::addTo);
                  new NodeLocalKeyRoutes(node, new WorkerFanOut(client, calls)).addTo(forwarded);
                }));
    if (!settings.newCluster()) {
      node.beginGraceIfEmpty();
    }
    // These three are closed before the HTTP service, which would wait for open feeds.
    parts.register(proxy);
    parts.register(ofEvents);
    parts.register(ofRebalances);
    parts.register(problems).start();
    MasterServer server = new MasterServer(parts, node, proxy, http, port.url().toString());
    LoggerFactory.getLogger(MasterServer.class)
        .info(
            "KittenFS master {} listens on {}, data in {}, {} LevelDB, fsync {}",
            NodeVersion.withJava(),
            server.url(),
            settings.data(),
            engine.name(),
            fsync);
    return server;
  }

  /** The URL at which this master listens. */
  public String url() {
    return url;
  }

  /** Why not every key of the cluster can be read and written here now; empty if all can. */
  public Optional<String> whyNotReady() {
    Role role = role();
    if (role.answersItself()) {
      return node.use(store -> Readiness.problem(store.facts()));
    }
    if (role.target() == null) {
      return Optional.of(role.reason());
    }
    try {
      node.requireRegistry();
      Object unused = proxy.fetch("/ready");
      return Optional.empty();
    } catch (KittenException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** This master's view of its cluster. */
  public ClusterView view() {
    return node.view();
  }

  /** The role of this master. */
  public Role role() {
    return node.use(MasterStore::election).role();
  }

  /** All routes of this master; see {@link Port.Service#routes}. */
  List<String> routes() {
    return http.routes();
  }

  /**
   * Stops accepting requests, waits for those in progress, then saves and closes the store. Each
   * step runs even if another one fails. Idempotent.
   */
  @Override
  public void close() throws IOException {
    parts.close();
  }
}
