package io.kittenfs.raft.ratis;

import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.tls.NodeTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The settings of a node for its replicated groups. Immutable.
 *
 * @param directory the directory of the logs, with a subdirectory for each group, named by its uuid
 * @param host the host on which this node listens for other members
 * @param port the port on which it listens; 0 for any free port
 * @param self the id of this node in all its groups
 * @param electionMin the shortest time without a sign of a leader after which a member stands for
 *     election
 * @param electionMax the longest such time
 * @param compaction when a log is shortened
 * @param tls the TLS configuration between members, if this node has a certificate; otherwise they
 *     use plain connections
 * @param isDiskFull whether the disk refuses writes; little is kept for absent members then
 */
public record RatisSettings(
    Path directory,
    String host,
    int port,
    PeerId self,
    Duration electionMin,
    Duration electionMax,
    Compaction compaction,
    NodeTls tls,
    BooleanSupplier isDiskFull) {

  /**
   * When a log is shortened, and how much of it is kept.
   *
   * @param segmentBytes the maximum size of a file of the log; only whole files are removed
   * @param everyBytes the size of new entries after which the log is shortened
   * @param every the time after which it is shortened anyway, also without new entries
   * @param keptBytes the maximum size that is kept for members that lack entries, however long they
   *     are away; a member that lacks more receives a complete copy
   */
  public record Compaction(long segmentBytes, long everyBytes, Duration every, long keptBytes) {
    private static final long MEBIBYTE = 1 << 20;

    /** The default: up to eight gibibytes are kept for members that are away. */
    public static final Compaction DEFAULT = keeping(8192 * MEBIBYTE);

    /** Settings that keep this many bytes, with files that are small in comparison. */
    public static Compaction keeping(long keptBytes) {
      return new Compaction(
          Math.min(16 * MEBIBYTE, keptBytes / 8),
          Math.min(256 * MEBIBYTE, keptBytes / 4),
          Duration.ofSeconds(1),
          keptBytes);
    }
  }
}
