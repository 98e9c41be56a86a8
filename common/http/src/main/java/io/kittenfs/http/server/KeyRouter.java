package io.kittenfs.http.server;

import io.kittenfs.access.http.AdminLog;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.AsyncRoute;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Failures;
import io.kittenfs.http.KeyRoute;
import io.kittenfs.http.MemoryRead;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.Overload;
import io.kittenfs.http.Problem;
import io.kittenfs.http.body.BodyAwaitedException;
import io.kittenfs.http.body.Spools;
import io.kittenfs.http.body.UploadQueue;
import io.kittenfs.http.request.KeyPath;
import io.kittenfs.model.Key;
import io.kittenfs.model.cluster.ThreadBudget;
import io.kittenfs.tasks.RequestThread;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Answers the routes whose path ends in a key. The server calls this on a thread that reads for
 * many connections. A {@link NonBlockingRoute} answers there; everything else gets a thread that
 * may wait. Add routes before the server starts; from then on safe for many threads.
 */
final class KeyRouter {
  /**
   * Routes by the start of their path, such as {@code /get} or {@code /local/kv}, and by method.
   */
  private final Map<String, Map<String, KeyRoute>> routes = new HashMap<>();

  /** The non-blocking routes, which are tried first, by the start of their path and by method. */
  private final Map<String, Map<String, NonBlockingRoute>> nonBlockingRoutes = new HashMap<>();

  /** Reads of values that are on this node, by the start of their path. */
  private final Map<String, MemoryRead> memoryReads = new HashMap<>();

  /** The routes for requests that name no key, by the start of their path and by method. */
  private final Map<String, Map<String, Route>> keylessRoutes = new HashMap<>();

  /** The asynchronous GET routes, such as long polls, by their whole path. */
  private final Map<String, ConditionalAsyncRoute> asyncRoutes = new HashMap<>();

  private record ConditionalAsyncRoute(Predicate<Exchange> takes, AsyncRoute route) {}

  /** The paths at which a route answers GET without a token. */
  private final Set<String> openPaths = new HashSet<>();

  private final List<Runnable> stopActions = new ArrayList<>();
  private final Guards guards;
  private final DocumentBudget documents;
  private final Executor threads;

  private final Overload overload;
  private final Spools spools;
  private final UploadQueue uploadsOfClients;

  /** Bodies that other nodes forward must not wait for those from clients. */
  private final UploadQueue uploadsOfNodes;

  /**
   * @param heapBytes how much memory this process may use
   */
  KeyRouter(Guards guards, long heapBytes, Executor threads, Scheduler scheduler) {
    this.guards = guards;
    this.threads = threads;
    this.overload = new Overload(scheduler);
    this.spools = new Spools(heapBytes);
    this.documents = new DocumentBudget(heapBytes, spools, overload);
    int uploads = ThreadBudget.threadsForTransfers(heapBytes);
    this.uploadsOfClients = new UploadQueue(threads, uploads, scheduler);
    this.uploadsOfNodes = new UploadQueue(threads, uploads, scheduler);
  }

  Overload overload() {
    return overload;
  }

  Spools spools() {
    return spools;
  }

  DocumentBudget documents() {
    return documents;
  }

  Guards guards() {
    return guards;
  }

  void add(String method, String path, KeyRoute route) {
    routes.computeIfAbsent(path, wanted -> new TreeMap<>()).put(method, route);
  }

  void addNonBlocking(String method, String path, NonBlockingRoute route) {
    nonBlockingRoutes.computeIfAbsent(path, wanted -> new HashMap<>()).put(method, route);
  }

  void addAsync(String path, Predicate<Exchange> requestFilter, AsyncRoute route) {
    asyncRoutes.put(path, new ConditionalAsyncRoute(requestFilter, route));
  }

  void addOpenPath(String path) {
    openPaths.add(path);
  }

  boolean isOpenPath(String path) {
    return openPaths.contains(path);
  }

  void onStop(Runnable action) {
    stopActions.add(action);
  }

  /**
   * Ends the requests that only wait, before the stopping server waits for all requests to finish.
   */
  void stop() {
    stopActions.forEach(Runnable::run);
  }

  void addMemoryRead(String path, MemoryRead route) {
    memoryReads.put(path, route);
  }

  void addList(String method, String path, Route route) {
    keylessRoutes.computeIfAbsent(path, wanted -> new HashMap<>()).put(method, route);
  }

  /**
   * The routes here, each as a method and a path such as {@code GET /kv/{key}}; not that of S3, for
   * which any path is a bucket.
   */
  Stream<String> describeRoutes() {
    return Stream.concat(
        Stream.concat(describeRoutes(routes, "/{key}"), describeRoutes(keylessRoutes, "")),
        asyncRoutes.keySet().stream()
            .filter(path -> !path.equals(Routes.S3_PATH_PREFIX))
            .map(path -> "GET " + path));
  }

  private static <T> Stream<String> describeRoutes(
      Map<String, Map<String, T>> byPath, String pathSuffix) {
    return byPath.entrySet().stream()
        .filter(path -> !path.getKey().equals(Routes.S3_PATH_PREFIX))
        .flatMap(path ->
            path.getValue().keySet().stream().map(it -> it + " " + path.getKey() + pathSuffix));
  }

  /**
   * Answers a request, now or later.
   *
   * @param prefix as {@link #routePrefixOf} found it
   */
  void answer(ServedExchange exchange, String prefix) {
    NonBlockingRoute nonBlocking =
        nonBlockingRoutes.getOrDefault(prefix, Map.of()).get(exchange.method());
    Optional<byte[]> body = exchange.arrivedBody();
    ConditionalAsyncRoute waiting = asyncRoutes.get(prefix);
    if (waiting != null && waiting.takes().test(exchange)) {
      runOnThread(exchange, prefix, () -> answerAsync(exchange, prefix, waiting.route()));
    } else if (nonBlocking == null || body.isEmpty()) {
      answerOnThread(exchange, prefix);
    } else if (Thread.currentThread() instanceof RequestThread) {
      answerWithoutBlocking(exchange, prefix, nonBlocking, body.get());
    } else {
      // This thread has just completed the previous response of the connection, and may be that of
      // a command log. It must not be kept busy with the next, pipelined request.
      execute(exchange, () -> answerWithoutBlocking(exchange, prefix, nonBlocking, body.get()));
    }
  }

  /**
   * Answers a read with a small value. Returns whether the response is in the exchange; if not,
   * nothing happened. Never fails: the ordinary route then reports the error to the client.
   */
  boolean answerFromMemory(ReadExchange exchange, String prefix) {
    MemoryRead route = memoryReads.get(prefix);
    if (route == null) {
      return false;
    }
    try {
      guards.check(exchange, prefix);
      return route.answer(exchange, keyOf(exchange, prefix)) && exchange.hasWholeValueInMemory();
    } catch (IOException | RuntimeException | Error e) {
      return false;
    }
  }

  /** The start of a path by which its routes are found; empty if it has none here. */
  Optional<String> routePrefixOf(String path) {
    String one = firstSegments(path, 1);
    if (routes.containsKey(one)) {
      return Optional.of(one);
    }
    return asyncRoutes.containsKey(path)
        ? Optional.of(path)
        : Optional.of(firstSegments(path, 2)).filter(routes::containsKey);
  }

  /** The first segments of a path, or all of it when it has fewer. */
  static String firstSegments(String path, int count) {
    int end = 0;
    for (int i = 0; i < count && end >= 0; i++) {
      end = path.indexOf('/', end + 1);
    }
    return end < 0 ? path : path.substring(0, end);
  }

  private void answerWithoutBlocking(
      ServedExchange exchange, String prefix, NonBlockingRoute nonBlocking, byte[] body) {
    try {
      if (isList(exchange, prefix)) {
        answerOnThread(exchange, prefix);
        return;
      }
      guards.check(exchange, prefix);
      Future<?> _ =
          nonBlocking
              .answer(exchange, keyOf(exchange, prefix), body)
              .whenComplete((isAnswered, failure) -> {
                if (failure != null) {
                  handleNonBlockingFailure(exchange, prefix, failure);
                } else if (isAnswered) {
                  exchange.enableFastPath();
                  finish(exchange);
                } else {
                  answerOnThread(exchange, prefix);
                }
              });
    } catch (IOException | RuntimeException | Error e) {
      handleNonBlockingFailure(exchange, prefix, e);
    }
  }

  /**
   * Handles a failure of a non-blocking route. A refusal that changed nothing is retried on a
   * thread that may block. The failure goes to the client at once if a write may have been stored,
   * or if the sender lacks valid credentials or the right, so that such senders cannot occupy
   * threads.
   */
  private void handleNonBlockingFailure(ServedExchange exchange, String prefix, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof KittenException refusal
        && !(refusal.code().mayHaveWritten() && !isRead(exchange))
        && refusal.code() != ErrorCode.UNAUTHENTICATED
        && refusal.code() != ErrorCode.FORBIDDEN
        && !exchange.committed()) {
      exchange.reset();
      answerOnThread(exchange, prefix);
    } else {
      fail(exchange, cause);
    }
  }

  private void answerOnThread(ServedExchange exchange, String prefix) {
    runOnThread(exchange, prefix, () -> answerBlocking(exchange, prefix));
  }

  private void execute(ServedExchange exchange, Runnable answering) {
    try {
      threads.execute(answering);
    } catch (RejectedExecutionException e) {
      exchange.abort(e);
    }
  }

  private void runOnThread(ServedExchange exchange, String prefix, Runnable answering) {
    // A route that needs a small body that is still arriving returns the thread at once.
    if (exchange.arrivedBody().isPresent() || exchange.isBodyArriving()) {
      execute(exchange, answering);
      return;
    }
    (prefix.startsWith("/local/") ? uploadsOfNodes : uploadsOfClients)
        .add(
            new UploadQueue.Upload() {
              @Override
              public void run(boolean isOneOfMany) {
                exchange.beginUpload(isOneOfMany);
                answering.run();
              }

              @Override
              public void refuse() {
                execute(exchange, () -> fail(exchange, overload.refuse("uploads")));
              }

              @Override
              public void abort(RejectedExecutionException cause) {
                exchange.abort(cause);
              }
            });
  }

  private void answerBlocking(ServedExchange exchange, String prefix) {
    try {
      guards.check(exchange, prefix);
      Map<String, KeyRoute> methods = routes.get(prefix);
      KeyRoute route = methods.get(exchange.method());
      if (route == null) {
        refuseMethod(exchange, methods);
      } else if (isList(exchange, prefix)) {
        keylessRoutes.get(prefix).get(exchange.method()).handle(exchange);
      } else {
        route.handle(exchange, keyOf(exchange, prefix));
      }
      finish(exchange);
    } catch (BodyAwaitedException e) {
      exchange.reset();
      if (!exchange.awaitBody(() -> answer(exchange, prefix))) {
        fail(exchange, overload.refuse("slow uploads"));
      }
    } catch (IOException | RuntimeException | Error e) {
      fail(exchange, e);
    }
  }

  private void answerAsync(ServedExchange exchange, String path, AsyncRoute route) {
    try {
      guards.check(exchange, path);
      if (!exchange.method().equals("GET")) {
        Problem.methodNotAllowed(exchange.method(), "GET").write(exchange);
        finish(exchange);
        return;
      }
      Future<?> _ =
          route
              .answer(exchange)
              .whenComplete((nothing, failure) -> {
                if (failure == null) {
                  finish(exchange);
                } else {
                  fail(
                      exchange,
                      failure instanceof CompletionException ? failure.getCause() : failure);
                }
              });
    } catch (IOException | RuntimeException | Error e) {
      fail(exchange, e);
    }
  }

  /**
   * Sends the error response for a failure. This includes an {@code Error}, so that a request that
   * runs out of memory is still answered and logged.
   */
  private void fail(ServedExchange exchange, Throwable failure) {
    Failures.answer(exchange, failure);
    finish(exchange);
  }

  private static void refuseMethod(Exchange exchange, Map<String, KeyRoute> methods)
      throws IOException {
    String allowed = String.join(", ", methods.keySet());
    Problem.methodNotAllowed(exchange.method(), allowed).write(exchange);
  }

  private void finish(ServedExchange exchange) {
    try {
      if (!isRead(exchange)) {
        AdminLog.logIfAdminChange(exchange, exchange.status());
      }
      exchange.finish(brokenOff -> fail(exchange, brokenOff));
    } catch (IOException | RuntimeException | Error e) {
      // The client is gone, or memory has run out.
      exchange.abort(e);
    }
  }

  private static boolean isRead(Exchange exchange) {
    return exchange.method().equals("GET") || exchange.method().equals("HEAD");
  }

  private boolean isList(Exchange exchange, String prefix) {
    return KeyPath.rawKey(exchange.rawPath(), prefix).isEmpty()
        && keylessRoutes.getOrDefault(prefix, Map.of()).containsKey(exchange.method())
        && (prefix.equals(Routes.S3_PATH_PREFIX) || exchange.query().get("key").isEmpty());
  }

  /** The key of a request. In one for S3, {@code ?key=} is a parameter like any other. */
  private static Key keyOf(Exchange exchange, String prefix) {
    return prefix.equals(Routes.S3_PATH_PREFIX)
        ? KeyPath.inPath(exchange, prefix)
        : KeyPath.of(exchange, prefix);
  }
}
