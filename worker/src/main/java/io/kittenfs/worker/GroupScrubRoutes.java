package io.kittenfs.worker;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.server.Routes;
import io.kittenfs.kv.request.NamedIds;
import io.kittenfs.transport.Endpoints;
import io.kittenfs.wire.cluster.ReplicaContents;
import io.kittenfs.worker.groups.ReplicaReports;
import io.kittenfs.worker.groups.Replicas;
import io.kittenfs.worker.groups.lifecycle.ReplicaManager;
import io.kittenfs.worker.groups.scrub.Scrubs;
import java.io.IOException;

/**
 * The routes by which the master and the other members of a replicated group compare this worker's
 * copy and have it replaced. They never call another node. Safe for many threads.
 */
final class GroupScrubRoutes {
  private final Replicas replicas;
  private final ReplicaManager replicaManager;
  private final Scrubs scrubs;

  GroupScrubRoutes(Replicas replicas, ReplicaManager replicaManager, Scrubs scrubs) {
    this.replicas = replicas;
    this.replicaManager = replicaManager;
    this.scrubs = scrubs;
  }

  /** Adds the routes. */
  void addTo(Routes routes) {
    routes
        .serve(Endpoints.CONTENTS, this::contents)
        .serve(Endpoints.DIGEST, this::digest)
        .serve(Endpoints.QUARANTINE, this::quarantine)
        .serve(Endpoints.SCRUB, this::scrub);
  }

  private void contents(Exchange exchange) throws IOException {
    int group = NamedIds.groupInPath(exchange);
    Endpoints.CONTENTS.reply(
        exchange,
        replicaManager
            .groupOfRetiredCopy(group)
            .map(former -> new ReplicaContents(former.uuid(), null, true))
            .orElseGet(
                () -> ReplicaReports.contents(replicas.ofReplicated(group, ErrorCode.NOT_FOUND))));
  }

  /**
   * Returns the digests at a checkpoint of the group's log, and known damage: 404 until the copy
   * has reached that checkpoint and after a restart, 503 while the copy is closed.
   */
  private void digest(Exchange exchange) throws IOException {
    int group = NamedIds.groupInPath(exchange);
    long checkpoint = exchange.query().requiredNumber("checkpoint", 0);
    // A missing copy gives UNAVAILABLE, because NOT_FOUND means that the copy may still reach the
    // checkpoint.
    Endpoints.DIGEST.reply(
        exchange,
        ReplicaReports.digest(replicas.ofReplicated(group, ErrorCode.UNAVAILABLE), checkpoint));
  }

  /**
   * Closes a copy that its leader found damaged, until it has the leader's database: 409 when this
   * worker leads the group, or its copy has neither that checkpoint nor known damage. With {@code
   * ?keep}, marks it as diverged instead.
   */
  private void quarantine(Exchange exchange) {
    int group = NamedIds.groupInPath(exchange);
    long checkpoint = exchange.query().requiredNumber("checkpoint", 0);
    if (exchange.query().flag("keep")) {
      replicaManager.markDiverged(group, checkpoint);
    } else {
      replicaManager.quarantine(group, checkpoint);
    }
    exchange.status(202);
  }

  /** Compares the copies soon; with {@code ?verify}, each member also verifies its disk. */
  private void scrub(Exchange exchange) {
    scrubs.begin(NamedIds.groupInPath(exchange), exchange.query().flag("verify"));
    exchange.status(202);
  }
}
