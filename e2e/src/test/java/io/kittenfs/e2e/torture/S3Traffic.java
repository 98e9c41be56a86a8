package io.kittenfs.e2e.torture;

import io.kittenfs.simulation.checks.S3Users;
import io.kittenfs.simulation.checks.TestedCluster;
import io.kittenfs.simulation.checks.VersionUsers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Runs {@link S3Users} and {@link VersionUsers} in real time. Not thread-safe, but starts its own
 * threads.
 */
final class S3Traffic implements AutoCloseable {
  private final TestedCluster cluster;
  private final S3Users users;
  private final VersionUsers versions;
  private final List<CompletableFuture<Void>> clients;
  private volatile boolean goesOn = true;

  /** Starts the clients; the cluster is at rest. */
  S3Traffic(TestedCluster cluster) {
    this.cluster = cluster;
    this.users = new S3Users(cluster);
    this.versions = new VersionUsers(cluster, 2);
    this.clients =
        Stream.concat(users.start(() -> goesOn).stream(), versions.start(() -> goesOn).stream())
            .toList();
  }

  /** Stops the clients, and checks their answers and what they stored. */
  void check(Duration recovery) {
    close();
    clients.forEach(cluster.scheduler()::join);
    users.check(recovery);
    versions.check(recovery);
  }

  @Override
  public void close() {
    goesOn = false;
  }
}
