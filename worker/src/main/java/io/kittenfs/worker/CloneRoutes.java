package io.kittenfs.worker;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.kv.request.NamedIds;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.store.Store;
import io.kittenfs.store.keys.StoreAccess;
import io.kittenfs.store.transfer.StoreExport;
import io.kittenfs.store.transfer.StoreImport;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.NodeRefusedException;
import io.kittenfs.transport.NodeStream;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Copies node-local keys between workers over HTTP: the source streams a snapshot of its store, and
 * the target switches to the new keys only when all of them have arrived. Safe for many threads.
 */
final class CloneRoutes {
  /** How long a source may send nothing before the transfer fails. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

  private static final int NODE_LOCAL_SLOT = 0;
  private static final int BUFFER_BYTES = 64 << 10;

  private final StoreAccess stores;
  private final PeerDirectory peers;
  private final NodeClient client;

  CloneRoutes(StoreAccess stores, PeerDirectory peers, NodeClient client) {
    this.stores = stores;
    this.peers = peers;
    this.client = client;
  }

  /** {@code GET /export}: all node-local keys of this worker. */
  void export(Exchange exchange) throws IOException {
    stores.with(store -> {
      try (StoreExport export = store.export(NODE_LOCAL_SLOT)) {
        exchange.status(200);
        exchange.header("Content-Type", "application/octet-stream");
        OutputStream out = new BufferedOutputStream(exchange.stream(), BUFFER_BYTES);
        export.writeTo(out);
        out.flush();
      }
    });
  }

  /** {@code GET|POST /clone/{index}}: copies the node-local keys of that worker to this one. */
  void cloneFrom(Exchange exchange) throws IOException {
    int index = NamedIds.workerInPath(exchange);
    boolean replace = exchange.query().flag("replace");
    NodeAddress source = peers.find(index);
    stores.with(store -> answer(exchange, index, copy(store, source, index, replace)));
  }

  private StoreImport.ImportTotals copy(
      Store store, NodeAddress source, int sourceIndex, boolean mayReplaceKeys) throws IOException {
    try (StoreImport session = store.startImport(NODE_LOCAL_SLOT, mayReplaceKeys)) {
      try (NodeStream stream = client.open(source, "/export", IDLE_TIMEOUT)) {
        session.readFrom(new BufferedInputStream(stream.body(), BUFFER_BYTES));
      } catch (IOException | NodeRefusedException e) {
        throw new KittenException(
            ErrorCode.BAD_GATEWAY,
            "Worker "
                + sourceIndex
                + " at "
                + source
                + " did not send all its keys; nothing changed here."
                + (e instanceof NodeRefusedException
                    ? " It answered: " + e.getMessage()
                    : " Try again."),
            e);
      }
      return session.commit(mayReplaceKeys);
    }
  }

  private static void answer(Exchange exchange, int sourceIndex, StoreImport.ImportTotals imported)
      throws IOException {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("source", sourceIndex);
    document.put("records", imported.records());
    document.put("bytes", imported.bytes());
    Json.write(exchange, 200, document);
  }
}
