package io.kittenfs.kv;

import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.ClusterClient.LocalHandler;
import io.kittenfs.cluster.LocalWorkers;
import io.kittenfs.cluster.MapCache;
import io.kittenfs.cluster.RoutedKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotLeaderException;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.access.Access;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.kv.watch.WatchRoutes;
import io.kittenfs.model.Key;
import io.kittenfs.model.Member;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The routes for cluster keys on every node: {@code /kv}. A node answers requests for the keys in
 * its process, and forwards others to the owner. Safe for use by many threads.
 */
public final class KvRoutes {
  private final LocalWorkers<LocalKeys> local;
  private final ClusterKeys keys;
  private final MapCache maps;
  private final GroupFeeds feeds;
  private final RequestProxy proxy;
  private final KeyCopy copy;
  private final KeyLocks locks;
  private final KvList list;
  private final KeyPages pages;
  private final PrefixOperations prefixes;
  private final Explanation explanation;
  private final Bulkheads limits;
  private final Scheduler scheduler;

  /**
   * @param local the workers in this process
   */
  public KvRoutes(
      ClusterClient client,
      LocalWorkers<LocalKeys> local,
      Bulkheads limits,
      InstantSource clock,
      Scheduler scheduler) {
    this.local = local;
    this.scheduler = scheduler;
    this.keys = new RoutedKeys(client);
    this.maps = client.maps();
    this.feeds = client.feeds();
    this.limits = limits;
    Bulkhead forwarding = limits.forwarding();
    Bulkhead lists = limits.lists();
    this.proxy = new RequestProxy(client, forwarding);
    this.copy = new KeyCopy(keys, forwarding);
    this.locks = new KeyLocks(keys, forwarding);

    this.list = new KvList(keys, lists);
    this.pages = new KeyPages(keys, forwarding, lists);
    this.prefixes = new PrefixOperations(keys, lists, clock, scheduler);

    this.explanation = new Explanation(client, local, forwarding);
  }

  /** Adds the routes. */
  public void addTo(Routes routes) {
    KvBatch batch =
        new KvBatch(keys, routes.control(), limits.batches(), limits.lists(), scheduler);
    WatchRoutes watch = new WatchRoutes(keys, feeds, routes.control(), limits.waiters(), scheduler);
    watch.addTo(routes);
    Routes perKey = routes.openTo(Access.PER_KEY);
    routes
        .openTo(Access.PER_KEY_OR_SIGNED)
        .getValue("/kv", watch.waiting(this::tryGet), this::get)
        .readValue("/kv", this::getPlain)
        .putKey(
            "/kv",
            this::tryPut,
            this::put,
            "ttl",
            KvProtocol.MODIFIED_AT,
            KvProtocol.EXPIRES_AT,
            KeyLocks.ID)
        .deleteKey("/kv", this::delete, KvProtocol.FOREVER);
    routes.openTo(Access.PER_LIST).getList("/kv", this::list);
    perKey
        .patchKey("/kv", this::touch, "ttl")
        .lockKey("/kv", locks::lock, locks::unlock)
        .deleteList(
            "/kv",
            prefixes::delete,
            "prefix",
            "exact",
            "dry_run",
            KvProtocol.FOREVER,
            KvProtocol.HELD,
            PrefixOperations.SINCE)
        .postKey("/kv:undo", this::undo)
        .postList(
            "/kv:undo",
            prefixes::undo,
            "prefix",
            "exact",
            "dry_run",
            PrefixOperations.SINCE,
            PrefixOperations.REPLACED)
        .getKey("/explain", explanation::explain);
    routes
        .openTo(Access.KNOWN)
        .post("/kv:batch", batch::answer)
        .post("/kv:sign", new KvSign(routes.control())::answer);
    routes
        .getKey("/kv:held", this::getHeld)
        .putKey(
            "/kv:held",
            new HeldValueUpload(keys, limits.forwarding())::put,
            KvProtocol.MODIFIED_AT,
            KvProtocol.EXPIRES_AT);
  }

  private void getHeld(Exchange exchange, Key key) throws IOException {
    LocalAnswer answering = worker -> worker.values(key.slot()).getHeld(exchange, key);
    proxy.forwardForHeld(
        exchange, key, worker -> answerWhole(exchange, answering, local.get(worker)));
  }

  private CompletableFuture<Boolean> tryGet(AsyncExchange exchange, Key key, byte[] none)
      throws IOException {
    boolean takesAnyReplica = ReadConsistency.of(exchange).maxStale().isPresent();
    if ((takesAnyReplica && withReplica(key).isPresent()) || KeyPages.areAskedFor(exchange, key)) {
      return NonBlockingRoute.NEEDS_THREAD;
    }
    Optional<Values> values = takesAnyReplica ? Optional.empty() : localValues(key);
    return values.isPresent()
        ? NonBlockingRoute.result(values.get().tryGet(exchange, key))
        : proxy.tryForward(exchange, key, none);
  }

  private boolean getPlain(Exchange exchange, Key key) throws IOException {
    Optional<Values> values = localValues(key);
    return values.isPresent()
        && !KeyPages.areAskedFor(exchange, key)
        && values.get().tryGet(exchange, key);
  }

  private CompletableFuture<Boolean> tryPut(AsyncExchange exchange, Key key, byte[] body)
      throws IOException {
    if (KeyCopy.isAskedFor(exchange) || exchange.query().get(KeyLocks.ID).isPresent()) {
      return NonBlockingRoute.NEEDS_THREAD;
    }
    // Refuses invalid header fields here, without asking another node.
    PutHead head = PutHead.of(exchange);
    Optional<Values> values = localValues(key);
    return values.isPresent()
        ? values.get().tryPut(exchange, key, head, body)
        : proxy.tryForward(exchange, key, body);
  }

  private Optional<Values> localValues(Key key) {
    return local.ownerOf(key).map(owner -> owner.values(key.slot()));
  }

  /** The leader comes first: another replica may have to ask it how old its data are. */
  private Optional<LocalKeys> withReplica(Key key) {
    return local.ownerOf(key).or(() -> local.find(worker -> worker.hasReplicaOf(key.slot())));
  }

  private void list(Exchange exchange) throws IOException {
    if (!exchange.query().raw().isEmpty() || !KeyPages.areAskedFor(exchange)) {
      list.list(exchange);
    } else if (exchange.rawPath().endsWith("/")) {
      open(exchange, "");
    } else {
      // The links of a page are relative, so its path must end in a slash.
      exchange.status(302);
      exchange.header("Location", "kv/");
      exchange.header("Vary", "Accept");
    }
  }

  /** As {@link KeyPages#open}. */
  private void open(Exchange exchange, String prefix) throws IOException {
    Optional<Key> value = pages.open(exchange, prefix);
    if (value.isPresent()) {
      exchange.header("Vary", "Accept");
      getValue(exchange, value.get());
    }
  }

  private void get(Exchange exchange, Key key) throws IOException {
    // Refuses an invalid time; a valid one is over.
    Optional<Duration> unused = WatchRoutes.waitOf(exchange);
    if (KeyPages.areAskedFor(exchange, key)) {
      open(exchange, key.text());
    } else {
      getValue(exchange, key);
    }
  }

  private void getValue(Exchange exchange, Key key) throws IOException {
    Optional<Duration> maxStale = ReadConsistency.of(exchange).maxStale();
    if (maxStale.isPresent()) {
      answer(
          exchange,
          key,
          Optional.empty(),
          withReplica(key),
          worker -> worker.readStale(exchange, key, maxStale.get()));
    } else {
      answer(
          exchange, key, Optional.empty(), worker -> worker.values(key.slot()).get(exchange, key));
    }
  }

  private void delete(Exchange exchange, Key key) throws IOException {
    answer(
        exchange, key, Optional.empty(), worker -> worker.values(key.slot()).delete(exchange, key));
  }

  private void touch(Exchange exchange, Key key) throws IOException {
    // Refuse an invalid ttl here, without asking another node.
    Optional<Duration> unused = TimeToLive.ofExisting(exchange);
    answer(
        exchange, key, Optional.empty(), worker -> worker.values(key.slot()).touch(exchange, key));
  }

  /** Brings back the value that a key had before it was last deleted or replaced. */
  private void undo(Exchange exchange, Key key) throws IOException {
    ChangeOptions options = WriteHeaders.ofPut(exchange);
    limits
        .forwarding()
        .run(
            () -> {
              Optional<WriteResult> restored =
                  keys.forRequest(exchange.requestId()).undo(key, options);
              KvResponses.written(exchange, key, restored.orElseThrow(KvResponses::nothingKept));
            });
  }

  private void put(Exchange exchange, Key key) throws IOException {
    locks.requireNamed(exchange, key);
    if (KeyCopy.isAskedFor(exchange)) {
      copy.copy(exchange, key);
      return;
    }
    // Refuse invalid header fields first, which needs neither the body nor another node.
    PutHead head = PutHead.of(exchange);
    ClientBody body = new ClientBody(exchange);
    answer(
        exchange,
        key,
        Optional.of(body),
        worker -> worker.values(key.slot()).put(exchange, key, head, body));
  }

  /** Answers a request from a worker in this process. Throws as a {@link LocalHandler} does. */
  @FunctionalInterface
  private interface LocalAnswer {
    void from(LocalKeys worker) throws IOException;
  }

  private void answer(Exchange exchange, Key key, Optional<ClientBody> body, LocalAnswer answering)
      throws IOException {
    answer(exchange, key, body, local.ownerOf(key), answering);
  }

  /**
   * @param first the worker in this process that is asked before any other
   */
  private void answer(
      Exchange exchange,
      Key key,
      Optional<ClientBody> body,
      Optional<LocalKeys> first,
      LocalAnswer answering)
      throws IOException {
    LocalHandler handler = worker -> answerWhole(exchange, answering, local.get(worker));
    if (first.isPresent()) {
      try {
        answerWhole(exchange, answering, first.get());
        return;
      } catch (NotOwnerException | NotLeaderException | SlotFrozenException e) {
        // The client of the cluster finds the owner, or waits for it.
      } catch (KittenException e) {
        if (!mayOthersAnswer(e, key, body)) {
          throw e;
        }
        handler = refusedBefore(first.get(), e, handler);
      }
    }
    if (body.isPresent()) {
      body.get().requireReplayable();
      body.get().readAhead();
    }
    proxy.forward(exchange, key, body.map(ReplayableBody.class::cast), handler);
  }

  /**
   * Reports a response that breaks off as an IOException: after a refusal, another node would
   * answer as well.
   */
  private static void answerWhole(Exchange exchange, LocalAnswer answering, LocalKeys worker)
      throws IOException {
    try {
      answering.from(worker);
    } catch (KittenException e) {
      if (exchange.committed()) {
        throw new IOException("The answer broke off.", e);
      }
      throw e;
    }
  }

  /** Whether this node's copy takes no requests, but another copy of the key's group may. */
  private boolean mayOthersAnswer(KittenException refusal, Key key, Optional<ClientBody> body) {
    return refusal.code() == ErrorCode.UNAVAILABLE
        && maps.group(key.slot()) > Member.MAX_INDEX
        && body.filter(ClientBody::isConsumed).isEmpty();
  }

  /**
   * Repeats a refusal before the request is tried here again: it may have taken seconds, so other
   * members come first.
   */
  private static LocalHandler refusedBefore(
      LocalKeys refuser, KittenException refusal, LocalHandler handler) {
    Iterator<KittenException> before = List.of(refusal).iterator();
    return worker -> {
      if (refuser.hasIndex(worker) && before.hasNext()) {
        throw before.next();
      }
      handler.answer(worker);
    };
  }
}
