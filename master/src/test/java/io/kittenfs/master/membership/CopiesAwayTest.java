package io.kittenfs.master.membership;

import static io.kittenfs.master.membership.ClusterFactsFixture.FIRST_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.wire.cluster.GroupReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The master knows since when a copy does not take part although its worker is up. */
class CopiesAwayTest {
  private static final int WORKER = 0;

  private final ClusterFactsFixture cluster = ClusterFactsFixture.withThreeCopies();
  private Instant now = Instant.EPOCH;
  private final Liveness liveness = new Liveness(() -> now, Map.of());

  private void heard(GroupReport copy) {
    cluster.report(WORKER, copy);
    liveness.recordHeartbeat(
        WORKER,
        cluster.heartbeat(WORKER),
        cluster.snapshot().groupsOf(cluster.heartbeat(WORKER).voter()),
        Map.of());
    now = now.plusSeconds(1);
  }

  /** Since when copies do not take part, by the id of the group. */
  private Map<Integer, Instant> away() {
    Member worker = cluster.snapshot().worker(WORKER).orElseThrow();
    Map<Integer, Instant> away = new HashMap<>();
    for (int group = FIRST_GROUP; group < FIRST_GROUP + 3; group++) {
      int id = group;
      liveness.of(worker).awaySince(id).ifPresent(since -> away.put(id, since));
    }
    return away;
  }

  private void takePart(int seconds) {
    for (int second = 0; second < seconds; second++) {
      heard(copy(null));
    }
  }

  private static GroupReport copy(String problem) {
    return new GroupReport(
        FIRST_GROUP, 1, null, 20, 0, problem, null, false, 0, problem != null, false, null);
  }

  @Test
  void itIsCountedFromTheFirstWordOn() {
    heard(copy(null));
    assertThat(away()).isEmpty();
    heard(copy("damaged"));
    heard(copy("damaged in another way"));
    assertThat(away()).isEqualTo(Map.of(FIRST_GROUP, Instant.EPOCH.plusSeconds(1)));
    heard(copy(null));
    assertThat(away()).isEmpty();
  }

  @Test
  void aCopyThatOpensAndStopsAgainAndAgainIsAwayFromTheFirstTimeOn() {
    heard(copy("stopped"));
    for (int times = 0; times < 3; times++) {
      takePart(59);
      heard(copy("stopped"));
      assertThat(away()).isEqualTo(Map.of(FIRST_GROUP, Instant.EPOCH));
    }
    takePart(61);
    Instant stopped = now;
    heard(copy("stopped"));
    assertThat(away()).isEqualTo(Map.of(FIRST_GROUP, stopped));
  }

  @Test
  void theTimeInWhichACopyIsReplacedByThatOfTheLeaderDoesNotCount() {
    heard(copy("damaged"));
    GroupReport renewing =
        new GroupReport(FIRST_GROUP, 1, null, 20, 0, "damaged", null, false, 0, false, true, null);
    for (int second = 0; second < 300; second++) {
      heard(renewing);
      assertThat(away()).isEmpty();
    }
    // It was replaced and opens soon, or the replacement failed and is tried again.
    heard(copy("closed"));
    heard(copy("closed"));
    assertThat(away()).isEqualTo(Map.of(FIRST_GROUP, Instant.EPOCH.plusSeconds(300)));
  }

  @Test
  void aCopyThatIsNotToldOfIsAwayAsWell() {
    cluster.giveUp(WORKER, FIRST_GROUP + 1);
    heard(copy(null));
    assertThat(away()).containsOnlyKeys(FIRST_GROUP + 1);
  }

  @Test
  void aWorkerThatIsBackHasTimeToOpenItsCopies() {
    heard(copy("closed"));
    now = now.plus(Duration.ofHours(1));
    Instant back = now;
    heard(copy("closed"));
    assertThat(away()).isEqualTo(Map.of(FIRST_GROUP, back));
  }

  @Test
  void aProcessThatDoesNotKnowItsCopiesYetHasNoneThatAreAway() {
    assertThat(cluster.snapshot().groupsOf(null)).isEmpty();
    assertThat(cluster.snapshot().groupsOf(new PeerId(WORKER, "0000000a")))
        .isEqualTo(Set.of(FIRST_GROUP, FIRST_GROUP + 1, FIRST_GROUP + 2));
  }

  @Test
  void aWorkerThatLostItsVoteHasNoCopiesThatCouldBeAway() {
    assertThat(cluster.snapshot().groupsOf(new PeerId(WORKER, "0000000b"))).isEmpty();
  }
}
