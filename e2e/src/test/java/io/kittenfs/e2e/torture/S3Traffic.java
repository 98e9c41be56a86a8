package io.kittenfs.e2e.torture;

import io.kittenfs.simulation.checks.S3Users;
import io.kittenfs.simulation.checks.TestedCluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs {@link S3Users} in real time. Not thread-safe, but starts its own threads. */
final class S3Traffic implements AutoCloseable {
  private final TestedCluster cluster;
  private final S3Users users;
  private final List<CompletableFuture<Void>> clients;
  private volatile boolean goesOn = true;

  /** Starts the clients; the cluster is at rest. */
  S3Traffic(TestedCluster cluster) {
    this.cluster = cluster;
    this.users = new S3Users(cluster);
    this.clients = users.start(() -> goesOn);
  }

  /** Stops the clients, and checks their answers and what they stored. */
  void check() {
    close();
    clients.forEach(cluster.scheduler()::join);
    users.check(Round.RECOVERY);
  }

  @Override
  public void close() {
    goesOn = false;
  }
}
