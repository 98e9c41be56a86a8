package io.kittenfs.kv;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.collect.Iterables;
import io.kittenfs.client.NodeStream;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.KvRequest;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.http.request.KeyPath;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies the value of one key to another within the cluster: {@code PUT /kv/{key}} with {@code
 * Kitten-Copy-From}. Safe for use by many threads.
 */
final class KeyCopy {
  static final String FROM = KeyPath.COPY_FROM;

  /** Header field with the ETag that the source must have. */
  private static final String IF_MATCH = "Kitten-Copy-If-Match";

  private static final Set<String> OF_BROWSERS = Set.of("no-cache", "max-age=0");

  private final ClusterClient client;
  private final RequestProxy proxy;
  private final Bulkhead bulkhead;

  /**
   * @param bulkhead limits requests that other nodes answer
   */
  KeyCopy(ClusterClient client, RequestProxy proxy, Bulkhead bulkhead) {
    this.proxy = proxy;
    this.client = client;
    this.bulkhead = bulkhead;
  }

  static boolean isAskedFor(Exchange exchange) {
    return exchange.header(FROM).isPresent();
  }

  /** Answers the request as if the client had sent the value. */
  void copy(Exchange exchange, Key to) throws IOException {
    requireOnlyCopy(exchange);
    Key from = KeyPath.ofCopy(exchange.header(FROM).orElseThrow());
    List<Map.Entry<String, String>> headers = new ArrayList<>(Conditions.headers(exchange));
    Optional<Duration> unused = TimeToLive.of(exchange);
    Map<String, String> parameters = TimeParameters.sent(exchange);
    List<Map.Entry<String, String>> once =
        RepeatedWrites.ofCopy(
            RepeatedWrites.headers(exchange),
            List.of(from, exchange.headers(IF_MATCH), headers, parameters));
    headers.addAll(once);
    bulkhead.run(
        () -> {
          try {
            copy(exchange, from, KvRequest.of("PUT", to, parameters, headers));
          } catch (KittenException e) {
            if (e.code() != ErrorCode.NOT_FOUND && e.code() != ErrorCode.PRECONDITION_FAILED) {
              throw e;
            }
            // The source may have changed since an earlier attempt copied it.
            try (NodeStream earlier =
                RepeatedWrites.earlierAnswer(client, to, once).orElseThrow(() -> e)) {
              RequestProxy.answer(exchange, earlier);
            }
          }
        });
  }

  /** Sends a PUT with the value and the fields of another key. */
  private void copy(Exchange exchange, Key from, KvRequest put) throws IOException {
    try (NodeStream source = open("HEAD", from, exchange.headers(IF_MATCH), exchange.requestId())) {
      List<Map.Entry<String, String>> headers = new ArrayList<>(put.headers());
      for (String name : Iterables.concat(RepresentationFields.NAMES, List.of("Repr-Digest"))) {
        Optional.ofNullable(source.header(name))
            // This is the default that is sent with values stored without the field.
            .filter(value -> !(name.equals("Cache-Control") && value.equals("no-cache")))
            .ifPresent(value -> headers.add(Map.entry(name, value)));
      }
      headers.add(Map.entry(KvProtocol.RAW_BODY, "raw"));
      Value value =
          new Value(
              from,
              source.header("ETag"),
              Long.parseLong(source.header("Content-Length")),
              exchange.requestId());
      proxy.send(
          exchange, KvRequest.of("PUT", put.key(), put.parameters(), headers).withBody(value));
    }
  }

  private static void requireOnlyCopy(Exchange exchange) {
    Iterable<String> ofBodies = Iterables.concat(RepresentationFields.NAMES, DigestClaims.NAMES);
    if (exchange.headers(FROM).size() > 1
        || exchange.contentLength() > 0
        || exchange.header("Transfer-Encoding").isPresent()
        || Iterables.any(
            ofBodies, name -> exchange.header(name).isPresent() && !isOfBrowser(exchange, name))) {
      throw invalid(
          "A request with "
              + FROM
              + " takes one key, no body and no content headers: the copy keeps those of the"
              + " source. Nothing was stored.");
    }
  }

  /** Browsers add this to requests with conditions; it does not describe the value. */
  private static boolean isOfBrowser(Exchange exchange, String name) {
    return name.equals("Cache-Control")
        && exchange.header(name).filter(OF_BROWSERS::contains).isPresent();
  }

  private NodeStream open(String method, Key from, List<String> etags, String requestId)
      throws IOException {
    List<Map.Entry<String, String>> conditions =
        etags.stream().map(etag -> Map.entry("If-Match", etag)).toList();
    NodeStream source =
        client.send(KvRequest.of(method, from, Map.of(), conditions).withId(requestId));
    if (source.status() == 200) {
      return source;
    }
    try (source) {
      throw refusal(from, source.status());
    }
  }

  private static KittenException refusal(Key from, int status) {
    if (status == ErrorCode.NOT_FOUND.status()) {
      return new KittenException(
          ErrorCode.NOT_FOUND,
          "There is no value under the key " + from + " to copy. Nothing was stored.");
    }
    if (status == ErrorCode.PRECONDITION_FAILED.status()) {
      return new KittenException(
          ErrorCode.PRECONDITION_FAILED,
          "The key " + from + " has another value now. Nothing was stored.");
    }
    return status == ErrorCode.INVALID_REQUEST.status()
        ? invalid(IF_MATCH + " must be an ETag with its quotes. Nothing was stored.")
        : new KittenException(
            ErrorCode.BAD_GATEWAY,
            "The key " + from + " cannot be read: status " + status + ". Nothing was stored.");
  }

  /**
   * The source value with the ETag that it had at the start. It is read anew each time it is sent.
   */
  private final class Value extends ReplayableBody {
    private final Key key;
    private final String etag;
    private final long length;
    private final String requestId;

    Value(Key key, String etag, long length, String requestId) {
      this.key = key;
      this.etag = etag;
      this.length = length;
      this.requestId = requestId;
    }

    @Override
    public long contentLength() {
      return length;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      try (NodeStream value = open("GET", key, List.of(etag), requestId)) {
        value.copyTo(
            out,
            cause ->
                new KittenException(
                    ErrorCode.BAD_GATEWAY,
                    "Reading the key "
                        + key
                        + " failed during the copy. Nothing was stored; try again.",
                    cause));
      }
    }
  }
}
