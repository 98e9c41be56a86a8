package io.kittenfs.e2e.minio;

import com.google.common.collect.Sets;
import io.kittenfs.fixture.Choices;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The drives of one history, numbered from 1. MinIO can read all objects of the standard storage
 * class without the stale and the failed drives.
 *
 * @param stale those that leave for a while, and so miss writes
 * @param failed those that fail after the last write
 */
record DrivePlan(int count, List<Integer> stale, List<Integer> failed) {
  private static final List<Integer> COUNTS = List.of(6, 4, 1, 4, 2);

  /** Any five consecutive seeds have every number of drives. */
  static DrivePlan of(long seed, Choices choices) {
    int count = COUNTS.get(Math.floorMod(seed, COUNTS.size()));
    int parity = count / 2;
    List<Integer> drives = new ArrayList<>(IntStream.rangeClosed(1, count).boxed().toList());
    Collections.shuffle(drives, choices);
    // MinIO writes only while more than half of its drives are online.
    int stale = count < 4 || choices.nextInt(5) == 0 ? 0 : choices.nextInt(1, parity);
    int spare = choices.nextInt(parity - stale + 1);
    int firstFailed = choices.nextInt(6) == 0 ? 0 : stale;
    return new DrivePlan(
        count,
        List.copyOf(drives.subList(0, stale)),
        List.copyOf(drives.subList(firstFailed, stale + spare)));
  }

  Set<Integer> unreliable() {
    return Sets.union(Set.copyOf(stale), Set.copyOf(failed));
  }

  /** Whether objects with a single parity shard stay readable. */
  boolean allowsOneParityShard() {
    return unreliable().size() <= 1;
  }

  /** Failed drives may cost such objects, but the oracle must not lose them with a stale drive. */
  boolean allowsReducedRedundancy() {
    return allowsOneParityShard() || stale.isEmpty();
  }
}
