package io.kittenfs.worker.registration;

import io.kittenfs.access.Credential;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.PublicPrefixes;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The tokens and public folders by which a worker admits requests. Those on its disk may have been
 * revoked while it was away, so it uses them only if no master answers soon after its start. Safe
 * for use by many threads.
 */
public final class AccessAfterStart {
  /**
   * The longest wait for a master's first reply. It equals the time for which the stores wait until
   * a master has compared this worker's clock.
   */
  private static final Duration MAX_WAIT_FOR_MASTER = Duration.ofSeconds(4);

  private final WorkerIdentity identity;
  private final LongSupplier nanoTime;
  private final long waitDeadlineNanos;

  /**
   * Begins to wait for a master.
   *
   * @param isAlone whether the worker has no master to wait for
   */
  public AccessAfterStart(WorkerIdentity identity, boolean isAlone, LongSupplier nanoTime) {
    this.identity = identity;
    this.nanoTime = nanoTime;
    this.waitDeadlineNanos = nanoTime.getAsLong() + (isAlone ? 0 : MAX_WAIT_FOR_MASTER.toNanos());
  }

  /**
   * The tokens. Refuses with UNAVAILABLE while this worker waits for a master, which makes clients
   * try again.
   */
  public List<Credential> tokens() {
    if (isWaitingForMaster() && !identity.tokens().isEmpty()) {
      throw stillWaitingException();
    }
    return identity.tokens();
  }

  /** The rules for prefixes. Refuses like {@link #tokens} if they have a public folder. */
  public ClusterSettings rules() {
    if (isWaitingForMaster() && !identity.rules().publicPrefixes().equals(PublicPrefixes.NONE)) {
      throw stillWaitingException();
    }
    return identity.rules();
  }

  private boolean isWaitingForMaster() {
    return !identity.hasReceivedView() && nanoTime.getAsLong() - waitDeadlineNanos < 0;
  }

  private static KittenException stillWaitingException() {
    return new KittenException(
        ErrorCode.UNAVAILABLE,
        "This disk has just started, and asks for the latest tokens and settings. Try again.");
  }
}
