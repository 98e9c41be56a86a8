package io.kittenfs.worker;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One of the disks of a server, as the supervisor of its worker sees it. Thread-safe. */
public interface ServerDisk {
  /** Its directory, which has that of the worker in it. */
  Path path();

  /** The index of its worker, which is known even if the disk is missing. */
  Optional<Integer> worker();

  /** Whether the path leads to this disk, or to one that was declared to replace it. */
  boolean isMounted() throws IOException;

  /** Brings the server's files on it up to date. Called each second while its worker runs on it. */
  void update(Optional<Integer> worker) throws IOException;

  /** The other disks that are mounted and answer; those without a fault come first. */
  List<Path> others();

  /**
   * The disk with its worker's overlay, even if that disk is missing; empty once it is replaced.
   */
  Optional<Path> overlayHost();

  /** Records that disk. Every disk that can be written saves it with its next {@link #update}. */
  void setOverlayHost(Optional<Path> host);
}
