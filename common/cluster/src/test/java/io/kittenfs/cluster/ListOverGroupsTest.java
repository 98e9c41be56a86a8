package io.kittenfs.cluster;

import static io.kittenfs.cluster.StandInWorker.leader;
import static io.kittenfs.cluster.StandInWorker.notLeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.http.Json;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ListingPage;
import io.kittenfs.wire.cluster.ClusterMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A list of the keys of two replicated groups, with pages from the leader of each. */
class ListOverGroupsTest extends ClusterClientFixture {
  private static final int OTHER = GROUP + 1;

  private final StandInWorker first = new StandInWorker(pages());
  private final StandInWorker second = new StandInWorker(pages());
  private final StandInWorker third = new StandInWorker(pages());

  @AfterEach
  void stopWorkers() {
    first.close();
    second.close();
    third.close();
  }

  /** Has the keys of the even slots for one group, and the others for the other. */
  private static StandInWorker.Way pages() {
    return exchange -> {
      int group = exchange.query().number("group", 0, 0, Group.MAX_ID);
      boolean isFirst = group == GROUP;
      List<String> keys = isFirst ? List.of("a", "c", "e") : List.of("b", "d");
      SlotRange slots = isFirst ? new SlotRange(0, 511, 1) : new SlotRange(512, 1023, 1);
      String after = exchange.query().get("after").orElse("");
      List<String> page = keys.stream().filter(key -> key.compareTo(after) > 0).limit(1).toList();
      boolean hasMore = !page.isEmpty() && !keys.get(keys.size() - 1).equals(page.get(0));
      Json.write(
          exchange,
          200,
          new ListingPage(
              page.stream().map(ListOverGroupsTest::entry).toList(),
              hasMore ? page.get(0) : null,
              List.of(slots)));
    };
  }

  private static ListedKey entry(String key) {
    return new ListedKey(Key.of(key), "{\"key\":\"" + key + "\"}");
  }

  /** The first worker leads one group, the second the other. */
  private void learnMap(NodeAddress leaderOfFirst) {
    ClusterMap one = mapOfGroup(1, 0, leaderOfFirst, second.address(), third.address());
    List<Integer> groups = new ArrayList<>(Collections.nCopies(512, GROUP));
    groups.addAll(Collections.nCopies(512, OTHER));
    TreeMap<Integer, ClusterMap.MappedGroup> both = new TreeMap<>(one.groups());
    both.put(
        OTHER, new ClusterMap.MappedGroup(Group.Kind.REPLICATED, List.of(1, 2, 0), 1, 7L, 512));
    maps.learn(
        new ClusterMap(1, one.workers(), one.uuids(), one.slots(), one.epochs(), both, groups, 3));
  }

  private List<String> listed() {
    ClusterListing listing = client.list(ListScope.of(""), Optional.empty(), 10);
    List<String> keys = new ArrayList<>();
    for (Optional<ListedKey> entry = listing.next(); entry.isPresent(); entry = listing.next()) {
      keys.add(entry.get().key().text());
    }
    return keys;
  }

  @Test
  void eachGroupIsAskedThroughItsLeader() {
    learnMap(first.address());
    assertThat(listed()).containsExactly("a", "b", "c", "d", "e");
    assertThat(third.requests).isEmpty();
  }

  @Test
  void aLeaderThatIsNoneAnyMoreTellsWhoIs() {
    second.answerFrom(leader(OTHER, 2, third.address(), 8));
    learnMap(first.address());
    assertThat(listed()).containsExactly("a", "b", "c", "d", "e");
    assertThat(maps.leader(OTHER)).contains(third.address());
  }

  @Test
  void aLeaderThatIsAwayIsNotWaitedFor() {
    learnMap(nobody());
    assertThat(listed()).containsExactly("a", "b", "c", "d", "e");
  }

  @Test
  void aGroupWithoutMajorityIsNamedAtOnce() {
    first.healthIndex = null;
    third.healthIndex = null;
    saidToBeDown.put(0, Instant.EPOCH);
    saidToBeDown.put(2, Instant.EPOCH);
    second.answerFrom(notLeader());
    learnMap(first.address());
    assertThatThrownBy(this::listed)
        .hasMessageContaining(
            " on disks 0, 1, 2; disks 0 and 2 are down, so there is no majority.");
  }
}
