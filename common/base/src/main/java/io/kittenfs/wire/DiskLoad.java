package io.kittenfs.wire;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a master needs to know of a worker's disk to give it its share. Immutable.
 *
 * @param directory the worker's data directory
 * @param disk equal for directories of one machine that share their free space
 * @param slotBytes the size of its copies of slots, without what gives way to new values
 * @param room how many more bytes it can take; negative while it has too many
 * @param largeSlots the sizes of those slots that are far larger than its others
 */
public record DiskLoad(
    String directory, String disk, long slotBytes, long room, SortedMap<Integer, Long> largeSlots) {
  /** Copies the map. */
  public DiskLoad {
    largeSlots = Collections.unmodifiableSortedMap(new TreeMap<>(largeSlots));
  }
}
