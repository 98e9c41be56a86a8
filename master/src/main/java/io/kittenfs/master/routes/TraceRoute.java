package io.kittenfs.master.routes;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.base.Throwables;
import com.google.common.hash.Hashing;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.TraceFilter;
import io.kittenfs.http.server.RecentLines;
import io.kittenfs.http.server.RecentLinesRoute;
import io.kittenfs.http.server.Routes;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterStore;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.transport.Endpoints;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.transport.NodeRefusedException;
import io.kittenfs.wire.TraceLines;
import io.kittenfs.wire.TracePage;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.cluster.ClusterView;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * The route that follows the access logs of all nodes. The client holds a position for each node
 * and asks for one page after another, so any master can answer, and the token is checked for each
 * page. Thread-safe.
 */
public final class TraceRoute {
  private static final Duration DEADLINE = Duration.ofSeconds(2);
  private static final int NODE_ID_DIGITS = 10;

  private final MasterNode node;
  private final NodeHttp http;
  private final RecentLines ownLines;
  private final AccessControl control;

  /** A node that was asked for its lines after a position, which is empty for a new node. */
  private record Asked(String url, String position, CompletableFuture<TraceLines> answer) {}

  private TraceRoute(MasterNode node, NodeHttp http, RecentLines ownLines, AccessControl control) {
    this.control = control;
    this.node = node;
    this.http = http;
    this.ownLines = ownLines;
  }

  /** Adds the route, and the one by which other masters follow this one. */
  public static void addTo(Routes routes, MasterNode node, NodeHttp http) {
    RecentLinesRoute.addTo(routes);
    routes
        .openTo(Access.ADMINS_AND_THEIR_SESSIONS)
        .getAsync(
            TracePage.ROUTE,
            new TraceRoute(node, http, routes.recentLines(), routes.control())::answer,
            (exchange, refusal) -> CompletableFuture.failedFuture(refusal),
            "after",
            "prefix",
            "name",
            "kind");
  }

  private CompletableFuture<?> answer(AsyncExchange exchange) {
    TraceFilter filter = TraceFilter.of(exchange.query(), control.storedTokens());
    Map<String, String> positions = positionsIn(exchange.query().get("after").orElse(""));
    node.requireRegistry();
    String self = node.withStore(MasterStore::election).ownUrl();
    List<Asked> asked = new ArrayList<>();
    for (NodeAddress other : otherNodes(node.view(), self)) {
      String position = positions.getOrDefault(idOf(other.toString()), "");
      asked.add(
          new Asked(
              other.toString(),
              position,
              http.ask(
                  other,
                  Endpoints.TRACE.with(position, filter.prefix(), filter.name(), filter.kind()),
                  DEADLINE)));
    }
    String position = positions.getOrDefault(idOf(self), "");
    TraceLines own = ownLines.after(position, filter);
    if (own.isContinued()) {
      // The first request of a trace is logged. The others would only flood the log.
      exchange.notes().leaveOutOfLog();
    }
    asked.add(new Asked(self, position, CompletableFuture.completedFuture(own)));
    return CompletableFuture.allOf(
            asked.stream().map(Asked::answer).toArray(CompletableFuture<?>[]::new))
        .handle((nothing, reportedInPage) -> pageOf(asked))
        .thenCompose(page -> send(exchange, page));
  }

  /** Holds no thread, since the client may be slow. */
  private static CompletableFuture<?> send(AsyncExchange exchange, TracePage page) {
    byte[] document = Json.bytes(page, exchange.query());
    exchange.begin(200, "application/json");
    exchange.header("Content-Length", Integer.toString(document.length));
    return exchange.sendPiece(document);
  }

  private static List<NodeAddress> otherNodes(ClusterView view, String self) {
    return Stream.concat(
            Stream.ofNullable(view.masters())
                .flatMap(masters -> masters.urls().stream())
                .filter(url -> !url.equals(self))
                .map(url -> NodeAddress.ofMaster(NodeUrl.parse(url))),
            view.members().stream().filter(it -> !it.removed()).map(it -> it.address()))
        .toList();
  }

  /** A short name for a node, since the positions of all nodes must fit in a URL. */
  private static String idOf(String url) {
    return Hashing.sha256()
        .hashString(url, StandardCharsets.UTF_8)
        .toString()
        .substring(0, NODE_ID_DIGITS);
  }

  private static Map<String, String> positionsIn(String after) {
    try {
      return Splitter.on('_').omitEmptyStrings().withKeyValueSeparator('.').split(after);
    } catch (IllegalArgumentException e) {
      throw KittenException.invalid(
          "The parameter ?after= must be the value of next in the previous answer. Omit it to begin now.");
    }
  }

  private static TracePage pageOf(List<Asked> nodes) {
    List<String> lines = new ArrayList<>();
    Map<String, String> positions = new TreeMap<>();
    List<TracePage.Missed> missed = new ArrayList<>();
    List<TracePage.Unreachable> unreachable = new ArrayList<>();
    for (Asked each : nodes) {
      try {
        TraceLines answer = each.answer().join();
        positions.put(idOf(each.url()), answer.next());
        missedOf(each, answer).ifPresent(missed::add);
        String end = ",\"server\":" + WireJson.text(each.url()) + "}";
        answer.lines().forEach(line -> lines.add(line.substring(0, line.length() - 1) + end));
      } catch (CompletionException e) {
        positions.putIfAbsent(idOf(each.url()), each.position());
        unreachable.add(new TracePage.Unreachable(each.url(), explain(e.getCause())));
      }
    }
    // Each line begins with its time.
    lines.sort(null);
    return new TracePage(
        lines, Joiner.on('_').withKeyValueSeparator('.').join(positions), missed, unreachable);
  }

  private static Optional<TracePage.Missed> missedOf(Asked asked, TraceLines answer) {
    if (!answer.isContinued() && !asked.position().isEmpty()) {
      return Optional.of(new TracePage.Missed(asked.url(), null));
    }
    return answer.missed() == 0
        ? Optional.empty()
        : Optional.of(new TracePage.Missed(asked.url(), answer.missed()));
  }

  private static String explain(Throwable failure) {
    if (failure instanceof NodeRefusedException refusal && refusal.code() == ErrorCode.NOT_FOUND) {
      return "It runs a version of KittenFS without traces. Upgrade it.";
    }
    if (!(failure instanceof KittenException)) {
      Throwables.throwIfUnchecked(failure);
    }
    return failure.getMessage();
  }
}
