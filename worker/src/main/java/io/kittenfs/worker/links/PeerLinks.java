package io.kittenfs.worker.links;

import io.kittenfs.transport.NodeUnreachableException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The state of the network links from this process to other workers. All workers in the process
 * share it, so the result of one worker's call counts for all of them. Thread-safe.
 */
public final class PeerLinks {
  /** The deadline of a call, and the time without an answer after which a member is silent. */
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The least time between two calls to a worker: a little less than a round. */
  private static final Duration CALL_PAUSE = Duration.ofMillis(950);

  private static final Duration REPORT_LIFETIME = Duration.ofSeconds(3);

  /**
   * A Raft port is reported as closed after this many failed probes. These take longer than a
   * stopped member remains listed as answering, so a member that has just stopped is not mistaken
   * for a running one with a blocked port.
   */
  private static final int FAILED_PROBES_UNTIL_PORT_CLOSED = 5;

  /**
   * The pause between probes that succeed. It is long, because each probe is a new connection of
   * seven packets.
   */
  private static final Duration PROBE_PAUSE = Duration.ofMillis(2_500);

  private final LongSupplier nanoTime;
  private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();

  public PeerLinks(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** The link to a worker. A link that nobody has watched for a while starts over. */
  Peer linkTo(int worker) {
    return peers.compute(
        worker, (index, known) -> known != null && known.isWatched() ? known : new Peer());
  }

  private long nowNanos() {
    return nanoTime.getAsLong();
  }

  /** What is known of one other member. Times are those of the steady clock, or null for never. */
  final class Peer {
    private Long answeredAt;

    /** When the first call began that failed after the last answer. */
    private Long failingSince;

    private PeerReport report;
    private Long reportedAt;

    /** How many probes of its Raft port have begun since one succeeded. */
    private int probes;

    private Long probedAt;

    private Long calledAt;
    private long watchedAt = nowNanos();

    private synchronized boolean isWatched() {
      boolean is = isWithin(watchedAt, REPORT_LIFETIME.multipliedBy(2));
      watchedAt = nowNanos();
      return is;
    }

    /**
     * Returns whether this peer should be called now. Normally only one worker of this process
     * calls it in each round. If the peer reports that some of its own calls get no answer, every
     * worker calls it, because it may have no other way to get their reports.
     */
    synchronized boolean beginCall() {
      if (isWithin(calledAt, CALL_PAUSE)) {
        return report().filter(it -> !it.reach().silent().isEmpty()).isPresent();
      }
      calledAt = nowNanos();
      return true;
    }

    /** Records the outcome of a call. A refusal also shows that the worker answers. */
    synchronized void called(long began, Throwable failure) {
      if (!(failure instanceof NodeUnreachableException)) {
        answeredAt = nowNanos();
        failingSince = null;
      } else if (failingSince == null && (answeredAt == null || began - answeredAt >= 0)) {
        failingSince = began;
      }
    }

    synchronized void reported(PeerReport latest) {
      report = latest;
      reportedAt = nowNanos();
    }

    synchronized boolean isAnswering() {
      return isWithin(answeredAt, TIMEOUT);
    }

    synchronized boolean isSilent() {
      return failingSince != null && !isWithin(failingSince, TIMEOUT);
    }

    /** Returns whether a probe is due: in each round after a failure, and otherwise seldom. */
    synchronized boolean beginProbe() {
      if (isWithin(probedAt, probes == 0 ? PROBE_PAUSE : CALL_PAUSE)) {
        return false;
      }
      probedAt = nowNanos();
      probes++;
      return true;
    }

    synchronized void resetProbes() {
      probes = 0;
    }

    synchronized boolean isRaftClosed() {
      return probes >= FAILED_PROBES_UNTIL_PORT_CLOSED;
    }

    synchronized Optional<PeerReport> report() {
      return isWithin(reportedAt, REPORT_LIFETIME) ? Optional.of(report) : Optional.empty();
    }

    private boolean isWithin(Long time, Duration limit) {
      return time != null && nowNanos() - time < limit.toNanos();
    }
  }
}
