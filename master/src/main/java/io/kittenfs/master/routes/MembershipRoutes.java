package io.kittenfs.master.routes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.access.http.Access;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.server.Routes;
import io.kittenfs.kv.request.NamedIds;
import io.kittenfs.master.events.ClusterEvents;
import io.kittenfs.master.membership.LostData;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterStore;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.io.IOException;
import java.time.Duration;

/**
 * The routes that drain and remove workers, and the route that adopts a worker's node-local keys,
 * which turns them into ordinary keys of the cluster.
 */
public final class MembershipRoutes {
  private static final Duration ADOPTION_DEADLINE = Duration.ofHours(1);

  private final MasterNode node;
  private final NodeClient client;

  public MembershipRoutes(MasterNode node, NodeClient client) {
    this.node = node;
    this.client = client;
  }

  public void addTo(Routes routes) {
    routes
        .openTo(Access.ADMINS_AND_THEIR_SESSIONS)
        .postWithoutBody("/workers/{index}/drain", exchange -> drain(exchange, true))
        .delete("/workers/{index}/drain", exchange -> drain(exchange, false))
        .delete("/workers/{index}", this::remove, "discard")
        .postWithoutBody("/workers/{index}/adopt", this::adoptNodeLocalKeys);
  }

  private void drain(Exchange exchange, boolean draining) throws IOException {
    int index = NamedIds.workerInPath(exchange);
    node.answer(
        exchange,
        store -> {
          store.rebalancer().drain(index, draining);
          return store.facts().status(index);
        });
  }

  /**
   * The answer to a removal.
   *
   * @param removed the index of the worker
   * @param discarded what was lost with it; omitted without {@code ?discard=true}
   */
  record Removed(int removed, @JsonInclude(JsonInclude.Include.NON_NULL) LostData discarded) {}

  private void remove(Exchange exchange) throws IOException {
    int index = NamedIds.workerInPath(exchange);
    boolean discard = exchange.query().flag("discard");
    node.answer(
        exchange,
        store -> {
          if (!discard && store.facts().groupsWith(index).isEmpty()) {
            requireEmpty(store.facts().status(index));
          }
          LostData given = store.rebalancer().removeWorker(index, discard);
          return new Removed(index, discard ? given : null);
        });
  }

  private static void requireEmpty(WorkerStatus worker) {
    boolean unknown = worker.lastSeen() == null;
    if (worker.slots() == 0 && worker.keys() == 0 && !unknown) {
      return;
    }
    String holds =
        unknown
            ? " has not reported to this master, so it may hold node-local keys"
            : " holds " + worker.keys() + " node-local keys";
    throw new KittenException(
        ErrorCode.CONFLICT,
        "Worker "
            + worker.index()
            + " owns "
            + worker.slots()
            + " slots and"
            + holds
            + ". POST /workers/"
            + worker.index()
            + "/drain moves its slots to others, POST /workers/"
            + worker.index()
            + "/adopt its node-local keys into the cluster; DELETE with ?discard=true removes the"
            + " worker and its data.");
  }

  /**
   * The numbers of adopted keys and bytes in a worker's answer, which are needed for the cluster
   * event.
   */
  private record Adopted(long adopted, @JsonSetter(nulls = Nulls.AS_EMPTY) long bytes) {}

  private void adoptNodeLocalKeys(Exchange exchange) throws IOException {
    int index = NamedIds.workerInPath(exchange);
    WorkerStatus worker = node.withStore(store -> store.facts().status(index));
    byte[] answer = client.adoptNodeLocalKeys(worker.address(), ADOPTION_DEADLINE);
    // The adoption is complete, even if the store was closed meanwhile.
    node.withStoreIfOpen(MasterStore::events)
        .ifPresent(events -> reportAdoption(events, index, answer));

    Json.writeBytes(exchange, 200, answer);
  }

  private void reportAdoption(ClusterEvents events, int workerIndex, byte[] responseBody) {
    try {
      Adopted adopted = WireJson.parse(responseBody, Adopted.class, "");
      events.reportAdoptedKeys(workerIndex, adopted.adopted(), adopted.bytes());
    } catch (KittenException e) {
      // Only the event is missing; the client gets the answer as it is.
    }
  }
}
