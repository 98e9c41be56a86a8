package io.kittenfs.master.node;

import io.kittenfs.master.registry.RegisterOutcome;
import io.kittenfs.wire.cluster.HeartbeatReply;

/** The result of a heartbeat that the store does not refuse. */
sealed interface HeartbeatOutcome {
  /** The reply for the worker. */
  record Reply(HeartbeatReply reply) implements HeartbeatOutcome {}

  /** An earlier process must be probed first; nothing has changed. */
  record Probe(RegisterOutcome.Probe process) implements HeartbeatOutcome {}
}
