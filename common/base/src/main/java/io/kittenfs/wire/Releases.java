package io.kittenfs.wire;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.cluster.Member;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The releases that can run in one cluster. Stored data opens from every release. */
public final class Releases {
  /** The format of data directories and commands that this release writes. */
  public static final int FORMAT = 8;

  /** The format of the previous release, which is the oldest that may run beside this one. */
  public static final int PREVIOUS_FORMAT = 7;

  private static final String OLDEST_PEER_VERSION = "1.3.0";
  private static final Pattern TOO_OLD_VERSION_PATTERN = Pattern.compile("(0|1\\.[012])\\..*");

  private Releases() {}

  /** The format that this node names in its heartbeats, replies and data directory. */
  public static int reportedFormat() {
    return FORMAT;
  }

  /** Whether a format is that of this release or a later one; null stands for an unknown one. */
  public static boolean isUpgraded(Integer format) {
    return format != null && format >= FORMAT;
  }

  /** Whether nodes of a format may run beside this one; null stands for an unknown one. */
  public static boolean isSupported(Integer format) {
    return format != null && format >= PREVIOUS_FORMAT;
  }

  /** The format that workers of these formats all read; null while any is too old or unknown. */
  public static Integer commonFormat(IntStream workerFormats) {
    int lowest = workerFormats.reduce(FORMAT, Math::min);
    return isSupported(lowest) ? lowest : null;
  }

  /** Throws unless this release reads a data directory of this format. */
  public static void requireReadable(int format) throws IOException {
    if (format < 1 || format > FORMAT) {
      throw new IOException(
          "The data directory has format %d, but this version of KittenFS reads only formats 1 to %d. Use the version that wrote it."
              .formatted(format, FORMAT));
    }
  }

  /** Throws CONFLICT if the cluster already writes what the worker at this URL cannot read. */
  public static void requireReadsCluster(String url, Integer workerFormat, int clusterFormat) {
    if (workerFormat != null && workerFormat < clusterFormat) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "The disk at %s reads only format %d, but this store writes a newer one. Upgrade it. Nothing was changed."
              .formatted(url, workerFormat));
    }
  }

  /**
   * Whether a node of this version is too old to run beside this one.
   *
   * @param version as the node reports it; null from the first builds, which report none
   */
  public static boolean isTooOld(String version) {
    return version == null || TOO_OLD_VERSION_PATTERN.matcher(version).matches();
  }

  /**
   * The refusal of a node that is too old, with both ways to upgrade.
   *
   * @param node the subject of the message, such as "The node at URL"
   */
  public static KittenException tooOldError(String node) {
    return new KittenException(
        ErrorCode.CONFLICT,
        ("%s runs a release before %2$s, so it cannot share a cluster with releases after %2$s."
                + " Stop all machines and upgrade them together, or first upgrade one at a time to"
                + " %2$s. Nothing was changed.")
            .formatted(node, OLDEST_PEER_VERSION));
  }

  /** The refusal of something that needs the format of this release. */
  public static Refusal notUpgraded() {
    return new Refusal(
        ErrorCode.CONFLICT,
        "This needs the same release on all machines, and not all have reported it. Upgrade those that kittenfs status names, and start those that are down. Nothing was changed.");
  }

  /**
   * The refusal of something that needs the data format of this release. Unlike {@link
   * #notUpgraded()}, it names the workers that have not reported that format, which only a master
   * knows.
   */
  public static Refusal notUpgraded(List<Member> workers) {
    return new Refusal(
        ErrorCode.CONFLICT,
        ("This needs the newest release on all machines, and the store has not seen it"
                + " on %s. Upgrade and start each, or remove one that is gone for good with"
                + " `kittenfs cluster rm INDEX`. Nothing was changed.")
            .formatted(
                workers.stream()
                    .map(worker -> "disk " + worker.index() + " at " + worker.url())
                    .collect(Collectors.joining(", "))));
  }
}
