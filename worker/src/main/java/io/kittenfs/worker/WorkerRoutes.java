package io.kittenfs.worker;

import io.kittenfs.access.http.Access;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.kv.ValueHandler;
import io.kittenfs.kv.request.NamedIds;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.store.Store;
import io.kittenfs.store.keys.BodyRules;
import io.kittenfs.store.keys.StoreKeys;
import io.kittenfs.text.WireName;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.cluster.ClusterMap;
import io.kittenfs.wire.cluster.StartHistory;
import io.kittenfs.wire.cluster.WorkerEntries;
import io.kittenfs.worker.groups.Replica;
import io.kittenfs.worker.groups.storage.OpenableStore;
import io.kittenfs.worker.registration.RegistrationStatus;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The routes of a worker. Safe for use by many threads. */
final class WorkerRoutes {
  private static final Duration MASTER_DEADLINE = Duration.ofSeconds(10);

  private final OpenableStore nodeLocal;
  private final ClusterParts cluster;
  private final WorkerIdentity identity;
  private final WorkerFacts facts;
  private final NodeClient client;

  WorkerRoutes(
      OpenableStore nodeLocal, ClusterParts cluster, WorkerFacts facts, NodeClient client) {
    this.nodeLocal = nodeLocal;
    this.cluster = cluster;
    this.identity = facts.identity();
    this.facts = facts;
    this.client = client;
  }

  /** Adds the routes. */
  void addTo(Routes routes, BodyRules bodies) {
    CloneRoutes clones =
        new CloneRoutes(nodeLocal, new PeerDirectory(identity, client, facts::master), client);
    ValueHandler values =
        new ValueHandler(
            new StoreKeys(nodeLocal, bodies),
            routes.control()::visibleFields,
            () -> ClusterSettings.NONE);
    routes
        .openTo(Access.NODES)
        .delete("/clear", this::clear)
        .mutatingGetAndPost("/close", this::close)
        .post("/heartbeat", this::refuseHeartbeat);
    routes
        .postWithoutBody("/worker/{index}", this::open)
        .mutatingGetAndPost("/clone/{index}", clones::cloneFrom, "replace")
        .get("/export", clones::export)
        .get("/entries", exchange -> nodeLocal.with(store -> entries(exchange, store)))
        .delete("/entries/{hash}", this::deleteKeyByHash)
        .get("/gets", this::listAllWorkersEntries, "limit");
    routes
        .openTo(Access.PER_UNCOUNTED_KEY)
        .putKey(
            "/put",
            values::tryPut,
            values::put,
            "ttl",
            KvProtocol.MODIFIED_AT_PARAMETER,
            KvProtocol.EXPIRES_AT_PARAMETER);
    routes
        .openTo(Access.PER_KEY)
        .getValue(
            "/get",
            (exchange, key, none) -> values.tryGet(exchange, key, ReadSource.CURRENT),
            values::get)
        .deleteKey("/delete", values::delete);
    routes
        .openTo(Access.READERS)
        .getOrRedirectToPage(
            "/", this::describeWorker, () -> facts.master().map(url -> url + "/").orElse("/kv/"))
        .get("/getindex", exchange -> answer(exchange, identity.index().orElse(null)))
        .get("/map", exchange -> answer(exchange, ClusterMap.of(identity.view())))
        .get("/stats", exchange -> answer(exchange, facts.stats(nodeLocal, cluster)))
        .getMetrics("/metrics", () -> facts.stats(nodeLocal, cluster), facts.stores().commits());
    routes
        .openTo(Access.EVERYBODY)
        .getHealth(exchange -> answer(exchange, identity.health()))
        .getReady(this::ready)
        .getLocalReadiness(this::requireServing);
  }

  private void answer(Exchange exchange, Object document) throws IOException {
    Json.write(exchange, 200, document);
  }

  /**
   * Whether this worker serves its node-local keys and, with a master, takes part in the cluster.
   */
  private void ready(Exchange exchange) throws IOException {
    requireReady();
    answer(exchange, Map.of("ready", true));
  }

  private void requireReady() {
    String problem = whyNotReady();
    if (problem != null) {
      throw new KittenException(ErrorCode.UNAVAILABLE, problem);
    }
  }

  private void requireServing() {
    requireReady();
    if (facts.master().isPresent()) {
      cluster.servingCheck().requireServing();
    }
  }

  private String whyNotReady() {
    if (!nodeLocal.isOpen()) {
      return "This disk's database is closed. Open it with POST /worker/INDEX at its port.";
    }
    if (cluster.storedData().hasFailed(nodeLocal) || facts.disk().hasFailed()) {
      return "This disk failed, so it refuses writes. See the server's log for the cause,"
          + " repair the disk, then restart its server.";
    }
    if (facts.master().isEmpty()) {
      return null;
    }
    if (identity.index().isEmpty()) {
      return "This disk has no number in the store yet. GET /stats shows the state of its"
          + " registration.";
    }
    if (cluster.replicas().solo().filter(Replica::isOpen).isEmpty()) {
      return "This disk's database of objects is not open. If this lasts, see the server's"
          + " log for the cause.";
    }
    if (identity.view().slots().slotCountOf(SlotTable.NO_OWNER) > 0) {
      return "Some parts of the store have no disk yet.";
    }
    return whyReplicasNotReady();
  }

  private String whyReplicasNotReady() {
    List<Integer> closed = cluster.closedReplicas();
    if (!closed.isEmpty()) {
      return "This disk's copies in the disk sets "
          + closed
          + " are not open. "
          + (cluster.waitsForMaster()
              ? StartHistory.COPIES_CLOSED_MESSAGE
              : "GET /stats shows why.");
    }
    // An acting master reports groups without a leader itself, and an election must not make all
    // workers unready.
    boolean hasMaster = facts.registration().orElseThrow().hasActingMaster();
    List<Integer> leaderless = hasMaster ? List.of() : cluster.leaderlessReplicas();
    return leaderless.isEmpty()
        ? null
        : "No server is in charge, and the disk sets "
            + leaderless
            + " do not answer. "
            + StartHistory.COPIES_CLOSED_MESSAGE;
  }

  /** Answers a worker whose {@code --master} is the URL of this worker. */
  private void refuseHeartbeat(Exchange exchange) {
    String own =
        facts.master().map(url -> " The master of this worker is at " + url + ".").orElse("");
    throw new KittenException(
        ErrorCode.NOT_FOUND,
        "This is a worker, not a master. Set --master to the URL of the master." + own);
  }

  /** Describes this worker. */
  private void describeWorker(Exchange exchange) throws IOException {

    Map<String, Object> document = new LinkedHashMap<>();
    document.put("node", "worker");
    document.put("index", identity.index().orElse(null));
    document.put("state", nodeLocal.isOpen() ? "open" : "closed");
    document.put("version", NodeVersion.text());
    facts.master().ifPresent(master -> document.put("master", master.toString()));
    document.put("cluster", identity.cluster().orElse(null));
    identity
        .keepDeleted()
        .ifPresent(time -> document.put("keep_deleted_seconds", time.toSeconds()));
    document.put(
        "routes", List.of("/kv", "/gets", "/map", "/stats", "/metrics", "/health", "/ready"));
    answer(exchange, document);
  }

  private void clear(Exchange exchange) throws IOException {
    nodeLocal.with(store -> answer(exchange, Map.of("cleared", store.clear())));
  }

  private void open(Exchange exchange) throws IOException {
    identity.claimIndex(NamedIds.workerInPath(exchange));
    nodeLocal.open();
    cluster.manager().open();
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("index", identity.index().orElseThrow());
    document.put("state", "open");
    facts.registration().ifPresent(it -> describe(it.registerNow(), document));
    answer(exchange, document);
  }

  private static void describe(RegistrationStatus status, Map<String, Object> document) {
    document.put("registration", WireName.of(status.state()));
    if (status.detail() != null) {
      document.put("detail", status.detail());
    }
  }

  private void close(Exchange exchange) throws IOException {
    nodeLocal.close();
    cluster.manager().closeReplicas();
    Map<String, Object> document = new HashMap<>();
    document.put("index", identity.index().orElse(null));
    document.put("state", "closed");
    answer(exchange, document);
  }

  private void entries(Exchange exchange, Store store) throws IOException {
    answer(exchange, NodeLocalEntries.page(store, exchange));
  }

  private void deleteKeyByHash(Exchange exchange) throws IOException {
    String hash = exchange.pathParameter("hash");
    nodeLocal.with(store -> {
      NodeLocalEntries.delete(store, hash);
      exchange.status(204);
    });
  }

  private void listAllWorkersEntries(Exchange exchange) throws IOException {
    int limit = NodeLocalEntries.limit(exchange);
    Optional<NodeAddress> master = facts.master().map(NodeAddress::ofMaster);
    if (master.isPresent()) {
      Json.writeBytes(exchange, 200, client.masterMetadata(master.get(), limit, MASTER_DEADLINE));
    } else {
      nodeLocal.with(store -> answer(exchange, ownEntry(exchange, store)));
    }
  }

  private Map<String, WorkerEntries> ownEntry(Exchange exchange, Store store) {
    WorkerEntries status = facts.status(NodeLocalEntries.page(store, exchange));
    return Map.of(identity.index().map(String::valueOf).orElse("none"), status);
  }
}
