package io.kittenfs.worker;

import com.google.common.reflect.Reflection;
import io.kittenfs.cluster.KeyCallsJson;
import io.kittenfs.cluster.local.LocalWorker;
import io.kittenfs.e2e.dev.OneProcess;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.fixture.Samples;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.server.HttpService;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.kv.ForwardedPuts;
import io.kittenfs.kv.ValueHandler;
import io.kittenfs.kv.request.ListQuery;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.transport.Endpoints;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.cluster.ClusterMap;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A real worker, of whose operations one kind fails: for nodes in its process, and over HTTP. */
final class FailingOwner implements AutoCloseable {
  private final LocalWorker worker;
  private final HttpService service;
  private final ClusterMap map;
  private final AtomicInteger failures = new AtomicInteger();
  private volatile String failing = "";
  private volatile List<ErrorCode> codes = List.of();

  FailingOwner(OneProcess cluster) {
    worker = cluster.local().get(0);
    ClusterMap real = cluster.map();
    service =
        HttpService.start(
            LoopbackSettings.anyPort(),
            () -> NodeIdentity.ofWorker(real.uuids().get(0), Optional.empty()),
            this::addTo);
    map =
        Samples.clusterMap(
            1, new TreeMap<>(Map.of(0, service.url())), real.uuids(), real.slots(), real.epochs());
  }

  /**
   * Lets operations fail from now on.
   *
   * @param operation a method of {@link KeyOperations}, or a {@link KeyCall.Change} in lower case;
   *     empty for none
   * @param inTurn the codes of the failures; the last one is repeated
   */
  void fail(String operation, ErrorCode... inTurn) {
    failures.set(0);
    codes = List.of(inTurn);
    failing = operation;
  }

  /** How many have failed since. */
  int failures() {
    return failures.get();
  }

  private void check(String operation) {
    if (operation.equals(failing)) {
      ErrorCode code = codes.get(Math.min(failures.getAndIncrement(), codes.size() - 1));
      throw switch (code) {
        case PRECONDITION_FAILED -> new PreconditionFailedException(Optional.of("\"1\""));
        case SLOT_FROZEN -> new SlotFrozenException(0);
        default -> new KittenException(code, "The owner says so.");
      };
    }
  }

  /** A map that leads to it. */
  ClusterMap map() {
    return map;
  }

  /** The same as a worker in this process. It has no index of uploads, so each must be read. */
  LocalWorker local() {
    return Reflection.newProxy(
        LocalWorker.class,
        (proxy, method, arguments) -> {
          if (method.getName().equals("page")
              && ((ListScope) arguments[1]).kind() == ListScope.Kind.UPLOADS) {
            throw noIndex();
          }
          Object result = invoke(worker, method, arguments);
          return result instanceof KeyOperations keys ? failing(keys) : result;
        });
  }

  private static KittenException noIndex() {
    return new KittenException(ErrorCode.CONFLICT, "The index is not complete yet.");
  }

  private KeyOperations failing(KeyOperations keys) {
    return Reflection.newProxy(
        KeyOperations.class,
        (proxy, method, arguments) -> {
          if (method.getName().equals("runAll")) {
            // Runs each call through this proxy.
            return InvocationHandler.invokeDefault(proxy, method, arguments);
          }
          String operation =
              method.getName().equals("run")
                  ? arguments[0].getClass().getSimpleName().toLowerCase(Locale.ROOT)
                  : method.getName().toLowerCase(Locale.ROOT).replace("try", "");
          try {
            check(operation);
          } catch (KittenException e) {
            if (e.code() != ErrorCode.NOT_FOUND) {
              throw e;
            }
            return switch (method.getName()) {
              case "get" -> Optional.empty();
              case "run" -> new KeyOutcome.Missing();
              default -> throw e;
            };
          }
          return invoke(keys, method, arguments);
        });
  }

  private static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private void addTo(Routes routes) {
    routes
        .getValue(KvProtocol.VALUES_ROUTE, this::answer)
        .putKey(
            KvProtocol.VALUES_ROUTE,
            this::answer,
            KvProtocol.TTL_PARAMETER,
            KvProtocol.JOIN_PARTS_PARAMETER)
        .post(KvProtocol.MANY_VALUES_ROUTE, this::runAll, "key")
        .getList(
            KvProtocol.VALUES_ROUTE, exchange -> list(exchange, ListQuery.of(exchange).scope()))
        .get(
            KvProtocol.HISTORIES_ROUTE,
            exchange ->
                list(
                    exchange,
                    ListQuery.of(exchange)
                        .scope()
                        .withKind(
                            ListScope.Kind.valueOf(exchange.query().get("kind").orElseThrow()))))
        .serve(
            Endpoints.GAPS,
            exchange ->
                Endpoints.GAPS.reply(
                    exchange, worker.gaps(0, ListQuery.of(exchange).scope().prefix())))
        .get(
            KvProtocol.UPLOADS_ROUTE,
            exchange -> {
              throw noIndex();
            });
  }

  private void runAll(Exchange exchange) throws IOException {
    exchange.header(NodeIdentity.CLUSTER_HEADER, "any");
    List<KeyCall> calls =
        KeyCallsJson.readCalls(JsonBodies.body(exchange, KeyCallsJson.MAX_BYTES, "Too many."));
    KeyOperations keys = failing(worker.keys(calls.get(0).key().slot()));
    // As in PeerRoutes, the refusal of a single call is that of the request.
    List<KeyOutcome> outcomes =
        calls.size() == 1 ? List.of(calls.get(0).runOn(keys)) : keys.runAll(calls);
    Json.writeBytes(exchange, 200, KeyCallsJson.writeOutcomes(outcomes));
  }

  private void list(Exchange exchange, ListScope scope) throws IOException {
    ListQuery query = ListQuery.of(exchange);
    Json.write(exchange, 200, worker.page(0, scope, query.after(), 1000, 1 << 20));
  }

  private void answer(Exchange exchange, Key key) throws IOException {
    exchange.header(NodeIdentity.CLUSTER_HEADER, "any");
    String operation =
        switch (exchange.method()) {
          case "PUT" -> exchange.query().flag(KvProtocol.JOIN_PARTS_PARAMETER) ? "join" : "put";
          default -> "get";
        };
    check(operation);
    ValueHandler values = new ValueHandler(worker.keys(key.slot()));
    switch (operation) {
      case "put" -> values.put(exchange, key);
      case "join" -> new ForwardedPuts(values.keys(), values.keys()).put(exchange, key);
      default -> values.get(exchange, key);
    }
  }

  @Override
  public void close() {
    service.close();
  }
}
