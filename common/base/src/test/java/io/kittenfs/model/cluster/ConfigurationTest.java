package io.kittenfs.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Of two configurations of a group, the one from the later entry is right. */
class ConfigurationTest {
  private static final Group FOUNDED =
      Group.replicated(
          Member.MAX_INDEX + 1, UUID.randomUUID(), List.of(vote(0), vote(1), vote(2)), 0);

  private static PeerId vote(int worker) {
    return new PeerId(worker, "0000000a");
  }

  private static Configuration of(long index, int worker) {
    return new Configuration(index, List.of(vote(worker), vote(1), vote(2)));
  }

  @Test
  void theHighestIndexIsRight() {
    Group changed = FOUNDED.withAgreedConfiguration(of(7, 3));
    assertThat(changed.members()).containsExactly(1, 2, 3);
    assertThat(changed.withAgreedConfiguration(of(6, 0))).isSameAs(changed);
    assertThat(changed.withAgreedConfiguration(of(8, 0)).members()).containsExactly(0, 1, 2);
  }

  @Test
  void aLaterEntryWithTheSameMembersMakesThoseBeforeItOld() {
    Group confirmed = FOUNDED.withAgreedConfiguration(of(9, 0));
    assertThat(confirmed.peers()).isEqualTo(FOUNDED.peers());
    assertThat(confirmed.withAgreedConfiguration(of(8, 3))).isSameAs(confirmed);
  }

  @Test
  void aWorkerVotesOnce() {
    Configuration twice =
        new Configuration(9, List.of(vote(0), vote(1), new PeerId(1, "0000000b")));
    assertThat(FOUNDED.withAgreedConfiguration(twice)).isSameAs(FOUNDED);
  }

  @Test
  void aVoteMayCountByALaterEntry() {
    Group changed = FOUNDED.withAgreedConfiguration(of(7, 3));
    assertThat(of(8, 0).mayGiveVoteTo(changed, 5, vote(0))).isTrue();
    assertThat(of(7, 0).mayGiveVoteTo(changed, 5, vote(0))).isFalse();
    assertThat(of(8, 3).mayGiveVoteTo(changed, 5, vote(0))).isFalse();
  }

  @Test
  void aLaterEntryOfAnEarlierTermIsVoid() {
    Group changed = FOUNDED.withAgreedConfiguration(of(7, 3));
    List<PeerId> peers = of(8, 0).peers();
    assertThat(new Configuration(8, 4, peers).mayGiveVoteTo(changed, 5, vote(0))).isFalse();
    assertThat(new Configuration(8, 5, peers).mayGiveVoteTo(changed, 5, vote(0))).isTrue();
    assertThat(new Configuration(8, 4, peers).mayGiveVoteTo(changed, 0, vote(0))).isTrue();
  }
}
