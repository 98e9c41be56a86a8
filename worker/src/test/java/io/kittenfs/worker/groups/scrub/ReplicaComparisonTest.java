package io.kittenfs.worker.groups.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.wire.cluster.ReplicaDigest;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A copy is wrong if it differs from a majority of the members, or is damaged. */
class ReplicaComparisonTest {
  private static final ReplicaDigest RIGHT = digest(1, Map.of(0, 10L, 1, 11L, 2, 12L));

  private static ReplicaDigest digest(long rest, Map<Integer, Long> slots) {
    return new ReplicaDigest(rest, new TreeMap<>(slots), null);
  }

  private static ReplicaDigest damaged(ReplicaDigest digest) {
    return new ReplicaDigest(digest.rest(), digest.slots(), "a bit was flipped");
  }

  private static ReplicaComparison compare(Map<Integer, ReplicaDigest> answers) {
    return ReplicaComparison.of(3, answers);
  }

  private static void assertAllIsWell(ReplicaComparison found) {
    assertThat(found.wrong()).isEmpty();
    assertThat(found.divergentSlots()).isZero();
  }

  @Test
  void copiesThatAreTheSame() {
    ReplicaComparison found = compare(Map.of(0, RIGHT, 1, RIGHT, 2, RIGHT));
    assertAllIsWell(found);
    assertThat(found.agreeing()).containsExactly(0, 1, 2);
  }

  @Test
  void whoDidNotAnswerIsNotWrong() {
    assertAllIsWell(compare(Map.of(0, RIGHT, 2, RIGHT)));
    assertAllIsWell(compare(Map.of(0, RIGHT)));
    assertAllIsWell(compare(Map.of()));
    assertThat(compare(Map.of(0, RIGHT)).agreeing()).isEmpty();
  }

  @Test
  void theMinorityIsWrong() {
    ReplicaComparison found =
        compare(Map.of(0, RIGHT, 1, digest(1, Map.of(0, 10L, 1, 99L, 3, 12L)), 2, RIGHT));
    assertThat(found.agreeing()).containsExactly(0, 2);
    assertThat(found.wrong())
        .containsExactly(Map.entry(1, "it differs from the majority in 3 of its parts"));
    assertThat(found.divergentSlots()).isEqualTo(3);
  }

  @Test
  void whatBelongsToNoSlotCountsToo() {
    ReplicaComparison found = compare(Map.of(0, digest(2, RIGHT.slots()), 1, RIGHT, 2, RIGHT));
    assertThat(found.wrong()).containsOnlyKeys(0);
    assertThat(found.divergentSlots()).isEqualTo(1);
  }

  @Test
  void ofTwoThatDifferBothAreNamedAndNobodyIsRight() {
    ReplicaComparison found = compare(Map.of(0, RIGHT, 1, digest(1, Map.of())));
    assertThat(found.agreeing()).isEmpty();
    assertThat(found.wrong()).containsOnlyKeys(0, 1);
    assertThat(found.divergentSlots()).isEqualTo(3);
  }

  @Test
  void threeThatDifferHaveNoMajority() {
    ReplicaComparison found =
        compare(Map.of(0, RIGHT, 1, digest(1, Map.of()), 2, digest(2, Map.of())));
    assertThat(found.agreeing()).isEmpty();
    assertThat(found.wrong()).containsOnlyKeys(0, 1, 2);
  }

  @Test
  void whoIsDamagedIsWrongAlsoWhenItHasTheSame() {
    ReplicaComparison found = compare(Map.of(0, RIGHT, 1, RIGHT, 2, damaged(RIGHT)));
    assertThat(found.agreeing()).containsExactly(0, 1);
    assertThat(found.wrong()).containsExactly(Map.entry(2, "it is damaged: a bit was flipped"));
    assertThat(found.divergentSlots()).isZero();
  }

  @Test
  void whoIsDamagedAndHasNoAnswerIsWrong() {
    ReplicaDigest closed = new ReplicaDigest(null, null, "its files do not fit together");
    ReplicaComparison found = compare(Map.of(0, RIGHT, 1, RIGHT, 2, closed));
    assertThat(found.agreeing()).containsExactly(0, 1);
    assertThat(found.wrong()).containsOnlyKeys(2);
  }

  @Test
  void whoIsDamagedMakesNoMajority() {
    ReplicaComparison found = compare(Map.of(0, RIGHT, 1, damaged(RIGHT)));
    assertThat(found.agreeing()).isEmpty();
    assertThat(found.wrong()).containsOnlyKeys(1);
    assertThat(compare(Map.of(0, damaged(RIGHT), 1, damaged(RIGHT), 2, RIGHT)).agreeing())
        .isEmpty();
  }
}
