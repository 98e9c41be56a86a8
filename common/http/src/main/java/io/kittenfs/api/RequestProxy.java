package io.kittenfs.api;

import io.kittenfs.client.KvRequest;
import io.kittenfs.client.NodeStream;
import io.kittenfs.client.ReplayableBody;
import io.kittenfs.client.SmallValue;
import io.kittenfs.client.routed.ClusterClient;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.QuickRoute;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.RequestId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.util.BufferUtil;

/**
 * Forwards requests to the owner of their key, and its responses to the client, with constant
 * memory. Safe for use by many threads.
 */
final class RequestProxy {
  /** Header fields that are forwarded to the owner. */
  private static final Set<String> OF_REQUESTS =
      with(
          with(RepresentationFields.NAMES, DigestClaims.NAMES),
          "If-Match",
          "If-None-Match",
          "If-Modified-Since",
          "If-Unmodified-Since",
          "If-Range",
          "Range",
          KvRequest.ONCE);

  /** Header fields that are forwarded to the client. */
  private static final Set<String> OF_ANSWERS =
      with(
          RepresentationFields.NAMES,
          "Repr-Digest",
          KvRequest.COPY,
          KvRequest.STALENESS,
          "Content-Length",
          "Content-Range",
          "ETag",
          "Last-Modified",
          "Expires",
          "Accept-Ranges",
          "Retry-After",
          "X-Content-Type-Options",
          "Content-Security-Policy");

  private static final int BUFFER_BYTES = 32 << 10;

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
  void forward(Exchange exchange, Key key, Optional<ReplayableBody> body, ClusterClient.Here here)
      throws IOException {
    KvRequest request = request(exchange, key, body);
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
        exchange.method(), KvRequest.VALUES, key, parameters(exchange), headers(exchange), body);
  }

  /**
   * Answers a request as the owner of its key does, without a waiting thread; see {@link
   * QuickRoute}.
   *
   * @param body of the request; empty for none
   */
  CompletableFuture<Boolean> forwardNow(AsyncExchange exchange, Key key, byte[] body) {
    return client.trySend(
        request(exchange, key, Optional.empty()),
        body,
        (status, fields, answer) -> {
          describe(exchange, status, fields);
          return exchange.send(answer);
        });
  }

  /** Answers a GET without conditions if the owner has a small value; see {@link QuickRoute}. */
  CompletableFuture<Boolean> readSmall(Exchange exchange, Key key) {
    return client
        .readSmall(key)
        .thenApply(value -> value.isPresent() && answer(exchange, value.get()));
  }

  private static void describe(Exchange exchange, int status, HttpFields fields) {
    exchange.status(status);
    for (HttpField field : fields) {
      if (OF_ANSWERS.contains(field.getName())) {
        exchange.header(field.getName(), field.getValue());
      }
    }
  }

  private static Set<String> with(Collection<String> names, String... more) {
    return with(names, List.of(more));
  }

  private static Set<String> with(Collection<String> names, Collection<String> more) {
    Set<String> all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    all.addAll(names);
    all.addAll(more);
    return all;
  }

  private static Map<String, String> parameters(Exchange exchange) {
    Map<String, String> parameters = new HashMap<>();
    if (exchange.method().equals("PUT") || exchange.method().equals("PATCH")) {
      exchange.query().get("ttl").ifPresent(time -> parameters.put("ttl", time));
    } else if (exchange.method().equals("DELETE")) {
      if (exchange.query().flag(KvRequest.FOREVER)) {
        parameters.put(KvRequest.FOREVER, "true");
      }
    } else {
      parameters.putAll(ReadConsistency.of(exchange).parameters());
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
      if (OF_REQUESTS.contains(name)) {
        exchange.headers(name).forEach(value -> headers.add(Map.entry(name, value)));
      }
    }
    return headers;
  }

  private static boolean answer(Exchange exchange, SmallValue value) {
    describe(exchange, 200, value.fields());
    try {
      BufferUtil.writeTo(value.body(), exchange.output());
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Forwards the response of a key's owner to the client. */
  static void answer(Exchange exchange, NodeStream answer) throws IOException {
    exchange.status(answer.status());
    for (String name : OF_ANSWERS) {
      String value = answer.header(name);
      if (value != null) {
        exchange.header(name, value);
      }
    }
    if (!exchange.method().equals("HEAD") && !hasNoBody(answer.status())) {
      copy(answer.body(), exchange);
    }
  }

  private static boolean hasNoBody(int status) {
    return status == 204 || status == 304;
  }

  private static void copy(InputStream body, Exchange exchange) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    OutputStream out = exchange.output();
    for (int read = read(body, buffer, exchange); read >= 0; read = read(body, buffer, exchange)) {
      out.write(buffer, 0, read);
    }
  }

  private static int read(InputStream body, byte[] buffer, Exchange exchange) {
    try {
      return body.read(buffer);
    } catch (IOException e) {
      if (exchange.method().equals("GET")) {
        throw new KittenException(
            ErrorCode.UNAVAILABLE,
            "The connection to the owner of the key broke during its response. Try again.",
            e);
      }
      throw new KittenException(
          ErrorCode.OUTCOME_UNKNOWN,
          "The connection to the owner of the key broke during its response. The write may or may"
              + " not have been stored: read the key before you try again.",
          e);
    }
  }
}
