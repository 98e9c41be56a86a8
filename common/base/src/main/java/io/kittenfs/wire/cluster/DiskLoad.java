package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The used and free space of a worker's disk, from which the master computes the worker's share of
 * the slots. Immutable.
 *
 * @param directory the worker's data directory
 * @param disk equal for directories of one machine that share their free space
 * @param slotBytes the size of its copies of slots, without data that is erased when new values
 *     need the space
 * @param room how many more bytes it can take; negative while it has too many
 * @param largeSlots the sizes of those slots that are far larger than its others
 * @param beneath the file system, if {@code --capacity} gives the worker only a part of it;
 *     otherwise null, and not written
 */
public record DiskLoad(
    String directory,
    String disk,
    long slotBytes,
    long room,
    SortedMap<Integer, Long> largeSlots,
    @JsonInclude(JsonInclude.Include.NON_NULL) FileSystem beneath) {
  /**
   * A file system.
   *
   * @param name equal for the directories of one machine that lie on it
   * @param free in bytes
   */
  public record FileSystem(String name, long free) {}

  /** Copies the map. */
  public DiskLoad {
    largeSlots = Collections.unmodifiableSortedMap(new TreeMap<>(largeSlots));
  }
}
