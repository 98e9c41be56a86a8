package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Effort;
import io.kittenfs.simulation.clients.Clients;
import io.kittenfs.simulation.clients.Tolerance;
import java.util.List;
import java.util.Random;

/** Combined load on a cluster: keys, counters and lists. {@link Effort} sets the amount. */
final class Load {
  private static final int CLIENTS = 8;
  private static final int COUNTERS = 4;

  private final Cluster cluster;
  private final Tolerance tolerance = new Tolerance();
  private final KeysLoad keys;
  private final CounterLoad counters;
  private final ListingLoad listings;

  Load(Cluster cluster, KeyClient client) {
    this.cluster = cluster;
    this.keys =
        new KeysLoad(
            client,
            tolerance,
            CLIENTS,
            Effort.share(40_000),
            Effort.share(200),
            Effort.share(1_024));
    this.counters = new CounterLoad(client, tolerance, COUNTERS, CLIENTS);
    this.listings = new ListingLoad(client, tolerance, KeysLoad.PREFIX, keys.names());
  }

  Tolerance tolerance() {
    return tolerance;
  }

  /** Stores every key once, through all nodes in turn. */
  void fill() {
    List<String> urls = cluster.urls();
    Clients.forEach(CLIENTS, keys.keys(), key -> keys.write(urls.get(key % urls.size()), key));
    counters.create(cluster.master().url(""));
  }

  /** Starts all clients. */
  void start(Clients clients, long seed) {
    for (int i = 0; i < CLIENTS; i++) {
      int client = i;
      Random random = new Random(seed * CLIENTS + client);
      clients.repeat("client " + client, () -> turn(client, random));
    }
    Random random = new Random(seed);
    clients.repeat("listing", () -> listings.turn(cluster.urls(), random));
  }

  private void turn(int client, Random random) {
    if (random.nextInt(5) == 0) {
      counters.turn(client, cluster.urls(), random);
    } else {
      keys.turn(client, cluster.urls(), random);
    }
  }

  /** Reads all keys and counters, and lists the keys. Call it after the clients have stopped. */
  void checkAll() {
    tolerance.nodesDie(false);
    List<String> urls = cluster.urls();
    Clients.forEach(CLIENTS, keys.keys(), key -> keys.read(urls.get(key % urls.size()), key));
    counters.checkAll(cluster.master().url(""));
    assertThat(counters.total()).as("increments").isPositive();
    assertThat(listings.complete()).as("complete lists under load").isPositive();
    listings.turn(cluster.urls(), new Random(0));
  }
}
