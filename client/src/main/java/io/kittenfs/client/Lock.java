package io.kittenfs.client;

import io.kittenfs.client.internal.Call;
import io.kittenfs.client.internal.Transport;
import java.time.Duration;
import java.util.Map;

/**
 * A lock that expires unless its holder renews it. It cannot stop a holder that has paused for
 * longer, so guard writes with {@link WriteOptions#ifMatch}, too. Thread-safe.
 */
public final class Lock implements AutoCloseable {
  private final Transport transport;
  private final String key;
  private final Duration ttl;
  private final Map<String, String> ifHeld;
  private boolean isReleased;

  Lock(Transport transport, String key, Duration ttl, String etag) {
    this.transport = transport;
    this.key = key;
    this.ttl = ttl;
    this.ifHeld = Map.of("If-Match", etag);
  }

  /**
   * Lets its time begin again.
   *
   * @throws KittenClientException with 412 if it has expired
   */
  public void renew() {
    send(Call.ofKey("PATCH", key).with("ttl", Durations.text(ttl)));
  }

  /**
   * Releases it. After a success, further calls do nothing.
   *
   * @throws KittenClientException with 412 if it has expired
   */
  @Override
  public synchronized void close() {
    if (!isReleased) {
      send(Call.ofKey("DELETE", key));
      isReleased = true;
    }
  }

  private void send(Call call) {
    try {
      transport.changeOnce(call.withHeaders(ifHeld), Void.class);
    } catch (KittenClientException e) {
      if (e.code() == 412 || e.code() == 404) {
        throw new KittenClientException(
            "The lock " + key + " is lost, so another client may have held it.", 412, false);
      }
      throw e;
    }
  }
}
