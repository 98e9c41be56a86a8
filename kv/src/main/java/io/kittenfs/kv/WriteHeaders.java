package io.kittenfs.kv;

import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.wire.KvProtocol;
import java.util.Optional;

/** Reads the condition of a write, and the key by which its repetition is recognised. */
public final class WriteHeaders {
  private WriteHeaders() {}

  /**
   * The key of a request, if it has one.
   *
   * @throws KittenException INVALID_REQUEST when it is malformed
   */
  public static Optional<IdempotencyKey> key(Exchange exchange) {
    return IdempotencyKey.parse(exchange.headers(KvProtocol.IDEMPOTENCY_KEY))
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
}
