package io.kittenfs.kv;

import com.google.common.collect.Iterables;
import io.kittenfs.client.NodeStream;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.KvRequest;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.RequestId;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.Promise;

/**
 * Forwards requests to the owner of their key, and its responses to the client, with constant
 * memory. Safe for use by many threads.
 */
final class RequestProxy {
  private static final int MAX_WRITE_RESPONSE_BYTES = 16 << 10;

  /** Header fields that are forwarded to the owner. */
  private static final Set<String> FORWARDED_REQUEST_HEADERS =
      with(
          Iterables.concat(RepresentationFields.NAMES, DigestClaims.NAMES),
          "If-Match",
          "If-None-Match",
          "If-Modified-Since",
          "If-Unmodified-Since",
          "If-Range",
          "Range",
          KvProtocol.IDEMPOTENCY_KEY,
          KvProtocol.RAW_BODY);

  /** Header fields that are forwarded to the client. */
  private static final Set<String> FORWARDED_RESPONSE_HEADERS =
      with(
          RepresentationFields.NAMES,
          "Repr-Digest",
          ValueHeaders.STORED,
          KvProtocol.COPY,
          KvProtocol.STALENESS,
          "Content-Length",
          "Content-Range",
          "ETag",
          "Last-Modified",
          "Expires",
          "Accept-Ranges",
          "Retry-After",
          "X-Content-Type-Options",
          "Content-Security-Policy");

  private final ClusterClient client;
  private final Bulkhead bulkhead;

  RequestProxy(ClusterClient client, Bulkhead bulkhead) {
    this.client = client;
    this.bulkhead = bulkhead;
  }

  /**
   * Answers a request as the owner of its key does.
   *
   * @param here answers the request if this node turns out to be the owner
   * @throws KittenException as {@link ClusterClient#send} does, and UNAVAILABLE when this node
   *     forwards too many already
   */
  void forward(
      Exchange exchange, Key key, Optional<ReplayableBody> body, ClusterClient.LocalHandler here)
      throws IOException {
    forward(exchange, request(exchange, key, body), here);
  }

  /** The same for a read of the value that the key holds. */
  void forwardForHeld(Exchange exchange, Key key, ClusterClient.LocalHandler here)
      throws IOException {
    forward(
        exchange,
        new KvRequest(
            exchange.method(),
            KvProtocol.HELD_VALUES,
            key,
            Map.of(),
            headers(exchange),
            Optional.empty()),
        here);
  }

  private void forward(Exchange exchange, KvRequest request, ClusterClient.LocalHandler here)
      throws IOException {
    bulkhead.run(
        () -> {
          Optional<NodeStream> sent = client.send(request, here);
          if (sent.isPresent()) {
            try (NodeStream answer = sent.get()) {
              answer(exchange, answer);
            }
          }
        });
  }

  private static KvRequest request(Exchange exchange, Key key, Optional<ReplayableBody> body) {
    return new KvRequest(
        exchange.method(), KvProtocol.VALUES, key, parameters(exchange), headers(exchange), body);
  }

  /**
   * Answers a request as the owner of its key does, without a waiting thread; see {@link
   * NonBlockingRoute}.
   *
   * @param body of the request; empty for none
   */
  CompletableFuture<Boolean> tryForward(AsyncExchange exchange, Key key, byte[] body) {
    return client.trySend(
        request(exchange, key, Optional.empty()),
        body,
        (status, fields, answer) -> {
          describe(exchange, status, fields);
          if (exchange.method().equals("GET") || exchange.method().equals("HEAD")) {
            return exchange.send(answer);
          }
          // Read first, so that a client that leaves early does not look like a failure of the
          // owner.
          CompletableFuture<byte[]> whole = new CompletableFuture<>();
          Content.Source.asByteArrayAsync(
              answer, MAX_WRITE_RESPONSE_BYTES, Promise.Invocable.toPromise(whole));
          return whole.thenApply(bytes -> write(exchange, bytes));
        });
  }

  private static boolean write(Exchange exchange, byte[] body) {
    try {
      exchange.output().write(body);
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void describe(Exchange exchange, int status, HttpFields fields) {
    exchange.status(status);
    for (HttpField field : fields) {
      if (FORWARDED_RESPONSE_HEADERS.contains(field.getName())) {
        exchange.header(field.getName(), field.getValue());
      }
    }
  }

  private static Set<String> with(Iterable<String> names, String... more) {
    Set<String> all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.forEach(all::add);
    all.addAll(List.of(more));
    return all;
  }

  private static Map<String, String> parameters(Exchange exchange) {
    Map<String, String> parameters = new HashMap<>();
    if (exchange.method().equals("PUT") || exchange.method().equals("PATCH")) {
      parameters.putAll(TimeParameters.sent(exchange));
    } else if (exchange.method().equals("DELETE")) {
      if (exchange.query().flag(KvProtocol.FOREVER)) {
        parameters.put(KvProtocol.FOREVER, "true");
      }
    } else {
      parameters.putAll(ReadConsistency.of(exchange).parameters());
    }
    if (!exchange.mayDestroy()) {
      parameters.put(KvProtocol.HOLD, "true");
    }
    if (exchange.query().isPretty()) {
      parameters.put("pretty", "true");
    }
    return parameters;
  }

  private static List<Map.Entry<String, String>> headers(Exchange exchange) {
    List<Map.Entry<String, String>> headers = new ArrayList<>();
    // Reads without an id of their own are alike, which lets the owner answer them faster.
    if (!exchange.method().equals("GET") || exchange.header(RequestId.HEADER).isPresent()) {
      headers.add(Map.entry(RequestId.HEADER, exchange.requestId()));
    }
    for (String name : exchange.headerNames()) {
      if (FORWARDED_REQUEST_HEADERS.contains(name)) {
        exchange.headers(name).forEach(value -> headers.add(Map.entry(name, value)));
      }
    }
    return headers;
  }

  /** Gives a client the response of an owner. */
  private static void answer(Exchange exchange, NodeStream answer) throws IOException {
    describe(exchange, answer.status(), answer.fields());
    if (!exchange.method().equals("HEAD") && !HttpStatus.hasNoBody(answer.status())) {
      answer.copyTo(exchange.output(), cause -> brokenOff(exchange, cause));
    }
  }

  private static KittenException brokenOff(Exchange exchange, IOException cause) {
    String what = "The connection to the owner of the key broke during its response. ";
    return exchange.method().equals("GET")
        ? new KittenException(ErrorCode.UNAVAILABLE, what + "Try again.", cause)
        : new KittenException(
            ErrorCode.OUTCOME_UNKNOWN,
            what + "The write may or may not have been stored: read the key before you try again.",
            cause);
  }
}
