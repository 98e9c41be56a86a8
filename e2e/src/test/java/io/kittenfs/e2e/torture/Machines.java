package io.kittenfs.e2e.torture;

import com.google.common.io.Closer;
import io.kittenfs.e2e.Node;
import io.kittenfs.e2e.NodeSetup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The machines of one cluster: a host, a disk and a clock for each server, as far as the system
 * allows.
 */
final class Machines implements AutoCloseable {
  private final Path directory;
  private final Optional<Network> network;
  private final boolean haveDisks;
  private final boolean haveSlowDisks;
  private final Optional<Clocks> clocks;
  private final Map<String, Disk> disks = new HashMap<>();

  /**
   * Creates machines without nodes.
   *
   * @param directory for their files
   * @param clocksDiffer whether clocks can be set
   */
  Machines(Path directory, Means means, boolean clocksDiffer) throws IOException {
    this.directory = directory;
    this.network = means.network() ? Optional.of(Network.create()) : Optional.empty();
    this.haveDisks = means.disks();
    this.haveSlowDisks = means.slowDisks();
    this.clocks = means.clocks().filter(there -> clocksDiffer).map(it -> new Clocks(it, directory));
  }

  /** Runs a node on its own machine. */
  NodeSetup place(NodeSetup node) {
    try {
      if (haveDisks) {
        Disk disk = Disk.create(directory, node.name());
        disks.put(node.name(), disk);
        node.data(disk.data());
      }
      if (clocks.isPresent()) {
        clocks.get().place(node);
      }
      return network.isPresent() ? network.get().place(node) : node;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The network between the machines; empty if it cannot fail. */
  Optional<Network> network() {
    return network;
  }

  /** The clocks of the machines; empty if they are all the same. */
  Optional<Clocks> clocks() {
    return clocks;
  }

  /** Whether each node has its own {@link Disk}. */
  boolean haveDisks() {
    return haveDisks;
  }

  /** Whether {@link SlowSyncs} work. */
  boolean haveSlowDisks() {
    return haveSlowDisks;
  }

  /** The separate disk of a node, if it has one. */
  Optional<Disk> disk(Node node) {
    return Optional.ofNullable(disks.get(node.name()));
  }

  @Override
  public void close() throws IOException {
    try (Closer all = Closer.create()) {
      network.ifPresent(it -> all.register(it::close));
      disks.values().forEach(disk -> all.register(disk::close));
    }
  }
}
