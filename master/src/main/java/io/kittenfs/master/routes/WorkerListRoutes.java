package io.kittenfs.master.routes;

import static io.kittenfs.error.KittenException.invalid;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.Problem;
import io.kittenfs.http.Query;
import io.kittenfs.http.server.Routes;
import io.kittenfs.kv.request.NamedIds;
import io.kittenfs.master.events.StatsHistory;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.node.Heartbeats;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.rebalance.RemovalStep;
import io.kittenfs.master.registry.RegistrationRefusedException;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.cluster.ClusterMap;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The routes that register workers, and that show them and the map. */
public final class WorkerListRoutes {
  private static final int MAX_HEARTBEAT_BYTES = 32 << 20;
  private static final int MAX_ADD_WORKER_BYTES = 64 << 10;
  private static final Duration STATS_DEADLINE = Duration.ofSeconds(5);
  private static final Duration RESERVATION_PAUSE = Duration.ofMillis(50);
  private static final String NOT_A_HEARTBEAT_MESSAGE =
      "The body is not a heartbeat. Only workers use this route; start one with --master.";
  private static final String MISSING_URL_MESSAGE =
      "The body is not a JSON object with a url. Send {\"url\": \"http://host:port\"}, or give"
          + " ?url=http://host:port.";

  private final MasterNode node;
  private final Heartbeats heartbeats;
  private final StatsHistory history;
  private final NodeClient client;
  private final Bulkhead statsRequestLimit = Bulkhead.forRequestsToWorkers();

  public WorkerListRoutes(
      MasterNode node, Heartbeats heartbeats, StatsHistory history, NodeClient client) {
    this.node = node;
    this.heartbeats = heartbeats;
    this.history = history;
    this.client = client;
  }

  /**
   * Adds the routes.
   *
   * @param routesWithoutTakeoverWait for the routes that workers need while no master acts
   */
  public void addTo(Routes routes, Routes routesWithoutTakeoverWait) {
    routesWithoutTakeoverWait.openTo(Access.NODES).post("/heartbeat", this::heartbeat);
    routesWithoutTakeoverWait
        .openTo(Access.READERS)
        .get(
            "/map",
            exchange ->
                node.answer(exchange, store -> ClusterMap.of(store.registry().snapshot().view())));
    routes.mutatingGetAndPostWithBody("/add_worker", this::addWorker, "url");
    routes
        .openTo(Access.READERS)
        .get(
            "/workers",
            exchange ->
                node.answer(
                    exchange,
                    store ->
                        store.facts().statuses().stream()
                            .map(it -> visibleTo(exchange, routes.control(), it))
                            .toList()))
        .get(
            "/workers/{index}",
            exchange -> {
              int index = NamedIds.workerInPath(exchange);
              node.answer(
                  exchange,
                  store -> {
                    ClusterFacts facts = store.facts();
                    return new OneWorker(
                        visibleTo(exchange, routes.control(), facts.status(index)),
                        routes.control().isAdmin(exchange) ? RemovalStep.of(facts, index) : null);
                  });
            })
        .get("/workers/{index}/stats", this::stats);
  }

  /** The answer about one worker. Only admins learn how to remove it. */
  record OneWorker(
      @JsonUnwrapped WorkerStatus status,
      @JsonInclude(JsonInclude.Include.NON_NULL) RemovalStep removal) {}

  private static WorkerStatus visibleTo(
      Exchange exchange, AccessControl control, WorkerStatus worker) {
    return control.mayRead(exchange, "") ? worker : worker.withDirectory(null);
  }

  private void stats(Exchange exchange) throws IOException {
    int index = NamedIds.workerInPath(exchange);
    WorkerStatus worker = node.withStore(store -> store.facts().status(index));
    statsRequestLimit.run(() -> {
      byte[] answer = client.stats(worker.address(), STATS_DEADLINE);

      Json.writeBytes(exchange, 200, answer);
    });
  }

  /**
   * Answers the heartbeat of a worker in the same process without HTTP; see {@link
   * LocalWorkers.Master#answer}. Empty if this master is not the acting one, if the worker does not
   * know its current session, or if the heartbeat is refused. The worker then repeats the heartbeat
   * over HTTP, and gets any reason there.
   */
  public Optional<HeartbeatReply> answerLocally(Heartbeat heartbeat) {
    try {
      if (heartbeat.heard() == null
          || !node.withStore(store ->
              store.election().isActing()
                  && store.directory().session().equals(heartbeat.heard().session()))) {
        return Optional.empty();
      }
      HeartbeatReply reply = heartbeats.answer(heartbeat);
      history.add(heartbeat);
      return Optional.of(reply);
    } catch (KittenException e) {
      return Optional.empty();
    }
  }

  private void heartbeat(Exchange exchange) throws IOException {
    Heartbeat heartbeat =
        JsonBodies.read(exchange, Heartbeat.class, MAX_HEARTBEAT_BYTES, NOT_A_HEARTBEAT_MESSAGE);
    try {
      Json.write(exchange, 200, heartbeats.answer(heartbeat));
      history.add(heartbeat);
    } catch (RegistrationRefusedException e) {
      Problem.of(e).with("reason", e.rejection().reason()).write(exchange);
    }
  }

  /** The answer to a reservation. */
  record ReservationResponse(int index, String url) {}

  private void addWorker(Exchange exchange) throws IOException {
    String url = NodeUrl.parse(url(exchange)).toString();
    Json.write(exchange, 200, new ReservationResponse(reserveIndex(url), url));
  }

  /**
   * Reserves an index for the worker at this URL, and retries until the master's grace period is
   * over. The store is not held between two attempts, so it can be closed meanwhile.
   */
  private int reserveIndex(String url) {
    while (true) {
      Optional<Integer> index = node.withStore(store -> store.registrar().reserveIndex(url));
      if (index.isPresent()) {
        return index.get();
      }
      pause();
    }
  }

  private void pause() {
    try {
      client.http().scheduler().sleep(RESERVATION_PAUSE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KittenException(
          ErrorCode.UNAVAILABLE, "The server is stopping. Repeat this when it runs again.", e);
    }
  }

  private String url(Exchange exchange) throws IOException {
    Optional<String> parameter = exchange.query().get("url");
    byte[] body =
        exchange.method().equals("POST")
            ? JsonBodies.body(exchange, MAX_ADD_WORKER_BYTES, MISSING_URL_MESSAGE)
            : new byte[0];
    if (parameter.isPresent() && body.length > 0) {
      throw invalid("Send the url in the query or in the body, not in both.");
    }
    return body.length == 0 ? parameter.orElse(null) : url(body);
  }

  private String url(byte[] body) {
    String text = JsonBodies.text(body, MISSING_URL_MESSAGE);
    if (text.startsWith("url=")) {
      Query form = new Query(text);
      form.requireOnly(List.of("url"));
      return form.get("url").orElse(null);
    }
    Map<?, ?> members = WireJson.parse(body, Map.class, MISSING_URL_MESSAGE);
    if (members.size() == 1 && members.get("url") instanceof String url) {
      return url;
    }
    throw invalid(MISSING_URL_MESSAGE);
  }
}
