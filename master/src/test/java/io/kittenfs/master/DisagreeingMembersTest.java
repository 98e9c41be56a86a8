package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.cluster.Configuration;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A member that missed an entry about the members would block all further changes of its group. */
class DisagreeingMembersTest {
  private static final int GROUP = FakeGroups.FIRST;

  @TempDir Path data;
  private final FakeClock clock = new FakeClock();

  @RegisterExtension
  final MasterFixture master = new MasterFixture(() -> data, clock, Duration.ZERO).keeping(3);

  @RegisterExtension final FakeCluster cluster = new FakeCluster(master);

  private final FakeGroups groups = new FakeGroups(cluster, clock);

  @Test
  void theLeaderIsOrderedToHoldAnElection() {
    groups.awaitSlots(3);
    for (Group group : groups.groups()) {
      group.members().forEach(worker -> agree(worker, group.id(), 9, group.peers()));
    }
    agree(2, GROUP, 5, groups.groups().get(0).peers());

    for (int seconds = 0; seconds < 30; seconds += 2) {
      cluster.heartbeat(0);
      clock.move(Duration.ofSeconds(2));
    }

    assertThat(groups.copy(0, GROUP).orderedTerm).isEqualTo(2);
    assertThat(groups.copy(2, GROUP).orderedTerm).isZero();
    assertThat(groups.copy(1, GROUP + 1).orderedTerm).isZero();
  }

  private void agree(int worker, int group, long index, List<PeerId> peers) {
    groups.copy(worker, group).agreed = new Configuration(index, peers);
  }
}
