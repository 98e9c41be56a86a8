package io.kittenfs.simulation.clients;

import java.util.concurrent.atomic.AtomicInteger;

/** Decides which failed requests are failures of the test. Thread-safe. */
public final class Tolerance {
  private final AtomicInteger tolerated = new AtomicInteger();
  private volatile boolean nodesDie;

  /** Allows requests to fail from the start. */
  public static Tolerance whileNodesDie() {
    Tolerance tolerance = new Tolerance();
    tolerance.nodesDie(true);
    return tolerance;
  }

  /** Sets whether nodes are being killed, so that requests may be refused or remain unanswered. */
  public void nodesDie(boolean now) {
    nodesDie = now;
  }

  /**
   * Records a request that was refused with the assurance that it had no effect.
   *
   * @param byNature whether this kind of request may always be refused
   * @param what describes the request
   */
  public void refused(boolean byNature, String what) {
    if (!nodesDie && !byNature) {
      throw new AssertionError(what + " was refused, although all nodes are alive");
    }
    tolerated.incrementAndGet();
  }

  /** Records a request with no response, or with one that leaves its outcome open. */
  public void unanswered(String what) {
    if (!nodesDie) {
      throw new AssertionError(what + " got no clear answer, although all nodes are alive");
    }
    tolerated.incrementAndGet();
  }

  /** The number of tolerated failures. */
  public int tolerated() {
    return tolerated.get();
  }
}
