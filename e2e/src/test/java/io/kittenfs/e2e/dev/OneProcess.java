package io.kittenfs.e2e.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.app.serve.KittenServer;
import io.kittenfs.app.serve.ServerSettings;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.Jitter;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.cluster.map.UnreachableWorkers;
import io.kittenfs.fixture.GenerousWaits;
import io.kittenfs.http.RawClient;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.TestClients;
import io.kittenfs.wire.cluster.ClusterMap;
import io.kittenfs.worker.WorkerMachine;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** A master and a worker as {@code kittenfs serve} runs them, and clients of their keys. */
public final class OneProcess implements Closeable {
  private final WorkerMachine machine = WorkerMachine.ofSystem();
  private final KittenServer server;
  private final NodeClient connections = TestClients.of(Optional::empty);
  private final ClusterMap map;

  /** Starts them, and waits until they are ready. */
  public OneProcess(Path data) throws IOException {
    server =
        new KittenServer(
            ServerSettings.of(data, 0, Map.of("KITTEN_MIN_FREE", "0")),
            machine,
            InstantSource.system(),
            reason -> {});
    server.startNodes();
    assertThat(server.awaitReady()).isTrue();
    map = connections.map(NodeAddress.ofMaster(server.address()), GenerousWaits.TIMEOUT);
  }

  /** A client of the master. */
  public RawClient master() {
    return new RawClient(URI.create(server.address().toString()).getPort());
  }

  /** Has the worker. */
  public LocalWorkers local() {
    return machine.local();
  }

  /** The map of the cluster. */
  public ClusterMap map() {
    return map;
  }

  /** A client with this map, which reaches all but these workers over HTTP. */
  public ClusterClient client(ClusterMap known, LocalWorkers workers) {
    MapCache maps = new MapCache();
    maps.learn(known);
    return new ClusterClient(
        connections,
        maps,
        List::of,
        workers,
        new UnreachableWorkers(
            InstantSource.system(), index -> Optional.empty(), ClusterClient.TIMEOUT),
        new Jitter(new Random(1)));
  }

  @Override
  public void close() throws IOException {
    try (server) {
      connections.close();
    }
  }
}
