package io.kittenfs.kv.request;

import com.google.common.hash.Hashing;
import io.kittenfs.http.Exchange;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.model.history.Removal;
import io.kittenfs.wire.KvProtocol;
import java.nio.charset.StandardCharsets;

/**
 * The id that all keys of one deletion get, so that an undo can bring back exactly those.
 *
 * @param value 0 if the request is not known to be a part of a larger deletion
 */
public record DeletionId(long value) {
  /** The id that the client has sent, because its deletion takes several requests. */
  public static DeletionId of(Exchange exchange) {
    return exchange
        .header(KvProtocol.DELETION_HEADER)
        .map(DeletionId::hashOf)
        .orElse(new DeletionId(0));
  }

  /** The id for a request that deletes a folder, which is one deletion by itself. */
  public static DeletionId ofFolder(Exchange exchange) {
    return hashOf(exchange.header(KvProtocol.DELETION_HEADER).orElseGet(exchange::requestId));
  }

  private static DeletionId hashOf(String text) {
    return new DeletionId(Hashing.sha256().hashString(text, StandardCharsets.UTF_8).asLong());
  }

  /** Adds this id to an ordinary deletion. Any other removal leaves nothing to bring back. */
  public Removal addTo(Removal removal) {
    return removal.equals(Removal.OF_PRESENT_VALUE) ? removal.partOf(value) : removal;
  }

  /** Adds this id to a call, if that is an ordinary deletion. */
  public KeyCall addTo(KeyCall call) {
    return call instanceof KeyCall.Delete delete
        ? new KeyCall.Delete(delete.key(), delete.change(), addTo(delete.removal()))
        : call;
  }
}
