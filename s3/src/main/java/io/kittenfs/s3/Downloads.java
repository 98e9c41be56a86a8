package io.kittenfs.s3;

import io.kittenfs.client.NodeStream;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.KvRequest;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.QuickRoute;
import io.kittenfs.kv.KvRoutes;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Answers GET and HEAD of objects. Safe for use by many threads. */
final class Downloads {
  private static final byte[] NOTHING = {};
  private static final Set<Integer> WITHOUT_BODY = Set.of(204, 304);

  private final ClusterClient client;
  private final KvRoutes keys;

  /**
   * @param keys has the values that are on this node
   */
  Downloads(ClusterClient client, KvRoutes keys) {
    this.client = client;
    this.keys = keys;
  }

  private static KvRequest read(Exchange exchange, Key key) {
    return KvRequest.of(exchange.method(), key, Map.of(), ObjectFields.conditions(exchange));
  }

  /** Answers without a waiting thread, however slowly the client reads; see {@link QuickRoute}. */
  CompletableFuture<Boolean> getNow(AsyncExchange exchange, Key key) throws IOException {
    KvRequest request = read(exchange, key);
    if (!keys.isHere(key)) {
      return client.trySend(
          request,
          NOTHING,
          (status, fields, body) -> {
            if (status >= 400) {
              return S3Error.passOn(exchange, status, body);
            }
            exchange.status(status);
            ObjectFields.answer(exchange, fields::get);
            return exchange.send(body);
          });
    }
    OwnExchange own = new OwnExchange(exchange, request, InputStream::nullInputStream);
    if (!keys.values(key).getNow(own, key)) {
      return QuickRoute.NEEDS_THREAD;
    }
    own.passOn();
    return QuickRoute.ANSWERED;
  }

  /** Answers on a thread that may wait. */
  void get(Exchange exchange, Key key) throws IOException {
    if (Parameters.of(exchange).number("partNumber", 1, 1, Integer.MAX_VALUE) > 1) {
      throw new S3Error(400, "InvalidPart", "A stored object has one part, which is all of it.");
    }
    KvRequest request = read(exchange, key);
    OwnExchange own = new OwnExchange(exchange, request, InputStream::nullInputStream);
    Optional<NodeStream> sent =
        client.send(
            request,
            worker -> {
              // An earlier attempt here may have broken off.
              own.reset();
              keys.values(key).get(own, key);
            });
    if (sent.isEmpty()) {
      own.passOn();
      return;
    }
    try (NodeStream value = sent.get()) {
      if (value.status() >= 400) {
        throw S3Error.of(value);
      }
      exchange.status(value.status());
      ObjectFields.answer(exchange, value::header);
      if (exchange.method().equals("GET") && !WITHOUT_BODY.contains(value.status())) {
        value.body().transferTo(exchange.output());
      }
    }
  }
}
