package io.kittenfs.master.standby;

import io.kittenfs.text.WireName;

/**
 * What a master does with requests about the cluster.
 *
 * @param target the URL of the master to which the requests are forwarded; null if it forwards none
 * @param reason why no master acts, or why this one refuses requests; else null
 */
public record Role(Kind kind, String target, String reason) {
  static final Role ACTING = new Role(Kind.ACTING, null, null);

  /** The kinds of roles. */
  public enum Kind implements WireName {
    /**
     * The master has no registry yet, or has not compared it with the others. It refuses requests.
     */
    STARTING,
    /** The master makes the decisions. */
    ACTING,
    /** The master forwards to the acting master. */
    STANDBY,
    /**
     * The master cannot reach the acting master. It forwards to a standby that can, or refuses
     * requests.
     */
    DETACHED,
    /**
     * No master acts. The waiting master with the lowest URL answers for all, and decides nothing.
     */
    WAITING
  }

  /** Whether the master answers from its own registry, and gets the heartbeats of the workers. */
  public boolean answersItself() {
    return kind == Kind.ACTING || (kind == Kind.WAITING && target == null);
  }

  /** Whether requests reach an acting master. */
  public boolean reachesActing() {
    return kind == Kind.ACTING || (kind != Kind.WAITING && target != null);
  }
}
