package io.kittenfs.kv;

import static io.kittenfs.error.KittenException.invalid;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.client.NodeStream;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.KvRequest;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Answers {@code LOCK} and {@code UNLOCK} of a key, which Terraform sends for its state. A lock is
 * the value under the key with {@code .lock} appended: a JSON document that names its holder. Safe
 * for use by many threads.
 */
final class KeyLocks {
  /** Parameter of a PUT: the id of the lock that the sender holds. */
  static final String ID = "ID";

  private static final String SUFFIX = ".lock";
  private static final int MAX_BYTES = 64 << 10;
  private static final int ATTEMPTS = 5;
  private static final String EXPECTED =
      "The body of LOCK and UNLOCK must be a JSON object with the \"ID\" of the lock, such as"
          + " {\"ID\": \"…\", \"Who\": \"…\"}. Nothing was changed.";

  private final ClusterClient client;
  private final Bulkhead bulkhead;

  /**
   * @param bulkhead limits requests that other nodes answer
   */
  KeyLocks(ClusterClient client, Bulkhead bulkhead) {
    this.client = client;
    this.bulkhead = bulkhead;
  }

  /** An existing lock. */
  private record Held(byte[] document, String id, String etag) {}

  /**
   * Locks a key: 200, also when the sender already holds the lock, or 423 with the lock of another
   * holder.
   */
  void lock(Exchange exchange, Key key) throws IOException {
    byte[] document = JsonBodies.body(exchange, MAX_BYTES, EXPECTED);
    String id = requiredId(document);
    bulkhead.run(
        () -> {
          for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (create(exchange, key, document)) {
              return;
            }
            Optional<Held> held = find(exchange, key);
            if (held.isPresent()) {
              answer(exchange, held.get(), id);
              return;
            }
          }
          throw busy();
        });
  }

  /** Unlocks a key if the body names its lock. An empty body always unlocks it. */
  void unlock(Exchange exchange, Key key) throws IOException {
    byte[] document = JsonBodies.body(exchange, MAX_BYTES, EXPECTED);
    Optional<String> id =
        document.length == 0 ? Optional.empty() : Optional.of(requiredId(document));
    bulkhead.run(
        () -> {
          for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<Held> held = find(exchange, key);
            if (held.isPresent() && id.filter(other -> !other.equals(held.get().id)).isPresent()) {
              answer(exchange, held.get(), id.get());
              return;
            }
            if (held.isEmpty() || remove(exchange, key, held.get())) {
              return;
            }
          }
          throw busy();
        });
  }

  /**
   * Checks that the key has the lock that the request names, if it names one.
   *
   * @throws KittenException LOCKED when the key has another lock, or none
   */
  void requireNamed(Exchange exchange, Key key) throws IOException {
    Optional<String> id = exchange.query().get(ID);
    if (id.isEmpty()) {
      return;
    }
    bulkhead.run(
        () -> {
          if (find(exchange, key).filter(held -> held.id.equals(id.get())).isEmpty()) {
            throw new KittenException(
                ErrorCode.LOCKED,
                "The key does not have the lock that ?ID= names. Nothing was stored; lock the key"
                    + " again.");
          }
        });
  }

  private static KittenException busy() {
    return new KittenException(
        ErrorCode.UNAVAILABLE, "Other clients keep locking and unlocking this key. Try again.");
  }

  private static void answer(Exchange exchange, Held held, String id) throws IOException {
    if (!held.id.equals(id)) {
      Json.writeBytes(exchange, ErrorCode.LOCKED.status(), held.document);
    }
  }

  private String requiredId(byte[] document) {
    String id = id(JsonBodies.parse(document, JsonNode.class, EXPECTED));
    if (id.isEmpty()) {
      throw invalid(EXPECTED);
    }
    return id;
  }

  private static String id(JsonNode document) {
    return document.path(ID).asText("");
  }

  private boolean create(Exchange exchange, Key key, byte[] document) throws IOException {
    KvRequest put =
        request(
                exchange,
                "PUT",
                key,
                Map.of(
                    "If-None-Match",
                    "*",
                    "Content-Type",
                    "application/json",
                    KvProtocol.RAW_BODY,
                    "raw"))
            .withBody(ReplayableBody.of(document));
    return isDone(put);
  }

  private boolean remove(Exchange exchange, Key key, Held held) throws IOException {
    return isDone(request(exchange, "DELETE", key, Map.of("If-Match", held.etag)));
  }

  /** Sends a change. Returns false when the lock has changed meanwhile. */
  private boolean isDone(KvRequest change) throws IOException {
    try (NodeStream answer = client.send(change)) {
      int status = answer.status();
      if (status >= 300
          && status != ErrorCode.PRECONDITION_FAILED.status()
          && status != ErrorCode.NOT_FOUND.status()) {
        throw refusal(answer);
      }
      return status < 300;
    }
  }

  private Optional<Held> find(Exchange exchange, Key key) throws IOException {
    try (NodeStream answer = client.send(request(exchange, "GET", key, Map.of()))) {
      if (answer.status() == ErrorCode.NOT_FOUND.status()) {
        return Optional.empty();
      }
      if (answer.status() != 200) {
        throw refusal(answer);
      }
      byte[] document = answer.body().readNBytes(MAX_BYTES);
      return Optional.of(new Held(document, idOfAny(document), answer.header("ETag")));
    }
  }

  /**
   * The id in a lock. A value that was stored there by other means is a lock, too, with an empty
   * id.
   */
  private String idOfAny(byte[] document) {
    try {
      return id(JsonBodies.parse(document, JsonNode.class, EXPECTED));
    } catch (KittenException other) {
      return "";
    }
  }

  private static KittenException refusal(NodeStream answer) throws IOException {
    return new KittenException(
        ErrorCode.ofAnswer(answer.status(), null),
        "The lock of this key cannot be read or changed: status " + answer.status() + ".");
  }

  private static KvRequest request(
      Exchange exchange, String method, Key key, Map<String, String> headers) {
    return KvRequest.of(
            method, Key.of(key.text() + SUFFIX), Map.of(), List.copyOf(headers.entrySet()))
        .withId(exchange.requestId());
  }
}
