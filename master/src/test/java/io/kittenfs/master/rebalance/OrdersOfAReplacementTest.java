package io.kittenfs.master.rebalance;

import static io.kittenfs.master.membership.ClusterFactsFixture.FIRST_GROUP;
import static io.kittenfs.master.membership.ClusterFactsFixture.copy;
import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Samples;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.ClusterFactsFixture;
import io.kittenfs.master.registry.placement.ChangeMembers;
import io.kittenfs.model.cluster.Configuration;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.wire.cluster.GroupOrder;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Worker 3 replaces worker 0 in the group that worker 1 leads. */
class OrdersOfAReplacementTest {
  private static final int GROUP = FIRST_GROUP + 1;
  private static final Group.Change COMING = Group.Change.adding(vote(3));
  private static final Group.Change GOING = Group.Change.removing(vote(0));

  private final ClusterFactsFixture cluster = ClusterFactsFixture.withThreeCopies();
  private boolean remainingMembersAreCaughtUp;

  @BeforeEach
  void begin() {
    cluster.join();
    cluster.vote(3, "0000000a");
    change(null, COMING);
  }

  private void change(Group.Change before, Group.Change after) {
    assertThat(cluster.apply(new ChangeMembers(GROUP, before, after))).isTrue();
  }

  private static PeerId vote(int worker) {
    return new PeerId(worker, "0000000a");
  }

  private Group group() {
    return cluster.snapshot().view().group(GROUP).orElseThrow();
  }

  private List<GroupOrder> orders(int worker) {
    ClusterFacts facts = cluster.facts();
    return new GroupOrders(
            cluster.snapshot(),
            worker,
            cluster.heartbeat(worker),
            facts::reportOf,
            facts.clocks(),
            group -> remainingMembersAreCaughtUp,
            facts::renewedOutdatedClaims,
            member -> false)
        .all();
  }

  /** Reports that the group has agreed on these members, as its leader. */
  private void agree(long index, int... voters) {
    List<PeerId> peers = IntStream.of(voters).mapToObj(OrdersOfAReplacementTest::vote).toList();
    cluster.report(
        1, Samples.withAgreed(copy(GROUP, true, 20, 0), new Configuration(index, 20, peers)));
  }

  @Test
  void theNewMemberAndTheLeaderAreTold() {
    GroupOrder order = GroupOrder.ofMembers(group());
    assertThat(orders(3)).containsExactly(order);
    cluster.report(3, copy(GROUP, false, 0, 0));
    assertThat(orders(3)).containsExactly(order);
    assertThat(orders(1)).containsExactly(order);
    assertThat(orders(0)).isEmpty();
    assertThat(orders(2)).isEmpty();
  }

  @Test
  void theLeaderIsToldWhenTheNewMemberHasOpenedItsCopy() {
    assertThat(orders(1)).isEmpty();
    cluster.report(3, Samples.groupReport(GROUP, 0, null, 0, 0, "closed"));
    assertThat(orders(1)).isEmpty();
    cluster.report(3, copy(GROUP, false, 0, 0));
    assertThat(orders(1)).containsExactly(GroupOrder.ofMembers(group()));
  }

  /**
   * After a power failure the new member may know a later term. It then neither votes nor follows a
   * leader in an earlier one.
   */
  @Test
  void theLeaderIsToldOfALaterTermThatTheNewMemberHeardOf() {
    cluster.report(3, Samples.groupReport(GROUP, 1_000, null, 0, 0, null));
    assertThat(orders(1)).containsExactly(GroupOrder.ofMembers(group()).withTerm(1_000));
  }

  @Test
  void itIsNotToBeginACopyAsOfANewGroup() {
    agree(30, 0, 1, 2, 3);
    assertThat(orders(3)).isEmpty();
    assertThat(orders(1)).isEmpty();
  }

  @Test
  void theLeaderIsToldToLetAMemberGoWhenTheOthersHaveAll() {
    agree(30, 0, 1, 2, 3);
    change(null, GOING);
    assertThat(orders(1)).isEmpty();
    remainingMembersAreCaughtUp = true;
    assertThat(orders(1)).containsExactly(GroupOrder.ofMembers(group()));
    assertThat(orders(0)).isEmpty();
  }

  @Test
  void aFormerMemberGivesItsCopyUpWhenTheOthersHaveAll() {
    agree(30, 0, 1, 2, 3);
    agree(31, 1, 2, 3);
    assertThat(orders(0)).isEmpty();
    remainingMembersAreCaughtUp = true;
    assertThat(orders(0)).containsExactly(GroupOrder.leave(group(), 20));
    cluster.giveUp(0, GROUP);
    assertThat(orders(0)).isEmpty();
  }

  @Test
  void aLeaderThatIsToGoHandsOverFirst() {
    change(COMING, Group.Change.removing(vote(1)));
    remainingMembersAreCaughtUp = true;
    GroupOrder order = orders(1).get(0);
    assertThat(order.lead()).isZero();
    assertThat(order.group().change()).isNull();
  }

  @Test
  void oneThatIsLostGoesWhenAnotherHasBegun() {
    change(COMING, new Group.Change(vote(3), vote(0)));
    remainingMembersAreCaughtUp = true;
    assertThat(orders(1)).isEmpty();
    assertThat(orders(3)).containsExactly(GroupOrder.ofMembers(group()));
    cluster.report(3, copy(GROUP, false, 0, 0));
    assertThat(orders(1)).containsExactly(GroupOrder.ofMembers(group()));
    assertThat(group().votersAfterChange()).containsExactly(vote(1), vote(2));
  }

  @Test
  void whoLostItsVoteGivesUpWhatItBeganInVain() {
    change(COMING, null);
    cluster.vote(2, "0000000b");
    assertThat(orders(2)).isEmpty();
    remainingMembersAreCaughtUp = true;
    assertThat(orders(2)).contains(GroupOrder.leave(group(), 0));
  }
}
