package io.kittenfs.master.routes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.api.ClusterProblem;
import io.kittenfs.api.ClusterStatus;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.server.Routes;
import io.kittenfs.http.settings.ImportState;
import io.kittenfs.master.events.StatsHistory;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.master.health.BucketWatch;
import io.kittenfs.master.health.MasterStatus;
import io.kittenfs.master.health.ProblemList;
import io.kittenfs.master.health.Readiness;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.GroupSummaries;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterStore;
import io.kittenfs.master.node.ProblemWatch;
import io.kittenfs.master.rebalance.MissingReplicas;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.SpaceUse;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.wire.backup.BackupStatus;
import io.kittenfs.wire.cluster.CacheStats;
import io.kittenfs.wire.cluster.DiskReport;
import io.kittenfs.wire.cluster.RebalanceStatus;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routes for the master itself: status, readiness, metrics, open, close and clear. */
public final class AdminRoutes {
  private static final Logger LOGGER = LoggerFactory.getLogger(AdminRoutes.class);

  private static final String FIGURES_PATH = "/local/figures";

  private final MasterNode node;
  private final MasterProxy proxy;
  private final AccessControl control;
  private final StatsHistory history;
  private final BucketWatch buckets;
  private final ProblemWatch problems;
  private final ImportState importState;
  private final BackupReports backups;
  private final InstantSource clock;
  private final Instant startedAt;
  private final String levelDbEngine;
  private final String fsyncMode;

  /**
   * Creates the routes. The uptime is counted from here.
   *
   * @param levelDbEngine the LevelDB engine, as shown in {@code /stats}
   * @param fsyncMode the fsync mode, as shown in {@code /stats}
   */
  public AdminRoutes(
      MasterNode node,
      MasterProxy proxy,
      AccessControl control,
      StatsHistory history,
      BucketWatch buckets,
      ProblemWatch problems,
      ImportState importState,
      BackupReports backups,
      InstantSource clock,
      String levelDbEngine,
      String fsyncMode) {
    this.node = node;
    this.proxy = proxy;
    this.control = control;
    this.history = history;
    this.buckets = buckets;
    this.problems = problems;
    this.importState = importState;
    this.backups = backups;
    this.clock = clock;
    this.startedAt = clock.instant();
    this.levelDbEngine = levelDbEngine;
    this.fsyncMode = fsyncMode;
  }

  public void addTo(Routes routes, LocalWorkers local) {
    routes.postWithoutBody("/", this::openStore);
    routes.openTo(Access.NODES).mutatingGetAndPost("/close", this::closeStore);
    routes
        .openTo(Access.EVERYBODY)
        .getHealth(exchange -> Json.write(exchange, 200, new HealthResponse("master", "ok")));
    routes
        .openTo(Access.READERS)
        .getOrRedirectToPage("/", this::status, () -> "." + Console.PATH)
        .getMetrics("/metrics", this::clusterMetrics, local.histograms());
    Routes forwarded = routes.wrappedBy(proxy::forwardingToActing);
    forwarded.post(ImportState.MARK_COMPARED_PATH, this::markImportCompared);
    forwarded
        .openTo(Access.NODES)
        .delete("/clear", this::clearRegistry)
        .get(FIGURES_PATH, exchange -> node.answer(exchange, this::collectMetrics));
    routes
        .openTo(Access.EVERYBODY)
        .getReady(exchange -> {
          local.requireStarted();
          proxy.forwardingToActing(this::ready).handle(exchange);
        });
    forwarded
        .openTo(Access.READERS)
        .get("/problems", this::problems, "warnings")
        .get("/history", exchange -> Json.write(exchange, 200, history.steps()))
        .get(
            "/stats",
            exchange ->
                node.answer(
                    exchange, store -> stats(store, store.status(problemsVisibleTo(exchange)))));
  }

  /**
   * Returns the figures for {@code GET /metrics}. While the master's store is closed, they contain
   * only the problem that it is closed.
   */
  private Object clusterMetrics() {
    try {
      boolean isForwarded =
          node.withStoreIfOpen(store -> !node.answersWithoutForwarding()).orElse(false);
      return isForwarded
          ? proxy.fetchJson(FIGURES_PATH)
          : node.<Object>withStoreIfOpen(this::collectMetrics)
              .orElseGet(
                  () -> Map.of("problems", problems.currentProblems().problemPrefixesByType()));
    } catch (KittenException e) {
      return Map.of("master_acts", false);
    }
  }

  /** The answer to {@code GET /health}: sent whether or not the store is open. */
  record HealthResponse(String node, String status) {}

  /**
   * The answer to {@code GET /ready} when every key can be read and written.
   *
   * @param shortOf missing copies of values, human-readable; null when none is missing
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Ready(boolean ready, @JsonProperty("short") String shortOf) {}

  private void ready(Exchange exchange) throws IOException {
    node.answer(
        exchange,
        store -> {
          ClusterFacts facts = store.facts();
          Readiness.problem(facts)
              .ifPresent(why -> {
                throw new KittenException(ErrorCode.UNAVAILABLE, why);
              });
          return new Ready(true, MissingReplicas.of(facts).orElse(null));
        });
  }

  private void status(Exchange exchange) throws IOException {
    proxy.forwardingToActing(here -> Json.write(here, 200, statusNow(here))).handle(exchange);
  }

  private void problems(Exchange exchange) throws IOException {
    ProblemList list = node.withStore(open -> problemsVisibleTo(exchange));
    List<ClusterProblem> all = new ArrayList<>(list.faults());
    if (exchange.query().flag("warnings")) {
      all.addAll(list.warnings());
    }
    Json.write(exchange, 200, all);
  }

  /** The answer to {@code GET /}. */
  record Status(
      @JsonUnwrapped ClusterStatus status,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ClusterProblem> warnings,
      BackupStatus backups) {}

  private Status statusNow(Exchange exchange) {
    return node.withStoreIfOpen(
            store -> {
              ProblemList list = problemsVisibleTo(exchange);
              return new Status(store.status(list), list.warnings(), backups.status());
            })
        .orElse(new Status(MasterStatus.STATUS_OF_CLOSED_STORE, List.of(), backups.status()));
  }

  private ProblemList problemsVisibleTo(Exchange exchange) {
    return problems.visibleTo(prefix -> control.mayRead(exchange, prefix));
  }

  private void markImportCompared(Exchange exchange) throws IOException {
    // Marking the import as compared ends its problem for good, after which an operator may delete
    // MinIO's files. They may be the only correct copy of a locked version, so a store with object
    // locks requires the secret.
    control.requireSecretIfLocksExist(exchange);
    importState.markCompared();
    exchange.status(204);
  }

  private void openStore(Exchange exchange) throws IOException {
    try {
      node.open();
    } catch (IOException e) {
      LOGGER.error("The server's catalog could not be opened", e);
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "The server's catalog cannot be opened. Fix the error that the server's log"
              + " shows, then POST / again.",
          e);
    }
    status(exchange);
  }

  private void closeStore(Exchange exchange) throws IOException {
    node.close();
    Json.write(exchange, 200, MasterStatus.STATUS_OF_CLOSED_STORE);
  }

  private void clearRegistry(Exchange exchange) throws IOException {
    node.answer(
        exchange,
        store -> {
          store.registrar().clear();
          return store.status(problemsVisibleTo(exchange));
        });
  }

  /**
   * The answer to {@code GET /stats}.
   *
   * @param status a short status
   * @param engine the LevelDB engine
   * @param fsync the fsync mode
   * @param uptimeSeconds the time since the process started
   * @param storeSize bytes that the registry occupies on the disk
   * @param total sums over all workers, as of their last heartbeats
   * @param space what takes the space on all their disks
   */
  record StatsResponse(
      ClusterStatus status,
      String engine,
      String fsync,
      long uptimeSeconds,
      long storeSize,
      UsageStats total,
      SpaceUse space,
      CacheStats cache) {}

  private StatsResponse stats(MasterStore store, ClusterStatus status) {
    List<WorkerStatus> workers = store.facts().statuses();
    return new StatsResponse(
        status,
        levelDbEngine,
        fsyncMode,
        Duration.between(startedAt, clock.instant()).toSeconds(),
        store.diskBytes(),
        totalUsage(workers),
        workers.stream()
            .map(WorkerStatus::space)
            .filter(Objects::nonNull)
            .reduce(SpaceUse.NONE, SpaceUse::plus),
        store.facts().members().values().stream()
            .map(MemberFacts::disk)
            .filter(Objects::nonNull)
            .map(DiskReport::cache)
            .filter(Objects::nonNull)
            .reduce(CacheStats.NONE, CacheStats::plus));
  }

  /**
   * The figures of the cluster for {@code GET /metrics}.
   *
   * @param masterActs whether any master acts
   * @param ready whether every key can be read and written
   * @param copiesMissing whether a value has fewer copies than configured
   * @param slotsToMove how many slots the current rebalance still has to move
   * @param workers the figures of each worker
   * @param groups the figures of each replicated group whose leader has reported
   * @param problems the current problems by type, in the form that {@link
   *     ProblemList#problemPrefixesByType} returns
   */
  record Figures(
      boolean masterActs,
      boolean ready,
      boolean copiesMissing,
      long uptimeSeconds,
      long storeSize,
      UsageStats total,
      CacheStats cache,
      int slotsToMove,
      List<WorkerMetrics> workers,
      List<GroupMetrics> groups,
      Map<String, List<List<String>>> problems,
      BackupMetrics backups,
      @JsonUnwrapped BucketWatch.BucketMetrics buckets) {}

  /** The figures of the backups. Those of the last complete one are null if none is known. */
  record BackupMetrics(boolean enabled, Long lastTimestampSeconds, Long lastAddedBytes) {
    static BackupMetrics of(BackupStatus status) {
      BackupStatus.Backup last = status.last();
      return new BackupMetrics(
          status.state() != BackupStatus.State.OFF,
          last == null ? null : last.time().getEpochSecond(),
          last == null ? null : last.addedBytes());
    }
  }

  /**
   * The figures of one replicated group.
   *
   * @param divergentSlots in how many slots its copies differed when the leader last compared them
   */
  record GroupMetrics(int group, int divergentSlots) {}

  /**
   * The figures of one worker, as of its last heartbeat. {@code up} is also true while it is
   * drained.
   */
  record WorkerMetrics(
      int worker,
      boolean up,
      boolean draining,
      int slots,
      long keys,
      long clusterKeys,
      long clusterBytes,
      long workerSize,
      Long clockSkewMs,
      Long diskFree,
      Long diskTotal,
      SpaceUse space,
      Boolean diskNearlyFull,
      Long corrupt,
      Long verifiedTimestampSeconds) {
    static WorkerMetrics of(WorkerStatus status, DiskReport disk) {
      return new WorkerMetrics(
          status.index(),
          status.state() == MemberState.UP || status.state() == MemberState.DRAINING,
          status.draining(),
          status.slots(),
          status.keys(),
          status.clusterKeys(),
          status.clusterBytes(),
          status.workerSize(),
          status.clockSkewMs(),
          status.diskFree(),
          status.diskTotal(),
          status.space(),
          disk == null ? null : disk.nearlyFull(),
          disk == null ? null : disk.corrupt(),
          status.verifiedAt() == null ? null : status.verifiedAt().getEpochSecond());
    }
  }

  private Figures collectMetrics(MasterStore store) {
    ClusterFacts facts = store.facts();
    RebalanceStatus rebalance = store.rebalancer().status();
    boolean moves = rebalance.state() == RebalanceStatus.State.RUNNING;
    BucketWatch.BucketMetrics usage = buckets.currentMetrics();
    ProblemList list = problems.currentProblems();
    StatsResponse stats = stats(store, store.status(list));
    return new Figures(
        store.election().isActing(),
        Readiness.problem(facts).isEmpty(),
        MissingReplicas.of(facts).isPresent(),
        stats.uptimeSeconds(),
        stats.storeSize(),
        stats.total(),
        stats.cache(),
        moves ? rebalance.slotsTotal() - rebalance.slotsDone() : 0,
        facts.statuses().stream()
            .map(worker -> WorkerMetrics.of(worker, facts.members().get(worker.index()).disk()))
            .toList(),
        new GroupSummaries(facts)
            .all().stream()
                .filter(group -> group.divergentSlots() != null)
                .map(group -> new GroupMetrics(group.id(), group.divergentSlots()))
                .toList(),
        list.problemPrefixesByType(),
        BackupMetrics.of(backups.status()),
        usage);
  }

  private static UsageStats totalUsage(List<WorkerStatus> workers) {
    return new UsageStats(
        workers.stream().mapToLong(WorkerStatus::keys).sum(),
        workers.stream().mapToLong(WorkerStatus::bytes).sum(),
        workers.stream().mapToLong(WorkerStatus::workerSize).sum(),
        workers.stream().mapToLong(WorkerStatus::clusterKeys).sum(),
        workers.stream().mapToLong(WorkerStatus::clusterBytes).sum());
  }
}
