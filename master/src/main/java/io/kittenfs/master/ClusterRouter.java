package io.kittenfs.master;

import io.kittenfs.api.KvRoutes;
import io.kittenfs.client.NodeClient;
import io.kittenfs.client.routed.ClusterClient;
import io.kittenfs.client.routed.Jitter;
import io.kittenfs.client.routed.MapCache;
import io.kittenfs.client.routed.OwnSlots;
import io.kittenfs.client.routed.UnreachableWorkers;
import io.kittenfs.http.server.Routes;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.s3.S3Routes;
import io.kittenfs.tasks.Scheduler;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Forwards requests for cluster keys to the workers. Uses the last known map while the master's
 * store is closed. Safe for use by many threads.
 */
final class ClusterRouter {
  private final MasterNode node;
  private final ClusterClient client;
  private final KvRoutes routes;
  private final InstantSource clock;

  ClusterRouter(
      MasterNode node, NodeClient nodes, InstantSource clock, Jitter jitter, Scheduler scheduler) {
    this.node = node;
    this.clock = clock;
    this.client =
        new ClusterClient(
            nodes,
            new MapCache(node::view),
            List.of(),
            OwnSlots.NONE,
            new UnreachableWorkers(clock, this::downSince, ClusterClient.TIMEOUT),
            jitter);
    this.routes = new KvRoutes(client, Optional.empty(), clock, scheduler);
  }

  private Optional<Instant> downSince(int worker) {
    return node.find(store -> store.directory().member(worker).flatMap(MemberFacts::downSince))
        .flatMap(since -> since);
  }

  void addTo(Routes all) {
    routes.addTo(all);
    S3Routes.addTo(all, client, routes, clock);
  }
}
