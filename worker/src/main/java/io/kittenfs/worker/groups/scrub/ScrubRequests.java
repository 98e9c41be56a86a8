package io.kittenfs.worker.groups.scrub;

import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.transport.Endpoints;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.wire.cluster.ReplicaDigest;
import java.time.Duration;

/** The requests by which members of a group compare their copies. Thread-safe. */
record ScrubRequests(NodeHttp http) {
  private static final Duration DEADLINE = Duration.ofSeconds(2);

  /** The digest of a member's copy at a checkpoint. */
  ReplicaDigest digest(NodeAddress member, int group, long checkpoint) {
    return http.call(member, Endpoints.DIGEST.with(group, checkpoint), DEADLINE);
  }

  /** Tells a member that its copy was wrong at a checkpoint. */
  void quarantine(NodeAddress member, int group, long checkpoint) {
    http.call(member, Endpoints.QUARANTINE.with(group, checkpoint), DEADLINE);
  }

  /**
   * Notifies a member that its copy has diverged, so that it keeps the copy for the operator. A
   * member that refuses this request also leaves its copy in place.
   */
  void markDiverged(NodeAddress member, int group, long checkpoint) {
    http.call(member, Endpoints.QUARANTINE.with(group, checkpoint, true), DEADLINE);
  }

  /** Asks the leader to compare the copies. */
  void scrub(NodeAddress leader, int group) {
    http.call(leader, Endpoints.SCRUB.with(group), DEADLINE);
  }
}
