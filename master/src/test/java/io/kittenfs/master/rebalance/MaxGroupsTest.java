package io.kittenfs.master.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.master.membership.ClusterFactsFixture;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.registry.placement.ChangeReplicas;
import io.kittenfs.master.registry.placement.CreateGroups;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The master creates one replicated group for each worker, up to a limit. */
class MaxGroupsTest {
  private static NextStep next(ClusterFactsFixture cluster, int maxGroups) {
    return NextStep.of(
        cluster.facts(),
        Optional.of(Duration.ofHours(1)),
        new RebalanceRules(true, maxGroups, MasterTimes.DEFAULT));
  }

  private static ClusterFactsFixture voters(int count) {
    ClusterFactsFixture cluster = new ClusterFactsFixture(count);
    for (int index = 0; index < count; index++) {
      cluster.vote(index, "0000000a");
    }
    return cluster;
  }

  private static List<Integer> leaders(NextStep step) {
    assertThat(step).isInstanceOf(NextStep.CreateReplicatedGroups.class);
    return ((NextStep.CreateReplicatedGroups) step).leaders();
  }

  @Test
  void aNewClusterGetsAtMostOneGroupForEachWorker() {
    ClusterFactsFixture cluster = voters(3);
    cluster.apply(new ChangeReplicas(3, Instant.EPOCH));
    assertThat(leaders(next(cluster, 1))).containsExactly(0);
    assertThat(leaders(next(cluster, 1024))).containsExactly(0, 1, 2);
  }

  @Test
  void twoGroupsUseAllOfSixWorkers() {
    ClusterFactsFixture cluster = voters(6);
    cluster.apply(new ChangeReplicas(3, Instant.EPOCH));
    NextStep.CreateReplicatedGroups found = (NextStep.CreateReplicatedGroups) next(cluster, 2);
    List<UUID> names = Stream.generate(UUID::randomUUID).limit(2).toList();
    assertThat(cluster.apply(new CreateGroups(0, found.leaders(), found.workers(), names)))
        .isTrue();
    assertThat(cluster.facts().replicatedGroups().stream().flatMap(it -> it.members().stream()))
        .containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5);
  }

  @Test
  void theLimitHoldsWhenOneCopyBecomesThree() {
    ClusterFactsFixture cluster = voters(3);
    cluster.bootstrap(0, 1, 2);
    List.of(0, 1, 2).forEach(cluster::claim);
    cluster.apply(new ChangeReplicas(3, Instant.EPOCH));
    assertThat(leaders(next(cluster, 1))).containsExactly(0);
  }

  @Test
  void byDefaultThreeWorkersShareOneGroupAndMoreHaveOneEach() {
    ClusterFactsFixture three = voters(3);
    three.apply(new ChangeReplicas(3, Instant.EPOCH));
    assertThat(leaders(next(three, RebalanceRules.DEFAULT_GROUPS))).containsExactly(0);
    ClusterFactsFixture four = voters(4);
    four.apply(new ChangeReplicas(3, Instant.EPOCH));
    assertThat(leaders(next(four, RebalanceRules.DEFAULT_GROUPS))).containsExactly(0, 1, 2, 3);
  }
}
