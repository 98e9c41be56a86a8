package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.wire.cluster.GroupOrder;
import io.kittenfs.wire.cluster.HeartbeatReply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A master compares its workers' clocks. It reports one that is off, and does not let it lead. */
class ClocksOfWorkersIT {
  private static final int GROUP = FakeGroups.FIRST;

  @TempDir Path data;
  private final FakeClock clock = new FakeClock();

  @RegisterExtension
  final MasterFixture master =
      new MasterFixture(() -> data.resolve("one"), clock, Duration.ZERO).keeping(3);

  @RegisterExtension final FakeCluster cluster = new FakeCluster(master);

  private final FakeGroups groups = new FakeGroups(cluster, clock);

  @BeforeEach
  void start() {
    groups.awaitSlots(3);
  }

  /** The workers report these clocks, twice, so that each reply includes the last clock of all. */
  private void report(Long... offsets) {
    for (int worker = 0; worker < offsets.length; worker++) {
      cluster.workers.get(worker).clockOffset = offsets[worker];
    }
    cluster.heartbeat(0);
    cluster.heartbeat(0);
  }

  private JsonNode skew(int worker) {
    return master.get("/workers/" + worker).body().path("clock_skew_ms");
  }

  private List<Integer> successors(int worker) {
    return cluster.workers.get(worker).register(master.server()).groups().stream()
        .map(GroupOrder::lead)
        .toList();
  }

  @Test
  void theSkewIsShownUntilAWorkerIsDown() {
    assertThat(skew(0).isNull()).isTrue();
    report(10_000L, 7_000L, 6_990L);
    assertThat(skew(0).asLong()).isEqualTo(3_000);
    assertThat(skew(1).asLong()).isZero();
    assertThat(skew(2).asLong()).isEqualTo(-10);
    assertThat(master.get("/workers").body().path(0).path("clock_skew_ms").asLong())
        .isEqualTo(3_000);

    cluster.lose(cluster.workers.get(0));
    clock.move(Duration.ofSeconds(9));
    cluster.heartbeat(0);
    assertThat(skew(0).asLong()).isEqualTo(3_000);
    clock.move(Duration.ofSeconds(1));
    assertThat(skew(0).isNull()).isTrue();
  }

  @Test
  void aReplyTellsTheMedianWhenThatOfAMajorityIsKnown() {
    cluster.workers.get(0).clockOffset = 10_000L;
    HeartbeatReply first = cluster.workers.get(0).register(master.server());
    assertThat(first.clock().medianOffsetMs()).isNull();
    report(10_000L, 7_000L, 6_990L);
    HeartbeatReply later = cluster.workers.get(0).register(master.server());
    assertThat(later.clock().medianOffsetMs()).isEqualTo(7_000);
    assertThat(later.clock().steadyMs()).isGreaterThanOrEqualTo(first.clock().steadyMs());
  }

  @Test
  void offsetsToTheSteadyClockOfAnotherMasterDoNotCount() {
    report(0L, 0L, 0L);

    for (FakeWorker worker : cluster.workers) {
      worker.heard = null;
      worker.clockOffset = Duration.ofDays(216).toMillis();
      assertThat(worker.register(master.server()).clock().medianOffsetMs()).isIn(0L, null);
    }
  }

  @Test
  void theLeaderWhoseClockIsApartIsToHandOver() {
    report(0L, 0L, 0L);
    assertThat(successors(0)).isEmpty();
    report(-3_000L, 0L, 0L);
    assertThat(successors(0)).containsExactly(1);

    groups.elect(GROUP, 1, 2);
    cluster.heartbeat(0);
    assertThat(successors(1)).isEmpty();
    report(0L, 0L, 0L);
    assertThat(successors(1)).containsExactly(0);
  }

  @Test
  void oneWhoseClockIsApartIsNotMadeALeader() {
    report(0L, 0L, -1_600L);
    Answer refused = prefer(2);
    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.detail())
        .contains(
            "The clock of the machine with disk 2 is 1.6 s behind the median",
            "disk set " + GROUP,
            "NTP");
    assertThat(groups.groups().get(0).preferred()).isZero();

    report(0L, 0L, -1_500L);
    assertThat(prefer(2).status()).isEqualTo(200);
  }

  /** A leader's clock may be further off before it must hand over. */
  @Test
  void oneThatLeadsAlreadyMayGoOn() {
    report(2_000L, 0L, 0L);
    assertThat(prefer(0).status()).isEqualTo(200);
    report(2_001L, 0L, 0L);
    assertThat(prefer(0).status()).isEqualTo(409);
  }

  private Answer prefer(int worker) {
    return master.post("/groups/" + GROUP + "/lead?worker=" + worker);
  }

  @Test
  void aClockNearTheLimitIsReportedOnce() {
    List<Boolean> isApart = new ArrayList<>();
    for (long millis : new long[] {2_100, 1_600, 2_100, 1_500, 1_900}) {
      report(millis, 0L, 0L);
      isApart.add(master.get("/problems").body().findValuesAsText("type").contains("clock-apart"));
    }
    assertThat(isApart).containsExactly(true, true, true, false, false);
    assertThat(master.get("/events").body().findValuesAsText("type"))
        .containsOnlyOnce("clock-apart", "clock-agrees");
  }
}
