package io.kittenfs.http.server;

import com.google.common.collect.Lists;
import io.javalin.http.HandlerType;
import io.kittenfs.access.Action;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.AdminLog;
import io.kittenfs.access.http.BrowserGuard;
import io.kittenfs.access.http.UrlSignature;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.AsyncRoute;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Failures;
import io.kittenfs.http.Json;
import io.kittenfs.http.KeyRoute;
import io.kittenfs.http.MemoryRead;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.Overload;
import io.kittenfs.http.Problem;
import io.kittenfs.http.ProgressReports;
import io.kittenfs.http.body.EmptyBody;
import io.kittenfs.http.body.Spools;
import io.kittenfs.http.request.Accept;
import io.kittenfs.http.settings.HostNames;
import io.kittenfs.model.Key;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.model.history.PastBucket;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.transport.Endpoint;
import io.kittenfs.wire.cluster.Traffic;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Declares the routes of a node: which query parameters each knows, and whether it reads a body.
 * Writes with other parameters, or with a body that would not be read, are refused, so that nothing
 * is ignored silently. GET and HEAD refuse the other parameters of the API, and ignore foreign
 * ones. Every route knows {@code ?pretty}, and those for keys {@code ?key=}. A path is exact,
 * except that {@code {name}} stands for one segment. HEAD comes with GET. If the cluster has a
 * secret, only admins may use a route unless {@link #openTo} opens it to others. Used while the
 * service starts, by one thread.
 */
public final class Routes {
  /** The internal path prefix under which the requests of S3 clients are routed. */
  public static final String S3_PATH_PREFIX = "/s3";

  /** The path below which health checks for MinIO arrive. */
  public static final String MINIO_HEALTH = "/minio/health/";

  /** The query parameters with which an admin agrees to lose data. */
  private static final List<String> DATA_LOSS_PARAMETERS = List.of("accept_loss", "discard");

  private final OtherRoutes others;
  private final KeyRouter keys;
  private final Metrics metrics;
  private final RecentLines recentLines;
  private final AccessControl control;
  private final Access access;
  private final UnaryOperator<Route> wrapper;

  Routes(
      OtherRoutes others,
      KeyRouter keys,
      Metrics metrics,
      RecentLines recentLines,
      AccessControl control) {
    this(others, keys, metrics, recentLines, control, Access.ADMINS, UnaryOperator.identity());
  }

  private Routes(
      OtherRoutes others,
      KeyRouter keys,
      Metrics metrics,
      RecentLines recentLines,
      AccessControl control,
      Access access,
      UnaryOperator<Route> wrapper) {
    this.wrapper = wrapper;

    this.metrics = metrics;
    this.recentLines = recentLines;
    this.others = others;
    this.keys = keys;

    this.control = control;
    this.access = access;
  }

  /**
   * Returns a view of these routes: routes added through it are open to the given callers. Other
   * routes are not affected.
   */
  public Routes openTo(Access callers) {
    return new Routes(others, keys, metrics, recentLines, control, callers, wrapper);
  }

  /**
   * Returns a view of these routes that applies {@code wrapping} to each route without a key that
   * is added through it. The wrapper runs after the checks of access and parameters.
   */
  public Routes wrappedBy(UnaryOperator<Route> wrapping) {
    return new Routes(others, keys, metrics, recentLines, control, access, wrapping);
  }

  /**
   * Declares routes without a key that report their {@link ProgressReports progress} to the calling
   * node.
   */
  public Routes reportingProgress(
      Scheduler scheduler, BooleanSupplier isForwarding, Duration maxWait) {
    return wrappedBy(route ->
        exchange -> {
          try (ProgressReports reporting =
              new ProgressReports(exchange, scheduler, isForwarding, maxWait)) {
            route.handle(reporting);
          }
        });
  }

  /** Sets the listener for requests that are meant for another node. It must not wait. */
  public void onMisdirected(Consumer<Exchange> listener) {
    keys.guards().onMisdirected(listener);
  }

  /** The host names of this node and its buckets. */
  public HostNames hostNames() {
    return keys.guards().names();
  }

  /** Adds the route that tells whether a node runs, also at the path that MinIO has for it. */
  public Routes getHealth(Route route) {
    return get("/health", route).get(MINIO_HEALTH + "live", route);
  }

  /**
   * Adds the route that reports whether a node is ready, also at the paths that MinIO has for it.
   */
  public Routes getReady(Route route) {
    Stream.of("ready", "cluster", "cluster/read").forEach(name -> get(MINIO_HEALTH + name, route));
    return get("/ready", route);
  }

  /** Adds the route for load balancers, which is a 200 unless this check throws. */
  public Routes getLocalReadiness(Runnable check) {
    return get(
        "/ready/here",
        exchange -> {
          check.run();
          Json.write(exchange, 200, Map.of("ready", true));
        });
  }

  /** The access control, for a route that must know more of its caller. */
  public AccessControl control() {
    return control;
  }

  /** Whether a route answers GET of exactly this path without a token, as {@code /health} does. */
  public boolean isOpenPath(String path) {
    return keys.isOpenPath(path);
  }

  /** Adds a route that only reads. It also answers HEAD, for which the server drops the body. */
  public Routes get(String path, Route route, String... parameters) {
    if (access == Access.EVERYBODY) {
      keys.addOpenPath(path);
    }
    Route read = reading(route, ReadParameters.of(path, parameters));
    return add(HandlerType.HEAD, path, read).add(HandlerType.GET, path, read);
  }

  /**
   * Adds a route that only reads, like {@link #get}, but redirects requests that ask for HTML to a
   * page. The redirect needs no token, because the page has its own login.
   */
  public Routes getOrRedirectToPage(String path, Route route, Supplier<String> page) {
    openTo(Access.EVERYBODY)
        .get(
            path,
            exchange -> {
              if (Accept.of(exchange).asksFor("text/html")) {
                exchange.header("Location", page.get());
                exchange.header("Vary", "Accept");
                exchange.status(302);
              } else {
                route.handle(control.checkPasswordAndRequire(exchange, access, ""));
              }
            });
    return this;
  }

  /**
   * Adds a GET that changes something, for compatibility, and the same as a POST. The GET refuses
   * browsers, which follow links and load images without being asked.
   */
  public Routes mutatingGetAndPost(String path, Route route, String... parameters) {
    addMutatingGet(path, route, parameters);
    return postWithoutBody(path, route, parameters);
  }

  /**
   * Adds a route that changes something, as both GET and POST, like {@link #mutatingGetAndPost}.
   * Here the POST may also have a body.
   */
  public Routes mutatingGetAndPostWithBody(String path, Route route, String... parameters) {
    addMutatingGet(path, route, parameters);
    return post(path, route, parameters);
  }

  private void addMutatingGet(String path, Route route, String... parameters) {
    addChange(
        HandlerType.GET,
        path,
        withoutBody(exchange -> {
          BrowserGuard.refuseBrowser(exchange);
          allowingOnlyParameters(route, parameters).handle(exchange);
        }));
    // Without this Javalin would answer HEAD with an empty 200 wherever there is a GET.
    add(
        HandlerType.HEAD,
        path,
        exchange ->
            Problem.of(ErrorCode.METHOD_NOT_ALLOWED, "Use POST or GET here.")
                .withHeader("Allow", "GET, POST")
                .write(exchange));
  }

  /**
   * Adds the route for Prometheus.
   *
   * @param statistics the statistics of the node, as Jackson writes them; null when there are none
   *     now
   * @param collectors further metrics
   */
  public Routes getMetrics(String path, Supplier<Object> statistics, MultiCollector... collectors) {

    Stream.of(collectors).forEach(metrics::add);
    return get(
        path,
        exchange ->
            metrics.write(
                exchange,
                new JsonStatisticsMetrics(
                    statistics, prefix -> control.mayRead(exchange, prefix))));
  }

  /** The last lines of this node's access log. */
  public RecentLines recentLines() {
    return recentLines;
  }

  /** The refusals of this node for lack of room. */
  public Overload overload() {
    return keys.overload();
  }

  /** The room of this node for bodies that wait for slow clients. */
  public Spools spools() {
    return keys.spools();
  }

  /** Counts the requests of clients for keys that the node has answered. */
  public Supplier<Traffic> traffic() {
    return () -> metrics.requests().traffic().withOverloads(overload().refusals());
  }

  /** Adds a GET that may wait without a thread. Its rights are those for its {@code ?prefix=}. */
  public Routes getAsync(String path, AsyncRoute route) {
    return getAsync(path, route, (exchange, refusal) -> CompletableFuture.failedFuture(refusal));
  }

  /**
   * Adds a GET that may wait without a thread, and has its own format for refusals.
   *
   * @param refuse answers what the access check or the route throws
   */
  public Routes getAsync(
      String path,
      AsyncRoute route,
      BiFunction<AsyncExchange, KittenException, CompletableFuture<?>> refuse,
      String... parameters) {
    ReadParameters obeyed = ReadParameters.of(path, parameters);
    metrics.requests().registerRoute(path);
    keys.addAsync(
        path,
        any -> true,
        exchange -> {
          try {
            control.checkPasswordAndRequire(
                exchange, access, exchange.query().get("prefix").orElse(""));
            exchange.query().requireReadable();
            obeyed.check(exchange.query());
            if (exchange.contentLength() > 0 || exchange.header("Transfer-Encoding").isPresent()) {
              throw KittenException.invalid("This route takes no body.");
            }
            return route.answer(exchange);
          } catch (KittenException e) {
            return refuse.apply(exchange, e);
          }
        });
    return this;
  }

  /** Adds an action that ends waiting requests when the node stops. It must not block. */
  public void onStop(Runnable action) {
    keys.onStop(action);
  }

  /** Adds the route of a call between nodes, as its endpoint declares it. */
  public Routes serve(Endpoint<?, ?> endpoint, Route route) {
    String path = endpoint.path();
    String[] parameters = endpoint.parameters().toArray(String[]::new);
    boolean hasBody = endpoint.body().isPresent();
    return switch (endpoint.method()) {
      case "GET" -> get(path, route, parameters);
      case "POST" ->
          hasBody ? post(path, route, parameters) : postWithoutBody(path, route, parameters);
      case "PUT" ->
          hasBody ? put(path, route, parameters) : putWithoutBody(path, route, parameters);
      default -> throw new IllegalArgumentException("no method of a call: " + endpoint.method());
    };
  }

  /** Adds a POST without a body. */
  public Routes postWithoutBody(String path, Route route, String... parameters) {
    return addChange(
        HandlerType.POST, path, withoutBody(allowingOnlyParameters(route, parameters)));
  }

  /** Adds a POST that reads the body. */
  public Routes post(String path, Route route, String... parameters) {
    return addChange(
        HandlerType.POST, path, withDocumentBudget(allowingOnlyParameters(route, parameters)));
  }

  /** Adds a PUT that reads the body. */
  public Routes put(String path, Route route, String... parameters) {
    return addChange(
        HandlerType.PUT, path, withDocumentBudget(allowingOnlyParameters(route, parameters)));
  }

  /** Adds a PUT without a body. */
  public Routes putWithoutBody(String path, Route route, String... parameters) {
    return addChange(HandlerType.PUT, path, withoutBody(allowingOnlyParameters(route, parameters)));
  }

  /** Adds a DELETE. */
  public Routes delete(String path, Route route, String... parameters) {
    return addChange(
        HandlerType.DELETE, path, withoutBody(allowingOnlyParameters(route, parameters)));
  }

  /** Adds GET and HEAD of the values below a path, or of {@code ?key=}. */
  public Routes getValue(String path, KeyRoute route, String... parameters) {
    ReadParameters obeyed = ReadParameters.ofKey(path, parameters);
    KeyRoute read =
        withoutBody((exchange, key) -> {
          checkReadOfValue(obeyed, exchange, key);
          route.handle(exchange, key);
        });
    return add("GET", path, read).add("HEAD", path, read);
  }

  /**
   * Adds GET and HEAD of the values below a path, with a non-blocking route for common requests.
   */
  public Routes getValue(
      String path, NonBlockingRoute nonBlocking, KeyRoute route, String... parameters) {
    ReadParameters obeyed = ReadParameters.ofKey(path, parameters);
    NonBlockingRoute withoutBody =
        (exchange, key, body) -> {
          checkReadOfValue(obeyed, exchange, key);
          return body.length == 0
              ? nonBlocking.answer(exchange, key, body)
              : NonBlockingRoute.NEEDS_THREAD;
        };
    addNonBlocking("GET", path, withoutBody);
    addNonBlocking("HEAD", path, withoutBody);
    return getValue(path, route, parameters);
  }

  private void checkReadOfValue(ReadParameters obeyed, Exchange exchange, Key key) {
    if (access == Access.PER_KEY_OR_SIGNED
        && !exchange.query().raw().isEmpty()
        && control.publicAccess().allows(Action.GET_OBJECT, key.text())) {
      obeyed.checkPublic(exchange.query());
    } else {
      obeyed.check(exchange.query());
    }
  }

  /**
   * Adds a shorter way to GET small values, in addition to {@link #getValue}, for requests without
   * conditions or further parameters.
   */
  public Routes getValueFromMemory(String path, MemoryRead route) {
    keys.addMemoryRead(
        path,
        (exchange, key) ->
            PastBucket.namedIn(key.text()).isEmpty()
                && route.answer(control.require(exchange, access, key.text()), key));
    return this;
  }

  /** Adds GET and HEAD of information about the keys below a path, or about {@code ?key=}. */
  public Routes getKey(String path, KeyRoute route, String... parameters) {
    ReadParameters obeyed = ReadParameters.ofKey(path, parameters);
    KeyRoute readable =
        (exchange, key) -> {
          exchange.query().requireReadable();
          obeyed.check(exchange.query());
          route.handle(exchange, key);
        };
    add("GET", path, withoutBody(readable));
    return add("HEAD", path, withoutBody(readable));
  }

  /** Adds GET and HEAD of a path of keys, for requests without a key. */
  public Routes getList(String path, Route route, String... parameters) {
    Route read = reading(route, ReadParameters.of(path, parameters));
    return addList("GET", path, read).addList("HEAD", path, read);
  }

  /** Adds DELETE of a path of keys, for requests without a key. */
  public Routes deleteList(String path, Route route, String... parameters) {
    return addList("DELETE", path, withoutBody(allowingOnlyParameters(route, parameters)));
  }

  /** Adds PUT of the keys below a path, or in {@code ?key=}. */
  public Routes putKey(String path, KeyRoute route, String... parameters) {
    return addKey("PUT", path, route, parameters);
  }

  /** Adds PUT of the keys below a path, with a non-blocking route for common requests. */
  public Routes putKey(
      String path, NonBlockingRoute nonBlocking, KeyRoute route, String... parameters) {
    List<String> known = allowedParameters(parameters);
    addNonBlocking(
        "PUT",
        path,
        (exchange, key, body) -> {
          exchange.query().requireOnly(known);
          return isRepair(exchange)
              ? NonBlockingRoute.NEEDS_THREAD
              : nonBlocking.answer(exchange, key, body);
        });
    return putKey(path, route, parameters);
  }

  /** Adds PATCH of the properties of the keys below a path, or of {@code ?key=}; without a body. */
  public Routes patchKey(String path, KeyRoute route, String... parameters) {
    return addKey("PATCH", path, withoutBody(route), parameters);
  }

  /** Adds POST of an action for the keys below a path, or for {@code ?key=}; without a body. */
  public Routes postKey(String path, KeyRoute route, String... parameters) {
    return addKey("POST", path, withoutBody(route), parameters);
  }

  /**
   * Adds a POST with a body by which other nodes change keys, with a non-blocking route for common
   * requests. Its {@code ?key=} is the first of the keys.
   */
  public Routes postKeysOfNodes(
      String path, NonBlockingRoute nonBlocking, Route route, String... parameters) {
    List<String> known = allowedParameters(parameters);
    addNonBlocking(
        "POST",
        path,
        (exchange, key, body) -> {
          exchange.query().requireOnly(known);
          control.requireSecretIfLocksExist(exchange);
          return nonBlocking.answer(exchange, key, body);
        });
    Route guarded = requiringSecretIfLocksExist(route);
    return addKey("POST", path, (exchange, key) -> guarded.handle(exchange), parameters);
  }

  /** Adds POST of an action for many keys: the same path, for requests without a key. */
  public Routes postList(String path, Route route, String... parameters) {
    return addList("POST", path, withoutBody(allowingOnlyParameters(route, parameters)));
  }

  /** Adds LOCK and UNLOCK of the keys below a path, or of {@code ?key=}. */
  public Routes lockKey(String path, KeyRoute lock, KeyRoute unlock) {
    return addKey("LOCK", path, withDocumentBudgetForKey(lock))
        .addKey("UNLOCK", path, withDocumentBudgetForKey(unlock));
  }

  /**
   * Wraps a route for a key that parses its body as a whole, so that the body counts against this
   * node's memory budget for such bodies.
   */
  public KeyRoute withDocumentBudgetForKey(KeyRoute route) {
    return (exchange, key) -> keys.documents().run(exchange, share -> route.handle(share, key));
  }

  /**
   * Subjects a route to the memory budget for documents. Routes for nodes are exempt, since nodes
   * must reach each other whatever clients send.
   */
  private Route withDocumentBudget(Route route) {
    return access == Access.NODES ? route : exchange -> keys.documents().run(exchange, route);
  }

  /** Adds DELETE of the keys below a path, or in {@code ?key=}. */
  public Routes deleteKey(String path, KeyRoute route, String... parameters) {
    return addKey("DELETE", path, withoutBody(route), parameters);
  }

  /**
   * Adds the route for all requests of S3 clients, whatever their path. That route does its own
   * checks of credentials and parameters.
   *
   * @param nonBlocking answers common requests that need no waiting thread
   */
  public Routes serveS3(NonBlockingRoute nonBlocking, Route route) {
    List.of("GET", "HEAD", "PUT")
        .forEach(method -> keys.addNonBlocking(method, S3_PATH_PREFIX, nonBlocking));
    for (String method : List.of("GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS")) {
      add(
          method,
          S3_PATH_PREFIX,
          withDocumentBudgetForKey((exchange, key) -> route.handle(exchange)));
      addList(method, S3_PATH_PREFIX, withDocumentBudget(route));
    }
    return this;
  }

  /** Gives the matching S3 GETs to a route that may wait without a thread. */
  public void serveS3Async(Predicate<Exchange> requestFilter, AsyncRoute route) {
    keys.addAsync(S3_PATH_PREFIX, requestFilter, route);
  }

  /** The parameters that a request for a key may have. */
  private List<String> allowedParameters(String... parameters) {
    List<String> known = Lists.asList("key", parameters);
    return access == Access.PER_KEY_OR_SIGNED
        ? Stream.concat(known.stream(), UrlSignature.PARAMETERS.stream()).toList()
        : known;
  }

  private Routes addKey(String method, String path, KeyRoute route, String... parameters) {
    List<String> known = allowedParameters(parameters);
    return add(
        method,
        path,
        (exchange, key) -> {
          exchange.query().requireOnly(known);
          if (isRepair(exchange)) {
            control.requireSecretIfLocksExist(exchange);
          }
          route.handle(exchange, key);
        });
  }

  /** Whether a request replaces the bytes of a version, which may be locked. */
  private static boolean isRepair(Exchange exchange) {
    return exchange
        .query()
        .get("kind")
        .filter(GivenVersion.Kind.REPAIR.wireName()::equals)
        .isPresent();
  }

  private Routes add(String method, String path, KeyRoute route) {
    metrics.requests().registerRoute(path);
    keys.add(method, path, withAccessCheck(route));
    return this;
  }

  /** Wraps a route with the access check that applies to the routes added through this object. */
  private KeyRoute withAccessCheck(KeyRoute route) {
    return (exchange, key) ->
        route.handle(control.checkPasswordAndRequire(exchange, access, key.text()), key);
  }

  private void addNonBlocking(String method, String path, NonBlockingRoute route) {
    keys.addNonBlocking(method, path, withAccessCheckOrThread(route));
  }

  private NonBlockingRoute withAccessCheckOrThread(NonBlockingRoute route) {
    return (exchange, key, body) -> {
      boolean isUnrestricted =
          PastBucket.namedIn(key.text()).isEmpty()
              && control.require(exchange, access, key.text()).equals(exchange);
      return isUnrestricted ? route.answer(exchange, key, body) : NonBlockingRoute.NEEDS_THREAD;
    };
  }

  private Routes addList(String method, String path, Route route) {
    keys.addList(
        method,
        path,
        exchange ->
            route.handle(
                control.checkPasswordAndRequire(
                    exchange, access, exchange.query().get("prefix").orElse(""))));
    return this;
  }

  private Route allowingOnlyParameters(Route route, String... parameters) {
    List<String> known = List.of(parameters);
    return exchange -> {
      exchange.query().requireOnly(known);
      wrapper.apply(route).handle(exchange);
    };
  }

  /** Wraps a read-only route so that it refuses a body, and a query that it would not obey. */
  private Route reading(Route route, ReadParameters parameters) {
    return withoutBody(exchange -> {
      exchange.query().requireReadable();
      parameters.check(exchange.query());
      wrapper.apply(route).handle(exchange);
    });
  }

  private Route withoutBody(Route route) {
    boolean isKnown = access != Access.EVERYBODY;
    return exchange -> {
      EmptyBody.require(exchange, isKnown);
      route.handle(exchange);
    };
  }

  private static KeyRoute withoutBody(KeyRoute route) {
    return (exchange, key) -> {
      EmptyBody.require(exchange, true);
      route.handle(exchange, key);
    };
  }

  private Routes add(HandlerType method, String path, Route route) {
    metrics.requests().registerRoute(path);
    others.add(method, path, (exchange, status) -> answer(exchange, route));
    return this;
  }

  /**
   * Adds a route without a key that changes something. Its requests are logged if they use the
   * admin right.
   */
  private Routes addChange(HandlerType method, String path, Route route) {
    metrics.requests().registerRoute(path);
    others.add(
        method,
        path,
        (exchange, status) -> {
          answer(exchange, access.needsAdmin() ? requiringSecretIfLocksExist(route) : route);
          AdminLog.logIfAdminChange(exchange, status.getAsInt());
        });
    return this;
  }

  /**
   * Wraps an admin route that changes something. While any bucket has object lock, a route for
   * nodes and a request that gives up data need the cluster's secret.
   */
  private Route requiringSecretIfLocksExist(Route route) {
    return exchange -> {
      if (access == Access.NODES
          || DATA_LOSS_PARAMETERS.stream().anyMatch(exchange.query()::flag)) {
        control.requireSecretIfLocksExist(exchange);
      }
      route.handle(exchange);
    };
  }

  private void answer(Exchange exchange, Route route) {
    try {
      String start = access == Access.PER_FOLDER ? exchange.query().get("prefix").orElse("") : "";
      route.handle(control.checkPasswordAndRequire(exchange, access, start));
    } catch (IOException | RuntimeException e) {
      Failures.answer(exchange, e);
    }
  }
}
