package io.kittenfs.transport;

import io.kittenfs.access.ClusterSecret;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.EntriesPage;
import io.kittenfs.wire.KeyReplica;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.ListingPage;
import io.kittenfs.wire.cluster.ClusterMap;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.wire.cluster.NodeHealth;
import io.kittenfs.wire.cluster.ReplicaContents;
import io.kittenfs.wire.cluster.SlotFigures;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.http.HttpHeader;

/**
 * Sends a node's requests to other nodes. Each request names the cluster and the worker that it is
 * meant for; if any other node answers, the worker counts as unreachable. No request is ever sent
 * twice. A deadline covers everything from connecting to the last byte of the response. Every
 * method throws {@link NodeUnreachableException} when there is no usable response and {@link
 * NodeRefusedException} when the other node refuses. Safe for use by many threads.
 */
public final class NodeClient implements Closeable {
  private static final Duration HEARTBEAT_REQUEST_TIMEOUT = Duration.ofSeconds(2);

  private final NodeHttp http;

  /**
   * A client with these connections, which it closes.
   *
   * @param cluster the cluster of this node, to which the nodes that it asks must belong; empty
   *     while unknown
   * @param secret the secret of the cluster, which proves to other nodes that this is one of them;
   *     empty when it has none
   */
  public NodeClient(
      Supplier<Optional<UUID>> cluster,
      Optional<ClusterSecret> secret,
      Connections connections,
      Scheduler scheduler) {
    this.http =
        new NodeHttp(cluster, secret.map(ClusterSecret::nodeCredentials), connections, scheduler);
  }

  /**
   * Registers with a master, or reports that this worker is alive: {@code POST /heartbeat}.
   *
   * @param running lets other threads cancel the call
   */
  public HeartbeatReply heartbeat(
      NodeAddress master, Heartbeat heartbeat, Duration deadline, CancellableCalls running) {
    Request request = heartbeatRequest(master, heartbeat);
    return http.read(
        request, http.call(request, Timeouts.within(deadline), running), HeartbeatReply.class);
  }

  /**
   * Sends the heartbeat of a worker that stops, and closes the idle connections to that master. A
   * master that stops next would otherwise wait for further requests on them.
   */
  public void lastHeartbeat(
      NodeAddress master, Heartbeat heartbeat, Duration deadline, CancellableCalls running) {
    Request request =
        heartbeatRequest(master, heartbeat)
            .headers(fields -> fields.put(HttpHeader.CONNECTION, "close"));
    var _ = http.call(request, Timeouts.within(deadline), running);
  }

  private Request heartbeatRequest(NodeAddress master, Heartbeat heartbeat) {
    return request(master, "POST", RequestTarget.of("/heartbeat")).body(http.body(heartbeat));
  }

  /** The statistics of a worker, {@code GET /stats}, as unparsed JSON. */
  public byte[] stats(NodeAddress worker, Duration deadline) {
    return http.call(get(worker, RequestTarget.of("/stats")), deadline);
  }

  /** The map of workers and slots, as a node knows it: {@code GET /map}. */
  public ClusterMap map(NodeAddress node, Duration deadline) {
    return http.call(get(node, RequestTarget.of("/map")), deadline, ClusterMap.class);
  }

  /**
   * Cluster keys that a group owns, in order: {@code GET /local/kv} of the worker that leads it.
   * Failures complete the future.
   *
   * @param group the id of a replicated group; empty for the solo group of the worker
   * @param after only keys after this one
   * @param maxBytes how many bytes the keys of the page may take
   */
  public CompletableFuture<ListingPage> list(
      NodeAddress worker,
      OptionalInt group,
      ListScope scope,
      Optional<Key> after,
      int limit,
      long maxBytes,
      Duration deadline) {
    String route =
        scope.coversHistory()
            ? KvProtocol.HISTORIES_ROUTE
            : scope.kind() == ListScope.Kind.UPLOADS
                ? KvProtocol.UPLOADS_ROUTE
                : KvProtocol.VALUES_ROUTE;
    RequestTarget url = RequestTarget.of(route).with("prefix", scope.prefix());
    if (!scope.delimiter().isEmpty()) {
      url.with("delimiter", scope.delimiter());
    }
    if (scope.listsKeptValues()) {
      url.with("deleted", scope.kind() == ListScope.Kind.KEPT ? "all" : "true");
    }
    if (scope.coversHistory()) {
      url.with("kind", scope.kind().name()).with("before", Long.toString(scope.before()));
    }
    if (scope.salvage()) {
      url.with("salvage", "true");
    }
    url.with("limit", limit);
    after.ifPresent(key -> url.with("after", key.text()));
    group.ifPresent(id -> url.with(KvProtocol.GROUP_PARAMETER, id));
    Request request =
        get(worker, url)
            .headers(fields -> fields.put(KvProtocol.PAGE_BYTES_HEADER, Long.toString(maxBytes)));
    return http.ask(request, deadline, ListingPage.class);
  }

  /**
   * What a worker has of a key: {@code GET /local/explain} with the group, whose copy answers
   * whether or not the worker leads the group. Failures complete the future.
   *
   * @param group the id of a replicated group
   */
  public CompletableFuture<KeyReplica> explain(
      NodeAddress worker, int group, Key key, Duration deadline) {
    RequestTarget url =
        RequestTarget.of(KvProtocol.EXPLAIN_ROUTE)
            .with("key", key.text())
            .with(KvProtocol.GROUP_PARAMETER, group);
    return http.ask(get(worker, url), deadline, KeyReplica.class);
  }

  /** The sender of this client's requests, for clients of other routes. */
  public NodeHttp http() {
    return http;
  }

  /** Which node answers at this address: {@code GET /health}. */
  public NodeHealth health(NodeAddress node, Duration deadline) {
    return http.call(get(node, RequestTarget.of("/health")), deadline, NodeHealth.class);
  }

  /**
   * Asks which node answers at this address, like {@link #health}, but without blocking. Failures
   * complete the future.
   */
  public CompletableFuture<NodeHealth> askHealth(NodeAddress node, Duration deadline) {
    return http.ask(get(node, RequestTarget.of("/health")), deadline, NodeHealth.class);
  }

  /** The version of a node; null if it reports none. */
  public record Version(String version) {}

  /**
   * The version of a node: {@code GET /} of a worker, {@code GET /whoami} of a master. Failures
   * complete the future.
   */
  public CompletableFuture<Version> version(NodeAddress node, Duration deadline) {
    String route = node.worker().isPresent() ? "/" : "/whoami";
    return http.ask(get(node, RequestTarget.of(route)), deadline, Version.class);
  }

  /**
   * Whether a master is the acting master, or can forward requests to it: {@code GET
   * /local/acting}. Failures complete the future.
   */
  public CompletableFuture<Boolean> hasActingMaster(NodeAddress master, Duration deadline) {
    return http.ask(master, Endpoints.ACTING.with(), deadline);
  }

  /**
   * One member that a master knows: {@code GET /workers/{index}}; refused with 404 when unknown.
   */
  public WorkerStatus worker(NodeAddress master, int index, Duration deadline) {
    return http.call(
        get(master, RequestTarget.of("/workers/" + index)), deadline, WorkerStatus.class);
  }

  /** A master's whole metadata, as unparsed JSON: {@code GET /gets}. */
  public byte[] masterMetadata(NodeAddress master, int limit, Duration deadline) {
    RequestTarget url = RequestTarget.of("/gets").with("limit", limit);
    return http.call(get(master, url), deadline);
  }

  /** The first node-local keys of a worker: {@code GET /entries}. */
  public EntriesPage entries(NodeAddress worker, int limit, Duration deadline) {
    RequestTarget url = RequestTarget.of("/entries").with("limit", limit);
    return http.call(get(worker, url), deadline, EntriesPage.class);
  }

  /**
   * Deletes a node-local key of a worker, {@code DELETE /delete?key=}; false when it has no such
   * key.
   */
  public boolean deleteKey(NodeAddress worker, String key, Duration deadline) {
    return delete(worker, RequestTarget.of("/delete").with("key", key), deadline);
  }

  /**
   * Deletes the node-local key of a worker that has this hash, {@code DELETE /entries/{hash}};
   * false when it has no such key.
   *
   * @param hash 64 lower-case hex digits
   */
  public boolean deleteHash(NodeAddress worker, String hash, Duration deadline) {
    return delete(worker, RequestTarget.of("/entries/" + hash), deadline);
  }

  /**
   * Opens a stream, such as a worker's export.
   *
   * @param path percent-encoded, from the slash on, with the query
   * @param idleTimeout the longest time without a byte
   */
  public NodeStream open(NodeAddress node, String path, Duration idleTimeout) {
    return http.open(http.request(node, "GET", RequestTarget.of(path)), Timeouts.idle(idleTimeout));
  }

  /**
   * The contents of the slots of a group: {@code GET /local/slots} of the worker that leads it.
   *
   * @param group the id of the group
   */
  public List<SlotFigures> slots(NodeAddress leader, int group, Duration deadline) {
    return List.of(http.call(leader, Endpoints.SLOTS.with(group), deadline));
  }

  /**
   * Makes a worker move its node-local keys into the cluster, {@code POST /adopt}. Returns its
   * response as unparsed JSON.
   */
  public byte[] adoptNodeLocalKeys(NodeAddress worker, Duration deadline) {
    return http.call(http.emptyPost(worker, RequestTarget.of("/adopt")), deadline);
  }

  /**
   * Makes the worker that leads a replicated group verify and compare its copies soon: {@code POST
   * /local/groups/{group}/scrub}.
   */
  public void scrub(NodeAddress leader, int group, Duration deadline) {
    http.call(leader, Endpoints.SCRUB.with(group, true), deadline);
  }

  /**
   * The contents of a worker's copy of a replicated group: {@code GET
   * /local/groups/{group}/contents}.
   */
  public ReplicaContents contents(NodeAddress worker, int group, Duration deadline) {
    return http.call(worker, Endpoints.CONTENTS.with(group), deadline);
  }

  /**
   * Asks a worker for a heartbeat now: {@code POST /local/heartbeat}. There is no need to wait for
   * the response, which has no content: a worker that misses this request sends its next heartbeat
   * within a second anyway.
   *
   * @return completes when nothing more will come from the worker; how it completes does not matter
   */
  public CompletableFuture<?> requestHeartbeat(NodeAddress worker) {
    return http.ask(worker, Endpoints.REQUEST_HEARTBEAT.with(), HEARTBEAT_REQUEST_TIMEOUT);
  }

  private boolean delete(NodeAddress worker, RequestTarget url, Duration deadline) {
    try {
      var _ = http.call(request(worker, "DELETE", url), deadline);
      return true;
    } catch (NodeRefusedException e) {
      if (e.code() == ErrorCode.NOT_FOUND) {
        return false;
      }
      throw e;
    }
  }

  private Request get(NodeAddress node, RequestTarget url) {
    return request(node, "GET", url);
  }

  private Request request(NodeAddress node, String method, RequestTarget url) {
    return http.request(node, method, url)
        .headers(fields -> fields.put(HttpHeader.ACCEPT, "application/json"));
  }

  /** Aborts running requests. */
  @Override
  public void close() {
    http.close();
  }
}
