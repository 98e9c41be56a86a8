package io.kittenfs.app.minio.drives;

import com.google.common.collect.Multimaps;
import io.kittenfs.app.minio.drives.XlMeta.Shard;
import io.kittenfs.app.minio.drives.XlMeta.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * MinIO's rules for the drives of one erasure set that disagree.
 *
 * <p>MinIO acknowledges a write or a deletion when more than half of the drives have it, and shows
 * what at least half of them have. A drive that was away therefore keeps remnants of what was
 * deleted meanwhile.
 *
 * @param drives the size of the set
 * @param unknown how many of them cannot say whether they have a key
 */
record Quorum(int drives, int unknown) {
  /** The quorum of a set in which all drives but these are unknown. */
  static Quorum of(List<String> erasureSet, List<Drive> known) {
    long count = known.stream().filter(it -> it.set().equals(erasureSet)).count();
    return new Quorum(erasureSet.size(), erasureSet.size() - (int) count);
  }

  /**
   * The quorum for one key or bucket. A drive that is still being healed counts as unknown if it
   * lacks that data.
   */
  static Quorum forData(List<String> erasureSet, List<Drive> readable, List<Drive> having) {
    return of(
        erasureSet,
        readable.stream().filter(it -> !it.isHealing() || having.contains(it)).toList());
  }

  /**
   * Whether data that only {@code copies} drives have is a remnant: it was deleted, or its write
   * was never acknowledged.
   */
  boolean isRemnant(int copies) {
    return copies < halfOfDrives() && copies + unknown <= drives / 2;
  }

  /** Whether so many drives are unknown that a key may exist although no readable drive has it. */
  boolean mayHideKeys() {
    return !isRemnant(0);
  }

  private int halfOfDrives() {
    return (drives + 1) / 2;
  }

  /** For each id among the shards of one key, the version that most drives have. */
  List<MinioVersion> versions(List<Shard> shards) {
    List<MinioVersion> all = new ArrayList<>();
    for (Collection<Shard> ofId : groupShardsBy(shards, Version::id)) {
      List<Shard> sameBytes =
          largest(
              groupShardsBy(
                  ofId, it -> List.of(it.layout(), it.etag().isEmpty() ? it.nanos() : it.etag())));
      // MinIO changes tags and locks without changing the version's time, so take those that most
      // drives have.
      Version facts =
          largest(groupShardsBy(sameBytes, it -> List.of(it.nanos(), it.headers())))
              .get(0)
              .version();
      int needed = facts.size() == 0 ? halfOfDrives() : facts.layout().orElseThrow().dataShards();
      all.add(
          new MinioVersion(
              facts,
              sameBytes,
              sameBytes.size() >= needed
                  ? MinioVersion.State.SERVED
                  : isRemnant(ofId.size())
                      ? MinioVersion.State.REMNANT
                      : MinioVersion.State.IN_DOUBT,
              false));
    }
    return all;
  }

  private static Collection<Collection<Shard>> groupShardsBy(
      Collection<Shard> shards, Function<Version, ?> feature) {
    return Multimaps.index(shards, shard -> feature.apply(shard.version())).asMap().values();
  }

  /** The largest group; among groups of equal size, the newest. */
  private static List<Shard> largest(Collection<Collection<Shard>> groups) {
    return List.copyOf(
        Collections.max(
            groups,
            Comparator.<Collection<Shard>>comparingInt(Collection::size)
                .thenComparingLong(group -> group.iterator().next().version().nanos())));
  }
}
