package io.kittenfs.worker.groups.scrub;

import io.kittenfs.model.NodeAddress;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.transport.RequestTarget;
import io.kittenfs.wire.ReplicaDigest;
import java.time.Duration;

/** The requests by which members of a group compare their copies. Thread-safe. */
record ScrubRequests(NodeHttp http) {
  private static final Duration DEADLINE = Duration.ofSeconds(2);

  /** The digest of a member's copy at a checkpoint. */
  ReplicaDigest digest(NodeAddress member, int group, long checkpoint) {
    RequestTarget digest = RequestTarget.ofGroup(group, "digest").with("checkpoint", checkpoint);
    return http.call(http.request(member, "GET", digest), DEADLINE, ReplicaDigest.class);
  }

  /** Tells a member that its copy was wrong at a checkpoint. */
  void quarantine(NodeAddress member, int group, long checkpoint) {
    command(member, RequestTarget.ofGroup(group, "quarantine").with("checkpoint", checkpoint));
  }

  /** Tells a member that its copy has diverged. Earlier releases refuse this, and keep it, too. */
  void keep(NodeAddress member, int group, long checkpoint) {
    command(
        member,
        RequestTarget.ofGroup(group, "quarantine")
            .with("checkpoint", checkpoint)
            .with("keep", "true"));
  }

  /** Asks the leader to compare the copies. */
  void scrub(NodeAddress leader, int group) {
    command(leader, RequestTarget.ofGroup(group, "scrub"));
  }

  private void command(NodeAddress member, RequestTarget target) {
    byte[] unused = http.call(http.command(member, target), DEADLINE);
  }
}
