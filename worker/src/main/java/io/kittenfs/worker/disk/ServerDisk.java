package io.kittenfs.worker.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One of the disks of a server, as the supervisor of its worker sees it. Thread-safe. */
public interface ServerDisk {
  /** The disk's directory, which contains the worker's directory. */
  Path path();

  /** The index of its worker, which is known even if the disk is missing. */
  Optional<Integer> workerIndex();

  /** Whether the path leads to this disk, or to one that was declared to replace it. */
  boolean isMounted() throws IOException;

  /**
   * Brings the server's files on this disk up to date. Called each second while the worker runs on
   * it.
   */
  void updateServerFiles(Optional<Integer> worker) throws IOException;

  /** The other disks that are mounted and answer; those without a fault come first. */
  List<Path> otherMountedDisks();

  /**
   * The other disk that holds the overlay (the writable stand-in for a read-only directory) of this
   * disk's worker, even if that other disk is missing. Empty if there is no overlay, or once that
   * disk is replaced.
   */
  Optional<Path> diskWithOverlay();

  /**
   * Records the {@link #diskWithOverlay}. Every disk that can be written saves the record with its
   * next {@link #updateServerFiles}.
   */
  void setDiskWithOverlay(Optional<Path> host);
}
