package io.kittenfs.worker;

import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ObjectArrays;
import com.google.common.primitives.Longs;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.cluster.map.SlotRoute;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotLeaderException;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.KeyRoute;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.Problem;
import io.kittenfs.http.ProgressReports;
import io.kittenfs.http.server.Route;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.kv.ForwardedPuts;
import io.kittenfs.kv.ValueHandler;
import io.kittenfs.kv.request.ListQuery;
import io.kittenfs.kv.request.NamedIds;
import io.kittenfs.kv.request.ReadConsistency;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.store.keys.StoreAccess;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.transport.Endpoints;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.UsagePage;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.feed.EventRequest;
import io.kittenfs.wire.feed.FeedRequest;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.eclipse.jetty.io.Content;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The routes below {@code /local} by which other nodes reach this worker's cluster keys. They never
 * wait for another node, so that nodes cannot wait for each other in a circle. Only an upload that
 * outlasts a change of the leader is passed on. Safe for use by many threads.
 *
 * <p>For a key of another worker the answer is a 421, which changes nothing and names the owner, if
 * it is known: {@code successor}, {@code successor_url}, {@code successor_uuid}, and {@code group}
 * for a replicated one. A member that does not lead the group answers 421 with the reason {@code
 * not-leader}, {@code group}, {@code term} and, if known, {@code leader}, {@code leader_url} and
 * {@code leader_uuid}. Lists, slots and explanations are those of the group {@code ?group=}, by
 * default the worker's solo group; without a copy of that group they are a 503.
 */
final class PeerRoutes {
  private static final int MAX_PAGE_ENTRIES = 1000;
  private static final long MAX_PAGE_BYTES = 128 << 10;
  private static final List<String> PUT_PARAMETERS =
      ImmutableList.<String>builder()
          .add(
              "ttl",
              KvProtocol.MODIFIED_AT_PARAMETER,
              KvProtocol.EXPIRES_AT_PARAMETER,
              KvProtocol.HOLD_PARAMETER,
              KvProtocol.OVERDRAW_PARAMETER)
          .addAll(GivenVersion.PARAMETERS)
          .build();
  private static final Logger LOGGER = LoggerFactory.getLogger(PeerRoutes.class);

  private final KeysOfWorker keys;
  private final KeyCallsRoute calls;
  private final WorkerIdentity identity;
  private final MapCache maps;
  private final LocalWorkers local;
  private final KeyOperations cluster;
  private final Function<Exchange, ProgressReports> reports;
  private final Bulkhead pageRequestLimit = Bulkhead.forListingPages();

  PeerRoutes(
      KeysOfWorker keys,
      WorkerIdentity identity,
      MapCache maps,
      LocalWorkers local,
      KeyOperations cluster,
      Scheduler scheduler,
      Function<Exchange, ProgressReports> reports) {
    this.local = local;
    this.cluster = cluster;
    this.reports = reports;
    this.keys = keys;
    this.calls = new KeyCallsRoute(keys, scheduler);
    this.identity = identity;
    this.maps = maps;
  }

  /** Adds the routes. */
  void addTo(Routes routes) {
    routes
        .getValue(
            "/local/kv",
            (exchange, key, none) -> tryGet(exchange, key),
            withPeerErrorHandling(this::get))
        .getValueFromMemory("/local/kv", (exchange, key) -> tryGet(exchange, key).getNow(false))
        .getList("/local/kv", exchange -> answer(exchange, this::list))
        .putKey(
            "/local/kv",
            this::tryPut,
            withPeerErrorHandling(this::put),
            ObjectArrays.concat(
                KvProtocol.JOIN_PARTS_PARAMETER, PUT_PARAMETERS.toArray(String[]::new)))
        .putKey(
            KvProtocol.COPIES_ROUTE,
            withPeerErrorHandling(this::copy),
            PUT_PARAMETERS.toArray(String[]::new))
        .getKey(KvProtocol.LOCAL_VERSIONS_ROUTE, withPeerErrorHandling(this::get))
        .get(KvProtocol.HISTORIES_ROUTE, exchange -> answer(exchange, this::listHistories))
        .getKey(
            KvProtocol.HELD_VALUES_ROUTE,
            withPeerErrorHandling(
                (exchange, key) -> valueHandler(key).get(exchange, key, ReadSource.HELD)))
        .postKeysOfNodes(
            KvProtocol.MANY_VALUES_ROUTE,
            (exchange, key, body) -> {
              exchange.header(NodeIdentity.CLUSTER_HEADER, clusterHeaderValue(identity));
              return calls.tryAnswer(exchange, body);
            },
            exchange -> answer(exchange, calls::answer),
            KvProtocol.SHARED_PARAMETER)
        .get(KvProtocol.UPLOADS_ROUTE, exchange -> answer(exchange, this::listUploads))
        .serve(Endpoints.USAGE, exchange -> answer(exchange, this::usage))
        .serve(Endpoints.GAPS, exchange -> answer(exchange, this::gaps))
        .getKey("/local/explain", withPeerErrorHandling(this::explain))
        .serve(Endpoints.CHANGES, exchange -> answer(exchange, this::changes))
        .serve(Endpoints.EVENTS, exchange -> answer(exchange, this::events))
        .getAsync("/local/hints", this::changeHints)
        .serve(Endpoints.SLOTS, exchange -> answer(exchange, this::slots));
  }

  private ValueHandler valueHandler(Key key) {
    return new ValueHandler(keys.keys(key.slot()));
  }

  private KeyRoute withPeerErrorHandling(KeyRoute route) {
    return (exchange, key) -> answer(exchange, same -> route.handle(exchange, key));
  }

  private void answer(Exchange exchange, Route route) throws IOException {
    exchange.header(NodeIdentity.CLUSTER_HEADER, clusterHeaderValue(identity));
    try {
      route.handle(exchange);
    } catch (KittenException e) {
      if (exchange.committed()) {
        throw e;
      }
      logDefect(exchange, e);
      exchange.reset();
      problem(e).write(exchange);
    }
  }

  /** Logs an internal error. Failed disks and missing majorities are logged elsewhere. */
  static void logDefect(Exchange exchange, KittenException failure) {
    if (failure.code() == ErrorCode.INTERNAL) {
      LOGGER.error("{} {} failed", exchange.method(), exchange.rawPath(), failure);
    }
  }

  private static String clusterHeaderValue(WorkerIdentity identity) {
    return identity.cluster().map(UUID::toString).orElse("-");
  }

  private Problem problem(KittenException failure) {
    Problem problem = Problem.of(failure);
    if (failure instanceof NotOwnerException elsewhere && elsewhere.successor().isPresent()) {
      return maps.routeTo(elsewhere.successor().getAsInt(), elsewhere.epoch())
          .map(next -> withRedirect(problem, next))
          .orElse(problem);
    }
    if (failure instanceof NotLeaderException follower && follower.leader().isPresent()) {
      return Optional.ofNullable(maps.workers().get(follower.leader().getAsInt()))
          .map(address -> withRedirect(problem, "leader", address))
          .orElse(problem);
    }
    return problem;
  }

  /**
   * Adds to a refusal where to ask instead: the leader of the group that received the slot, or a
   * worker that may know it.
   */
  private static Problem withRedirect(Problem problem, SlotRoute next) {
    Problem named =
        withRedirect(problem.with("successor", next.leader()), "successor", next.address());
    boolean isReplicated = Group.soloWithId(next.group()).isEmpty();
    return isReplicated ? named.with("group", next.group()) : named;
  }

  private static Problem withRedirect(Problem problem, String fieldPrefix, NodeAddress address) {
    Problem named = problem.with(fieldPrefix + "_url", address.url().toString());
    return address.worker().map(id -> named.with(fieldPrefix + "_uuid", id)).orElse(named);
  }

  private CompletableFuture<Boolean> tryGet(Exchange exchange, Key key) {
    exchange.header(NodeIdentity.CLUSTER_HEADER, clusterHeaderValue(identity));
    return valueHandler(key).tryGet(exchange, key, source(exchange));
  }

  private CompletableFuture<Boolean> tryPut(Exchange exchange, Key key, byte[] body) {
    if (exchange.query().flag(KvProtocol.JOIN_PARTS_PARAMETER)) {
      return NonBlockingRoute.NEEDS_THREAD;
    }
    exchange.header(NodeIdentity.CLUSTER_HEADER, clusterHeaderValue(identity));
    return valueHandler(key).tryPut(exchange, key, body);
  }

  private void get(Exchange exchange, Key key) throws IOException {
    boolean omitsLarge = exchange.header(KvProtocol.OMIT_LARGE_VALUE_HEADER).isPresent();
    valueHandler(key)
        .get(exchange, key, omitsLarge ? ReadSource.Current.UNLESS_LARGE : source(exchange));
  }

  private static ReadSource source(Exchange exchange) {
    return exchange.query().get(KvProtocol.UNDO_PARAMETER).isPresent()
        ? new ReadSource.Version(
            ValueHandler.version(exchange), exchange.query().flag(KvProtocol.UNDO_PARAMETER))
        : ReadConsistency.of(exchange);
  }

  private void put(Exchange exchange, Key key) throws IOException {
    try (ProgressReports reporting = reports.apply(exchange)) {
      new ForwardedPuts(keys.keys(key.slot()), cluster).put(reporting, key);
    }
  }

  private void copy(Exchange exchange, Key key) throws IOException {
    try (ProgressReports reporting = reports.apply(exchange)) {
      new ForwardedPuts(keys.keys(key.slot()), cluster).copy(reporting, key, local::open);
    }
  }

  private void list(Exchange exchange) throws IOException {
    ListQuery query = ListQuery.of(exchange);
    list(exchange, query, query.scope());
  }

  private void listUploads(Exchange exchange) throws IOException {
    ListQuery query = ListQuery.of(exchange);
    list(exchange, query, query.scope().ofUploads());
  }

  private void listHistories(Exchange exchange) throws IOException {
    ListQuery query = ListQuery.of(exchange);
    ListScope.Kind kind =
        Enums.getIfPresent(ListScope.Kind.class, exchange.query().get("kind").orElse(""))
            .or(ListScope.Kind.HISTORY);
    long before = exchange.query().get("before").map(Longs::tryParse).orElse(Long.MAX_VALUE);
    list(
        exchange,
        query,
        new ListScope(query.scope().prefix(), query.scope().delimiter(), kind, false, before));
  }

  private void list(Exchange exchange, ListQuery query, ListScope scope) throws IOException {
    int limit = Math.min(MAX_PAGE_ENTRIES, query.limit(MAX_PAGE_ENTRIES));
    long bytes = pageBytes(exchange);
    StoreAccess copy = keys.replicas().ofGroup(NamedIds.group(exchange));
    pageRequestLimit.run(() ->
        copy.with(store ->
            Json.write(
                exchange, 200, KeysOfWorker.page(store, scope, query.after(), limit, bytes))));
  }

  private static long pageBytes(Exchange exchange) {
    return exchange
        .header(KvProtocol.PAGE_BYTES_HEADER)
        .filter(text -> text.matches("[0-9]{1,9}"))
        .map(Long::parseLong)
        .filter(bytes -> bytes < MAX_PAGE_BYTES)
        .orElse(MAX_PAGE_BYTES);
  }

  /**
   * Returns the usage of buckets in one group. Unlike listings, this route is not limited by {@link
   * #pageRequestLimit}: writes wait for the usage, and must not queue behind listings.
   */
  private void usage(Exchange exchange) throws IOException {
    String from = exchange.query().get("from").orElse("");
    int limit = exchange.query().number("limit", 1, 1, UsagePage.MAX_BUCKETS);
    keys.replicas()
        .ofGroup(NamedIds.group(exchange))
        .with(store -> Endpoints.USAGE.reply(exchange, store.buckets().usage(from, limit)));
  }

  private void gaps(Exchange exchange) throws IOException {
    String prefix = ListQuery.of(exchange).scope().prefix();
    keys.replicas()
        .ofGroup(NamedIds.group(exchange))
        .with(store -> Endpoints.GAPS.reply(exchange, store.buckets().gaps(prefix)));
  }

  private void explain(Exchange exchange, Key key) throws IOException {
    Json.write(exchange, 200, keys.explain(key, NamedIds.group(exchange)));
  }

  private void slots(Exchange exchange) throws IOException {
    keys.replicas()
        .ofGroup(NamedIds.group(exchange))
        .with(store -> Json.write(exchange, 200, store.slots().all()));
  }

  private static int group(Exchange exchange) {
    return NamedIds.group(exchange)
        .orElseThrow(() -> KittenException.invalid("Name a group with ?group=."));
  }

  private void changes(Exchange exchange) throws IOException {
    FeedRequest request = Endpoints.CHANGES.read(exchange);
    pageRequestLimit.run(
        () -> Endpoints.CHANGES.reply(exchange, keys.changes(group(exchange), request)));
  }

  private void events(Exchange exchange) throws IOException {
    EventRequest request = Endpoints.EVENTS.read(exchange);
    pageRequestLimit.run(
        () -> Endpoints.EVENTS.reply(exchange, keys.events(group(exchange), request)));
  }

  private CompletableFuture<?> changeHints(AsyncExchange exchange) throws IOException {
    long after = exchange.query().wholeNumber("after").orElse(-1L);
    try {
      return keys.hints(group(exchange), after)
          .thenCompose(hints -> {
            exchange.begin(200, "application/json");
            return exchange.send(Content.Source.from(ByteBuffer.wrap(WireJson.write(hints))));
          });
    } catch (NotLeaderException e) {
      problem(e).write(exchange);
      return NonBlockingRoute.ANSWERED;
    }
  }
}
