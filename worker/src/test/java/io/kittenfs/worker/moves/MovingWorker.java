package io.kittenfs.worker.moves;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.server.HttpService;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.store.Store;
import io.kittenfs.store.TestStores;
import io.kittenfs.store.keys.StoreAccess;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.tasks.Openable;
import io.kittenfs.transport.CancellableCalls;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.TestClients;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;

/**
 * The part of a worker that moves take place in: a cluster store and the routes of a destination.
 */
final class MovingWorker implements AutoCloseable, StoreAccess {
  private final Path directory;
  private final UUID uuid = UUID.randomUUID();
  private final NodeClient client = TestClients.of(Optional::empty);
  private final HttpService http;
  private volatile Store store;

  MovingWorker(Path directory) {
    this.directory = directory;
    this.store = open();
    MoveRoutes routes = new MoveRoutes(group -> this, () -> {});
    this.http =
        HttpService.start(
            LoopbackSettings.anyPort(),
            () -> NodeIdentity.ofWorker(uuid, Optional.empty()),
            routes::addTo);
  }

  private Store open() {
    return TestStores.open(
        directory, EngineChoice.AUTO, StoreOptions.clusterStore(), InstantSource.system());
  }

  Store store() {
    return store;
  }

  /** This worker as the destination of a move. */
  Destination destination() {
    return new HttpDestination(
        client.http(),
        NodeAddress.of(NodeUrl.parse(http.url()), uuid),
        MoveFixture.DESTINATION,
        new CancellableCalls(),
        refusal -> {});
  }

  /** Closes the store and opens it again from the disk. */
  void reopen() throws IOException {
    store.close();
    store = open();
  }

  @Override
  public void with(Openable.Use<Store> use) throws IOException {
    Store open = store;
    if (open == null) {
      throw new KittenException(ErrorCode.UNAVAILABLE, "closed");
    }
    use.use(open);
  }

  @Override
  public void close() throws IOException {
    // A server waits for open connections.
    client.close();
    http.close();
    store.close();
  }
}
