package io.kittenfs.e2e.torture;

import io.kittenfs.e2e.Node;
import java.util.List;

/** The ways in which the disk of a running server goes bad. None may end its process. */
final class DiskFaults {
  private DiskFaults() {}

  /**
   * One fault of each kind.
   *
   * @param unreadable runs before a fault that makes requests fail with 500
   */
  static List<Fault> of(Node node, Disk disk, Runnable unreadable) {
    List<Node> nodes = List.of(node);
    return List.of(
        new Fault("full disk", nodes, disk::fill, disk::free),
        new Fault("no inodes", nodes, disk::fillInodes, disk::free),
        new Fault(
            "frozen disk",
            nodes,
            () -> disk.run("fsfreeze", "--freeze"),
            () -> disk.run("fsfreeze", "--unfreeze")),
        new Fault(
            "read-only disk",
            nodes,
            () -> {
              unreadable.run();
              disk.hideReadOnly();
            },
            () -> disk.run("umount", "--lazy")),
        new Fault(
            "unmounted disk",
            nodes,
            () -> {
              unreadable.run();
              disk.run("umount", "--lazy");
            },
            disk::mountAgain),
        new Fault(
            "read errors",
            nodes,
            () -> {
              unreadable.run();
              node.suspend();
              disk.run("sync", "--file-system");
              disk.disconnect();
              node.resume();
            },
            () -> {
              if (!node.isAlive()) {
                throw new AssertionError(node.name() + " has ended by itself");
              }
              node.kill();
              disk.reconnect();
              node.start();
            }));
  }
}
