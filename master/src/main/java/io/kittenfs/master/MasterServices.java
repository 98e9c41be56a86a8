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
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.Jitter;
import io.kittenfs.cluster.RoutedKeys;
import io.kittenfs.cluster.TokenUses;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.cluster.map.UnreachableWorkers;
import io.kittenfs.cluster.map.ViewAge;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.server.Port;
import io.kittenfs.http.server.Routes;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.kv.ApiDescription;
import io.kittenfs.kv.KeyProtocols;
import io.kittenfs.machine.Machine;
import io.kittenfs.master.health.BucketWatch;
import io.kittenfs.master.membership.WorkerProbe;
import io.kittenfs.master.node.ExpirySweep;
import io.kittenfs.master.node.Heartbeats;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.node.PeopleSweep;
import io.kittenfs.master.node.ProblemWatch;
import io.kittenfs.master.node.ViewPropagation;
import io.kittenfs.master.notify.Notifier;
import io.kittenfs.master.routes.AdminRoutes;
import io.kittenfs.master.routes.BacklogRoutes;
import io.kittenfs.master.routes.Console;
import io.kittenfs.master.routes.EventRoutes;
import io.kittenfs.master.routes.GroupRoutes;
import io.kittenfs.master.routes.LiveFeeds;
import io.kittenfs.master.routes.MembershipRoutes;
import io.kittenfs.master.routes.NodeLocalKeyRoutes;
import io.kittenfs.master.routes.RebalanceRoutes;
import io.kittenfs.master.routes.RuleConfirmation;
import io.kittenfs.master.routes.RuleRoutes;
import io.kittenfs.master.routes.SettingsRoutes;
import io.kittenfs.master.routes.StandbyRoutes;
import io.kittenfs.master.routes.TraceRoute;
import io.kittenfs.master.routes.WorkerFanOut;
import io.kittenfs.master.routes.WorkerListRoutes;
import io.kittenfs.model.cluster.ThreadBudget;
import io.kittenfs.s3.S3Routes;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.text.WireName;
import io.kittenfs.transport.NodeClient;
import java.io.IOException;
import java.util.List;

/** The background jobs of a master and its routes, wired together. */
final class MasterServices {
  private final MasterParts parts;
  private final MasterSettings settings;
  private final MasterNode node;
  private final LocalWorkers local;
  private final ClusterClient keys;
  private final ViewPropagation propagation;
  private final ExpirySweep expiry;
  private final RuleConfirmation confirmation;
  private final Notifier notifier;
  private final BucketWatch buckets;
  private final ProblemWatch problems;
  private final AdmittedTokens tokens;
  private final TokenUseRoutes tokenUseRoutes;
  private final TokenUses tokenUses;

  // Event streams and rebalance streams have separate limits. Event streams stay open for a long
  // time, and would otherwise leave no room for clients that watch a rebalance.
  private final LiveFeeds eventFeeds;
  private final LiveFeeds rebalanceFeeds;

  /**
   * Starts the jobs.
   *
   * @param opened receives each resource that must be closed when the master stops
   */
  MasterServices(MasterParts parts, LocalWorkers local, Closer opened) {
    this.parts = parts;
    this.local = local;
    settings = parts.settings;
    node = parts.node;
    Machine machine = parts.machine;
    Scheduler scheduler = parts.scheduler;
    eventFeeds =
        new LiveFeeds(
            ThreadBudget.THREADS_FOR_FEEDS / 2, node::answersWithoutForwarding, scheduler);
    rebalanceFeeds =
        new LiveFeeds(
            ThreadBudget.THREADS_FOR_FEEDS / 2, node::answersWithoutForwarding, scheduler);
    // This client uses the last known map while the store is closed.
    keys =
        new ClusterClient(
            parts.client,
            new MapCache(node::view),
            List::of,
            local,
            new UnreachableWorkers(parts.clock, node::downSince, ClusterClient.TIMEOUT),
            new Jitter(machine.random()));
    RoutedKeys routed = new RoutedKeys(keys);
    propagation = new ViewPropagation(parts.client, scheduler);
    expiry =
        opened.register(
            new ExpirySweep(node, routed, parts.history, settings.keepDeleted(), scheduler));
    confirmation = new RuleConfirmation(node, routed, scheduler);
    notifier =
        opened.register(
            new Notifier(
                node,
                routed,
                keys.feeds(),
                Maps.transformValues(
                    settings.http().s3().webhooks(),
                    target -> () -> machine.webhook(target, parts.clock)),
                machine.maxWaitingEvents(),
                parts.history,
                scheduler));
    buckets = opened.register(new BucketWatch(() -> node.view().settings(), routed, scheduler));
    problems =
        new ProblemWatch(
            node,
            buckets,
            notifier::problems,
            settings.http().importing(),
            settings.backups(),
            parts.history,
            parts.statsHistory,
            scheduler);
    tokens = new AdmittedTokens(node::tokens, settings.http().s3().openId());
    opened.register(
        new PeopleSweep(node, propagation, tokens::admitsUnchanged, machine.random(), scheduler));
    tokenUseRoutes = new TokenUseRoutes(node, parts.client.http());
    tokenUses = opened.register(new TokenUses(tokenUseRoutes::report, parts.clock, scheduler));
  }

  /** Begins to answer requests, and to watch for problems. */
  Port.Service serve(Closer openResources) throws IOException {
    HttpSettings http = settings.http();
    ViewAge viewAge =
        openResources.register(
            new ViewAge(node::view, node::hasLatestDecisions, parts.client.http()));
    AccessControl control =
        new AccessControl(
            http.secret(),
            http.s3().root(),
            tokens,
            node::rules,
            viewAge::requireCurrent,
            tokenUses::add,
            parts.clock,
            parts.scheduler);
    Port.Service service =
        openResources.register(parts.port.serve(parts.tls, node::self, control, this::addTo));
    if (!settings.newCluster()) {
      node.beginGraceIfEmpty();
    }
    // These three are closed before the HTTP service, which would wait for open feeds.
    openResources.register(parts.proxy);
    openResources.register(eventFeeds);
    openResources.register(rebalanceFeeds);
    openResources.register(problems).start();
    return service;
  }

  private void addTo(Routes routes) {
    parts.traffic = routes.traffic();
    Routes forwarded = routes.wrappedBy(parts.proxy::forwardingToActing);
    routes.onMisdirected(
        exchange -> parts.connectionFaults.recordMisdirectedRequest(exchange, routes.control()));
    ApiDescription.addTo(routes);
    Console.addTo(routes, parts.clock);
    new CredentialRoutes(routes.control(), parts.tls, settings.http().s3()).addTo(routes);
    addClusterRoutes(routes, forwarded);
    addStoreRoutes(routes, forwarded);
  }

  private void addClusterRoutes(Routes routes, Routes forwardedRoutes) {
    NodeClient client = parts.client;
    new StandbyRoutes(node, parts.statsHistory, problems).addTo(routes, forwardedRoutes);
    TraceRoute.addTo(routes, node, client.http());
    new AdminRoutes(
            node,
            parts.proxy,
            routes.control(),
            parts.statsHistory,
            buckets,
            problems,
            settings.http().importing(),
            settings.backups(),
            parts.clock,
            parts.engine.name(),
            WireName.of(settings.fsync()))
        .addTo(routes, local);
    routes
        .openTo(Access.EVERYBODY)
        .getLocalReadiness(() -> {
          node.requireRegistry();
          keys.servingCheck().requireServing();
          local.requireStarted();
        });
    Heartbeats heartbeats = new Heartbeats(node, new WorkerProbe(client));
    WorkerListRoutes workerList =
        new WorkerListRoutes(node, heartbeats, parts.statsHistory, client);
    local.setMaster(workerList::answerLocally);
    workerList.addTo(forwardedRoutes, routes.wrappedBy(parts.proxy::forwardingWithoutWait));
    new MembershipRoutes(node, client).addTo(forwardedRoutes);
    new GroupRoutes(node, client).addTo(forwardedRoutes);
    new RebalanceRoutes(node, client, rebalanceFeeds).addTo(forwardedRoutes);
  }

  private void addStoreRoutes(Routes routes, Routes forwardedRoutes) {
    Machine machine = parts.machine;
    NewTokens newTokens = new NewTokens(machine.random(), Bulkhead.forLogins(parts.scheduler));
    new TokenRoutes(node, tokens, newTokens, propagation, settings).addTo(forwardedRoutes);
    tokenUseRoutes.addTo(forwardedRoutes.openTo(Access.NODES));
    new EventRoutes(parts.history, eventFeeds).addTo(forwardedRoutes);
    new BacklogRoutes(notifier).addTo(forwardedRoutes);
    RuleRoutes rules =
        new RuleRoutes(
            node, parts.proxy, propagation, confirmation, settings, notifier, expiry::wake);
    rules.addTo(forwardedRoutes.openTo(Access.NODES));
    new SettingsRoutes(
            node,
            settings,
            new RoutedKeys(keys),
            propagation,
            confirmation,
            notifier,
            expiry::wake,
            machine.random())
        .addTo(forwardedRoutes);
    new KeyProtocols(
            keys, rules, settings.http().s3(), parts::directory, parts.clock, machine.random())
        .addTo(routes, S3Routes::addTo);
    new NodeLocalKeyRoutes(node, new WorkerFanOut(parts.client, parts.callExecutor))
        .addTo(forwardedRoutes);
  }
}
