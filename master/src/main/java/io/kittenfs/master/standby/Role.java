package io.kittenfs.master.standby;

import io.kittenfs.text.WireName;

/**
 * What a master does with requests about the cluster.
 *
 * @param target the URL of the master to which it forwards them; null if it forwards none
 * @param reason why no master acts, or why this one refuses requests; else null
 */
public record Role(Kind kind, String target, String reason) {
  static final Role ACTING = new Role(Kind.ACTING, null, null);

  /** The kinds of roles. */
  public enum Kind implements WireName {
    /** It has no registry yet, or has not compared it with the others. It refuses requests. */
    STARTING,
    /** It makes the decisions. */
    ACTING,
    /** It forwards to the acting master. */
    STANDBY,
    /**
     * It cannot reach the acting master. It forwards to a standby that can, or refuses requests.
     */
    DETACHED,
    /** No master acts. The first of those that wait answers for all, and decides nothing. */
    WAITING
  }

  /** Whether it answers from its own registry, and gets the heartbeats of the workers. */
  public boolean answersItself() {
    return kind == Kind.ACTING || (kind == Kind.WAITING && target == null);
  }

  /** Whether requests reach an acting master. */
  public boolean reachesActing() {
    return kind == Kind.ACTING || (kind != Kind.WAITING && target != null);
  }
}
