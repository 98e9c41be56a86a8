package io.kittenfs.e2e.dev;

import static org.awaitility.Awaitility.await;

import io.kittenfs.app.serve.ProcessNodes;
import io.kittenfs.client.NodeClient;
import io.kittenfs.client.TestClients;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.Jitter;
import io.kittenfs.cluster.LocalWorkers;
import io.kittenfs.cluster.MapCache;
import io.kittenfs.cluster.UnreachableWorkers;
import io.kittenfs.fixture.GenerousWaits;
import io.kittenfs.kv.LocalKeys;
import io.kittenfs.master.MasterServer;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.model.NodeAddress;
import io.kittenfs.model.NodeUrl;
import io.kittenfs.wire.ClusterMap;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** A master and a worker as {@code kittenfs serve} runs them, and clients of their keys. */
public final class OneProcess implements Closeable {
  private final LocalWorkers<LocalKeys> local = new LocalWorkers<>();
  private final ProcessNodes nodes = new ProcessNodes(InstantSource.system(), local);
  private final NodeClient connections = TestClients.of(Optional::empty);
  private final ClusterMap map;

  /** Starts them, and waits until they are ready. */
  public OneProcess(Path data) throws IOException {
    MasterServer master =
        nodes.startMaster(
            io.kittenfs.master.Main.settings(
                    Map.of(),
                    "--port=0",
                    "--data=" + data.resolve("master"),
                    "--min-free=0",
                    "--new-cluster")
                .withTimes(MasterTimes.ONE_MACHINE));
    nodes.startWorker(
        io.kittenfs.worker.Main.settings(
            Map.of(),
            "--port=0",
            "--data=" + data.resolve("worker"),
            "--min-free=0",
            "--master=" + master.url()),
        reason -> {});
    await().until(() -> master.whyNotReady().isEmpty());
    map = connections.map(NodeAddress.ofMaster(NodeUrl.parse(master.url())), GenerousWaits.TIMEOUT);
  }

  /** Has the worker. */
  public LocalWorkers<LocalKeys> local() {
    return local;
  }

  /** The map of the cluster. */
  public ClusterMap map() {
    return map;
  }

  /** A client with this map, which reaches all but these workers over HTTP. */
  public ClusterClient client(ClusterMap known, LocalWorkers<?> workers) {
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
    try (nodes) {
      connections.close();
    }
  }
}
