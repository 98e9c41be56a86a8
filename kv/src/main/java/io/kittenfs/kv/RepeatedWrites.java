package io.kittenfs.kv;

import com.google.common.hash.Hashing;
import io.kittenfs.client.NodeStream;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.KvRequest;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The header fields by which the owner of a key recognises a repeated write. */
public final class RepeatedWrites {
  /** Between nodes: an {@link IdempotencyKey#fingerprint}. */
  private static final String FINGERPRINT = "Kitten-Fingerprint";

  /** No value has the version 0. */
  private static final Map.Entry<String, String> NEVER = Map.entry("If-Match", "\"0\"");

  private RepeatedWrites() {}

  /**
   * The key of a request, if it has one.
   *
   * @throws KittenException INVALID_REQUEST when it is malformed
   */
  public static Optional<IdempotencyKey> key(Exchange exchange) {
    return IdempotencyKey.parse(exchange.headers(KvProtocol.ONCE))
        .map(key -> new IdempotencyKey(key.text(), exchange.header(KvProtocol.FINGERPRINT)));
  }

  /** That key, and the condition of a request that may create a key. */
  public static ChangeOptions ofPut(Exchange exchange) {
    return new ChangeOptions(Conditions.ofPut(exchange), key(exchange));
  }

  /** The same for a request that changes an existing key. */
  public static ChangeOptions ofChange(Exchange exchange) {
    return new ChangeOptions(Conditions.ofChange(exchange), key(exchange));
  }

  /**
   * The fields for a copy, whose source may change between two attempts.
   *
   * @param once the field with the key, or none
   * @param request everything that the client asks for
   */
  public static List<Map.Entry<String, String>> ofCopy(
      List<Map.Entry<String, String>> once, List<?> request) {
    return once.isEmpty()
        ? once
        : List.of(once.get(0), Map.entry(FINGERPRINT, digest(request.toString())));
  }

  private static String digest(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
  }

  /**
   * The answer that an earlier attempt of a copy got; empty if none succeeded. Stores nothing: it
   * repeats the request under a condition that never holds. The caller closes the answer.
   *
   * @param once from {@link #ofCopy}
   */
  public static Optional<NodeStream> earlierAnswer(
      ClusterClient client, Key target, List<Map.Entry<String, String>> once) throws IOException {
    if (once.isEmpty()) {
      return Optional.empty();
    }
    List<Map.Entry<String, String>> headers = new ArrayList<>(once);
    headers.add(NEVER);
    NodeStream answer =
        client.send(
            KvRequest.of("PUT", target, Map.of(), headers)
                .withBody(ReplayableBody.of(new byte[0])));
    if (answer.status() != ErrorCode.PRECONDITION_FAILED.status()) {
      return Optional.of(answer);
    }
    answer.close();
    return Optional.empty();
  }
}
