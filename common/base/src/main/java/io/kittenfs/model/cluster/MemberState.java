package io.kittenfs.model.cluster;

import io.kittenfs.text.WireName;

/** The state of a worker, by the heartbeats that the master receives. */
public enum MemberState implements WireName {
  /** The worker's heartbeats arrive. */
  UP,
  /** The worker's heartbeats arrive, and its slots move to the others. */
  DRAINING,
  /** The worker's heartbeats are late. */
  SUSPECT,
  /** No heartbeat has arrived for a long time. */
  DOWN;
}
