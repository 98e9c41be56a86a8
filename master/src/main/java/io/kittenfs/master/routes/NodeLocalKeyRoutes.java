package io.kittenfs.master.routes;

import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.Problem;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.http.server.Routes;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.io.IOException;
import java.util.List;

/** The routes that list and delete node-local keys on all workers. */
public final class NodeLocalKeyRoutes {
  private static final int DEFAULT_LIMIT = 100;
  private static final int MAX_LIMIT = 1000;

  private final MasterNode node;
  private final WorkerFanOut fanOut;

  public NodeLocalKeyRoutes(MasterNode node, WorkerFanOut fanOut) {
    this.node = node;
    this.fanOut = fanOut;
  }

  public void addTo(Routes routes) {
    routes.get("/gets", this::listKeys, "limit");
    routes
        .openTo(Access.PER_KEY)
        .deleteKey("/delete", (exchange, key) -> delete(exchange, key, routes.control()));
  }

  private void listKeys(Exchange exchange) throws IOException {
    int limit = exchange.query().number("limit", DEFAULT_LIMIT, 1, MAX_LIMIT);
    Json.write(exchange, 200, fanOut.entries(workers(), limit));
  }

  /** The answer to a delete that reached every worker. */
  record DeleteResponse(List<Integer> deletedFrom) {}

  /**
   * Clients that may use all keys can also give the hash of a key. Other clients cannot, because a
   * hash would bypass their prefixes.
   */
  private void delete(Exchange exchange, Key key, AccessControl control) throws IOException {
    Conditions.requireNoConditions(exchange);
    boolean mayBeHash = KeyHash.isHex(key.text()) && control.isForAllKeys(exchange);
    WorkerFanOut.DeletionResult deletion = fanOut.delete(workers(), key.text(), mayBeHash);
    if (!deletion.unreachable().isEmpty()) {
      Problem.of(
              ErrorCode.BAD_GATEWAY,
              "Workers that may have the key cannot be reached: "
                  + deletion.unreachable()
                  + ". Repeat the request when they run again.")
          .with("deleted_from", deletion.deletedFrom())
          .with("unreachable", deletion.unreachable())
          .write(exchange);
    } else if (deletion.deletedFrom().isEmpty()) {
      throw new KittenException(
          ErrorCode.NOT_FOUND, "No worker has this node-local key. GET /gets lists the keys.");
    } else {
      Json.write(exchange, 200, new DeleteResponse(deletion.deletedFrom()));
    }
  }

  private List<WorkerStatus> workers() {
    node.requireRegistry();
    return node.withStore(store -> store.facts().statuses());
  }
}
