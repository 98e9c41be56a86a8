package io.kittenfs.http.body;

import java.util.concurrent.Semaphore;

/**
 * Limits the memory for small bodies, each of which is kept from before it is read until its
 * request was answered. Late bodies have a separate limit, so that slow clients take no memory from
 * others. Safe for use by many threads.
 */
public final class SmallBodies {
  private final Semaphore forPrompt;
  private final Semaphore forLate;

  /**
   * @param bytes the limit for all bodies that are there at once, and again for all late ones
   */
  public SmallBodies(int bytes) {
    this.forPrompt = new Semaphore(bytes);
    this.forLate = new Semaphore(bytes);
  }

  /**
   * The share of a body of this size.
   *
   * @param bytes 0 for one that is not kept
   */
  public Share share(int bytes) {
    return new Share(bytes);
  }

  /** The memory of one request. Used by one thread at a time. */
  public final class Share {
    private final int bytes;
    private volatile Semaphore from;

    private Share(int bytes) {
      this.bytes = bytes;
    }

    /**
     * Reserves memory for the body, before it is known whether it is late; false when there is
     * none.
     */
    public boolean take() {
      return bytes == 0 || takeFrom(forPrompt);
    }

    /** Counts the body as late; false when there is no memory for more late ones. */
    public boolean turnLate() {
      return from == forLate || takeFrom(forLate);
    }

    /**
     * Counts a complete body as prompt again, if there is room, so that another one may be late.
     */
    public void turnPrompt() {
      boolean unused = takeFrom(forPrompt);
    }

    private boolean takeFrom(Semaphore next) {
      if (!next.tryAcquire(bytes)) {
        return false;
      }
      giveBack();
      from = next;
      return true;
    }

    /** Releases the memory once the request is answered. */
    public void giveBack() {
      if (from != null) {
        from.release(bytes);
        from = null;
      }
    }
  }
}
