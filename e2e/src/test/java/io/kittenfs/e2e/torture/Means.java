package io.kittenfs.e2e.torture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The kinds of faults that are possible on this system.
 *
 * @param network whether a {@link Network} can be created
 * @param disks whether a {@link Disk} can be created
 * @param slowDisks whether {@link SlowSyncs} work
 * @param clocks path of the library that {@link Clocks} need
 */
record Means(boolean network, boolean disks, boolean slowDisks, Optional<Path> clocks) {
  private static final String WHAT_FAULTS_NEED =
      "iptables -w -A INPUT -p tcp -s 10.99.0.2 -j REJECT --reject-with tcp-reset"
          + " && tc qdisc add dev lo root tbf rate 4mbit burst 16kb latency 300ms && ss -V";

  /**
   * Finds out what is possible.
   *
   * @param ownNamespaces whether this process has separate network and mount namespaces
   * @param scratch an existing directory
   */
  static Means find(boolean ownNamespaces, Path scratch) throws IOException {
    return new Means(
        ownNamespaces && hasNetwork(),
        ownNamespaces && hasDisks(scratch),
        SlowSyncs.arePossible(),
        Clocks.library());
  }

  private static boolean hasNetwork() {
    return Commands.works("ip", "link", "set", "lo", "up")
        && Commands.works("unshare", "--net", "sh", "-c", WHAT_FAULTS_NEED);
  }

  static boolean hasDisks(Path scratch) throws IOException {
    try {
      Disk.create(scratch, "probe").close();
      return true;
    } catch (IOException e) {
      Files.deleteIfExists(scratch.resolve("probe.disk"));
      Files.deleteIfExists(scratch.resolve("probe-disk"));
      return false;
    }
  }

  /** The faults that are impossible here, with their requirements; empty if there are none. */
  List<String> missing() {
    List<String> missing = new ArrayList<>();
    if (!network) {
      missing.add(
          "network faults (needs Linux, unshare, ip, tc, iptables; root or user namespaces)");
    }
    if (!disks) {
      missing.add("power loss and full disks (needs Linux and root)");
    }
    if (!slowDisks) {
      missing.add("slow disks (needs strace, and permission to trace processes)");
    }
    if (clocks.isEmpty()) {
      missing.add("wrong clocks (needs libfaketime)");
    }
    return missing;
  }
}
