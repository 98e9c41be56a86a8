package io.kittenfs.kv;

import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.KeyActions;
import io.kittenfs.feed.Subscriptions;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.Query;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.kv.request.DeletionId;
import io.kittenfs.kv.request.ReadConsistency;
import io.kittenfs.kv.request.WriteHeaders;
import io.kittenfs.kv.watch.WatchRoutes;
import io.kittenfs.model.Key;
import io.kittenfs.model.RequestId;
import io.kittenfs.model.history.Removal;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.UpgradeGate;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The routes for cluster keys on every node: {@code /kv}. Safe for use by many threads. */
public final class KvRoutes {

  private final ClusterKeys keys;

  private final Subscriptions subscriptions;

  private final KeyCopy copy;
  private final KeyLocks locks;
  private final KvList list;
  private final KeyPages pages;

  private final Function<Key, ?> explainKey;
  private final Bulkheads limits;
  private final InstantSource clock;
  private final Scheduler scheduler;

  /**
   * @param explainKey returns the answer of {@code /explain}
   */
  public KvRoutes(
      ClusterKeys keys,
      Subscriptions subscriptions,
      Function<Key, ?> explainKey,
      Bulkheads limits,
      InstantSource clock,
      Scheduler scheduler) {

    this.scheduler = scheduler;
    this.clock = clock;
    this.keys = keys;
    this.subscriptions = subscriptions;
    this.limits = limits;
    Bulkhead forwarding = limits.forwarding();

    this.copy = new KeyCopy(keys, forwarding);
    this.locks = new KeyLocks(keys, forwarding);

    this.list = new KvList(keys, limits);
    this.pages = new KeyPages(keys, limits);

    this.explainKey = explainKey;
  }

  /** Adds the routes. */
  public void addTo(Routes routes, UpgradeGate upgrade) {
    KvBatch batch = new KvBatch(keys, routes.control(), limits, upgrade);
    WatchRoutes watch = new WatchRoutes(keys, subscriptions, routes.control(), scheduler);
    watch.addTo(routes);
    new VersionRoutes(keys, routes.control(), limits, clock).addTo(routes);
    Sites sites = new Sites(keys, pages, routes.control(), limits.forwarding());
    PrefixOperations prefixes = new PrefixOperations(keys, limits, clock, routes.control());
    routes
        .openTo(Access.ADMINS_AND_THEIR_SESSIONS)
        .postWithoutBody(
            KvProtocol.APPLY_DEFAULT_LOCK_ROUTE,
            prefixes::applyDefaultLock,
            "prefix",
            "exact",
            "dry_run");

    routes
        .openTo(Access.PER_KEY_OR_SIGNED)
        .getValue(
            "/kv",
            watch.withWaitForChange(
                (exchange, key, none) -> tryGet(exchange, key, sites, routes.control())),
            (exchange, key) -> get(exchange, key, sites, routes.control()),
            KvProtocol.CONSISTENCY_PARAMETER,
            KvProtocol.MAX_STALE_PARAMETER,
            "wait")
        .getValueFromMemory(
            "/kv", (exchange, key) -> tryGet(exchange, key, sites, routes.control()).getNow(false))
        .putKey(
            "/kv",
            this::tryPut,
            (exchange, key) -> put(exchange, key, routes.control()),
            "ttl",
            KvProtocol.MODIFIED_AT_PARAMETER,
            KvProtocol.EXPIRES_AT_PARAMETER,
            KeyLocks.LOCK_ID_PARAMETER)
        .deleteKey(
            "/kv",
            (exchange, key) -> delete(exchange, key, routes.control()),
            KvProtocol.DELETE_FOREVER_PARAMETER,
            KvProtocol.HELD_PARAMETER,
            KvProtocol.HOLD_PARAMETER,
            PrefixOperations.SINCE_PARAMETER);
    routes
        .openTo(Access.PER_PRESENT_KEY)
        .patchKey("/kv", this::touch, "ttl")
        .lockKey(
            "/kv",
            (exchange, key) -> locks.lock(exchange, key, routes.control()),
            (exchange, key) -> locks.unlock(exchange, key, routes.control()));
    addFolderRoutes(routes, prefixes);
    addHistoryRoutes(routes, prefixes);
    routes.openTo(Access.PER_KEY).getKey("/explain", this::explain);
    routes
        .openTo(Access.KNOWN)
        .post("/kv:batch", batch::answer, KvProtocol.DETAILS_PARAMETER)
        .post("/kv:sign", new KvSign(routes.control())::answer);
  }

  private void addFolderRoutes(Routes routes, PrefixOperations prefixes) {
    routes
        .openTo(Access.PER_LIST)
        .getList(
            "/kv",
            exchange -> list(exchange, routes.control()),
            "prefix",
            "delimiter",
            "after",
            "limit",
            "salvage",
            "deleted",
            KvProtocol.PARTIAL_PARAMETER);
    routes
        .openTo(Access.PER_FOLDER_DELETION)
        .deleteList(
            "/kv",
            prefixes::delete,
            "prefix",
            "exact",
            "dry_run",
            PrefixOperations.STEPS_PARAMETER,
            KvProtocol.DELETE_FOREVER_PARAMETER,
            KvProtocol.HELD_PARAMETER,
            PrefixOperations.SINCE_PARAMETER);
  }

  private void addHistoryRoutes(Routes routes, PrefixOperations prefixes) {
    routes
        .openTo(Access.PER_HISTORY)
        .deleteKey(
            KvProtocol.VERSIONS_ROUTE,
            prefixes::removeOldVersionsOf,
            "dry_run",
            KvProtocol.VERSION_PARAMETER)
        .deleteList(
            KvProtocol.VERSIONS_ROUTE,
            prefixes::removeOldVersions,
            "prefix",
            "exact",
            "dry_run",
            PrefixOperations.STEPS_PARAMETER)
        .postKey("/kv:undo", this::undo, KvProtocol.VERSION_PARAMETER)
        .postList(
            "/kv:undo",
            prefixes::undo,
            "prefix",
            "exact",
            "dry_run",
            PrefixOperations.STEPS_PARAMETER,
            PrefixOperations.SINCE_PARAMETER,
            PrefixOperations.REPLACED_PARAMETER,
            PrefixOperations.LAST_PARAMETER,
            VersionRoutes.AT_TIME_PARAMETER);
    routes
        .openTo(Access.ADMINS_AND_THEIR_SESSIONS)
        .getKey("/kv:held", this::getHeld)
        .putKey(
            "/kv:held",
            new HeldValueUpload(keys, limits.forwarding())::put,
            KvProtocol.MODIFIED_AT_PARAMETER,
            KvProtocol.EXPIRES_AT_PARAMETER);
  }

  private void explain(Exchange exchange, Key key) throws IOException {
    limits.forwarding().run(() -> Json.write(exchange, 200, explainKey.apply(key)));
  }

  private CompletableFuture<Boolean> tryGet(
      Exchange exchange, Key key, Sites sites, AccessControl control) {
    ReadSource source = ReadConsistency.of(exchange);
    return KeyPages.areAskedFor(exchange, key) || sites.folderOf(exchange, key).isPresent()
        ? NonBlockingRoute.NEEDS_THREAD
        : new ValueHandler(keysFor(exchange), control).tryGet(exchange, key, source);
  }

  private CompletableFuture<Boolean> tryPut(Exchange exchange, Key key, byte[] body) {
    return KeyCopy.isAskedFor(exchange)
            || exchange.query().get(KeyLocks.LOCK_ID_PARAMETER).isPresent()
        ? NonBlockingRoute.NEEDS_THREAD
        : new ValueHandler(keysFor(exchange)).tryPut(exchange, key, body);
  }

  private void list(Exchange exchange, AccessControl control) throws IOException {
    if (!exchange.query().raw().isEmpty() || !KeyPages.areAskedFor(exchange)) {
      list.list(exchange, control);
    } else if (exchange.rawPath().endsWith("/")) {
      answerFolderRequest(exchange, "", control);
    } else {
      // The links of a page are relative, so its path must end in a slash.
      exchange.status(302);
      exchange.header("Location", "kv/");
      exchange.header("Vary", "Accept");
    }
  }

  /**
   * Answers a browser's request for a folder with the value or the HTML listing that {@link
   * KeyPages#findValueOrWriteListing} chooses.
   */
  private void answerFolderRequest(Exchange exchange, String prefix, AccessControl control)
      throws IOException {
    Optional<Key> value = pages.findValueOrWriteListing(exchange, prefix, control);
    if (value.isPresent()) {
      exchange.header("Vary", "Accept");
      getValue(exchange, value.get(), control);
    }
  }

  private void get(Exchange exchange, Key key, Sites sites, AccessControl control)
      throws IOException {
    // Refuses an invalid ?wait=. With a valid one, the request has waited already.
    var _ = WatchRoutes.waitOf(exchange);
    Optional<String> site = sites.folderOf(exchange, key);
    if (site.isPresent() && sites.answerIfMissing(exchange, key, site.get())) {
      return;
    }
    if (KeyPages.areAskedFor(exchange, key)) {
      answerFolderRequest(exchange, key.text(), control);
    } else {
      getValue(exchange, key, control);
    }
  }

  private void getValue(Exchange exchange, Key key, AccessControl control) throws IOException {
    answer(
        exchange,
        values ->
            new ValueHandler(values.keys(), control)
                .get(exchange, key, ReadConsistency.of(exchange)));
  }

  private void getHeld(Exchange exchange, Key key) throws IOException {
    answer(exchange, values -> values.get(exchange, key, ReadSource.HELD));
  }

  private void put(Exchange exchange, Key key, AccessControl control) throws IOException {
    locks.requireNamedLock(exchange, key);
    if (KeyCopy.isAskedFor(exchange)) {
      copy.copy(exchange, key, control);
    } else {
      answer(exchange, values -> values.put(exchange, key));
    }
  }

  private void delete(Exchange exchange, Key key, AccessControl control) throws IOException {
    Query query = exchange.query();
    Removal removal =
        TimeParameters.removal(
            query.flag(KvProtocol.DELETE_FOREVER_PARAMETER),
            query.flag(KvProtocol.HELD_PARAMETER),
            query.get(PrefixOperations.SINCE_PARAMETER));
    boolean holds = query.flag(KvProtocol.HOLD_PARAMETER) && exchange.mayDestroy();
    if (holds) {
      TimeParameters.requireOrdinaryDeletion(removal, KvProtocol.HOLD_PARAMETER);
      control.requireForKey(exchange, KeyActions.WRITE, key.text());
    }
    ChangeOptions options = WriteHeaders.ofChange(exchange);
    answer(
        exchange,
        values ->
            values.remove(
                exchange,
                key,
                holds ? StepCalls.optionsKeepingValue(options, key, control.rules()) : options,
                DeletionId.of(exchange).addTo(removal)));
  }

  private void touch(Exchange exchange, Key key) throws IOException {
    answer(exchange, values -> values.touch(exchange, key));
  }

  private void undo(Exchange exchange, Key key) throws IOException {
    answer(exchange, values -> values.undoForClient(exchange, key));
  }

  @FunctionalInterface
  private interface ValueRequestAction {
    void with(ValueHandler values) throws IOException;
  }

  /**
   * Answers on this thread. The request counts against the limit for forwarding only once it waits
   * for another node, and only if it has no thread of its own.
   */
  private void answer(Exchange exchange, ValueRequestAction answer) throws IOException {
    try (Bulkhead.Place place = limits.forwarding().place()) {
      ClusterKeys cluster = keysFor(exchange);
      answer.with(
          new ValueHandler(exchange.isUpload() ? cluster : cluster.beforeWaiting(place::take)));
    }
  }

  /**
   * Returns the key operations tagged with the id of this request. A GET for which the client sent
   * no id gets none: forwarded reads without an id are identical, so the owner can answer them
   * faster.
   */
  private ClusterKeys keysFor(Exchange exchange) {
    return exchange.method().equals("GET") && exchange.header(RequestId.HEADER).isEmpty()
        ? keys
        : keys.forRequest(exchange.requestId());
  }
}
