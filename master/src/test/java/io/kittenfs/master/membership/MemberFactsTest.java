package io.kittenfs.master.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.cluster.MemberState;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** All facts of the workers are of one time, although time passes while they are collected. */
class MemberFactsTest {
  private final ClusterFactsFixture cluster = new ClusterFactsFixture(2);
  private Instant now = Instant.EPOCH;

  /** Each look at the clock takes six seconds. */
  private final Liveness liveness = new Liveness(() -> now = now.plusSeconds(6), Map.of());

  @Test
  void theyAreOfOneTime() {
    liveness.recordHeartbeat(0, cluster.heartbeat(0), Set.of(), Map.of());
    Instant first = now;
    liveness.recordHeartbeat(1, cluster.heartbeat(1), Set.of(), Map.of());
    Instant second = now;

    assertThat(liveness.of(cluster.snapshot().workers()))
        .satisfiesExactly(
            worker -> {
              assertThat(worker.state()).isEqualTo(MemberState.DOWN);
              assertThat(worker.silentSince()).contains(first);
              assertThat(worker.status(0, Clocks.of(Map.of(), 0)).since()).isEqualTo(first);
            },
            worker -> {
              assertThat(worker.state()).isEqualTo(MemberState.SUSPECT);
              assertThat(worker.silentSince()).isEmpty();
              assertThat(worker.status(0, Clocks.of(Map.of(), 0)).since()).isEqualTo(second);
            });
  }
}
