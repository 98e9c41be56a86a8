package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.Credential;
import io.kittenfs.fixture.Samples;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.master.node.ViewChanges;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.HeartbeatReply;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A worker that applies the changes since its view has the master's view. */
class ViewChangesTest {
  private static final UUID CLUSTER = new UUID(0, 1);
  private static final int WORKERS = 8;

  /** The view of a worker; empty at first, and after it lost its session. */
  private static final class Knowledge {
    private ClusterView view = ClusterView.EMPTY;
    private Optional<Heartbeat.AcknowledgedView> heard = Optional.empty();

    void hear(ViewChanges.ViewUpdate news) {
      view =
          new HeartbeatReply(
                  0,
                  news.view(),
                  news.since(),
                  "s",
                  null,
                  null,
                  null,
                  null,
                  null,
                  null,
                  null,
                  null,
                  List.of(),
                  false,
                  null)
              .viewAfter(view);
      heard = Optional.of(new Heartbeat.AcknowledgedView("s", view.version()));
    }
  }

  @Test
  void leadEachWorkerToThePresentView() {
    Seeds.eachSequence(
        500,
        choices -> choices.list(0, 40, () -> choices.between(0, 100_000)),
        ViewChangesTest::checkEachWorker);
  }

  private static void checkEachWorker(List<Integer> choices) {
    ViewChanges changes = new ViewChanges();
    List<Knowledge> workers = Stream.generate(Knowledge::new).limit(3).toList();
    ClusterView now = view(1, Map.of(), SlotTable.EMPTY, Map.of(), List.of());
    for (int choice : choices) {
      now = after(now, choice);
      // Some views are never sent to any worker.
      if (choice % 4 != 0) {
        Knowledge worker = workers.get(choice / 4 % workers.size());
        if (choice % 11 == 0) {
          worker.heard = Optional.empty();
        }
        worker.hear(changes.changesFor(worker.heard, now));

        assertThat(worker.view).isEqualTo(now);
      }
    }
  }

  /** The view after one more change. */
  private static ClusterView after(ClusterView view, int choice) {
    int number = choice / 4 % WORKERS;
    Map<Integer, Member> members = new HashMap<>();
    view.members().forEach(member -> members.put(member.index(), member));
    Map<Integer, Group> groups = new HashMap<>();
    view.groups().forEach(group -> groups.put(group.id(), group));
    SlotTable.Builder slots = view.slots().toBuilder();
    List<Credential> tokens = view.tokens();
    switch (choice % 5) {
      case 0 -> members.put(number, member(number, choice));
      case 1 -> slots.set(number, choice % 3 - 1, view.slots().epoch(number) + choice % 2);
      case 2 -> groups.put(Member.MAX_INDEX + 1 + number, group(number, choice));
      case 3 -> tokens = choice % 9 == 0 ? List.of() : List.of(token(choice));
      default -> {
        if (choice % 7 == 0) {
          return view(view.version() + 1, Map.of(), SlotTable.EMPTY, Map.of(), tokens);
        }
      }
    }
    return view(view.version() + 1 + choice % 3, members, slots.build(), groups, tokens);
  }

  private static ClusterView view(
      long version,
      Map<Integer, Member> members,
      SlotTable slots,
      Map<Integer, Group> groups,
      List<Credential> tokens) {
    return new ClusterView(
        CLUSTER,
        version,
        WORKERS,
        List.copyOf(members.values()),
        slots,
        List.copyOf(groups.values()),
        null,
        tokens,
        null,
        null);
  }

  private static Member member(int index, int choice) {
    return Samples.member(
        index, new UUID(1, index), "http://a:" + (1 + choice % 9), Instant.EPOCH, false);
  }

  private static Credential token(int choice) {
    return new Credential(
        Credential.Kind.DELETED,
        "a",
        "b" + choice,
        null,
        List.of(Credential.Right.READ),
        List.of(),
        Instant.EPOCH,
        null,
        null);
  }

  private static Group group(int number, int choice) {
    List<PeerId> peers =
        List.of(new PeerId(0, "0000000a"), new PeerId(1, "0000000b"), new PeerId(2, "0000000c"));
    return Group.replicated(Member.MAX_INDEX + 1 + number, new UUID(2, number), peers, choice % 2);
  }

  @Test
  void leaveOutWhatIsTheSame() {
    Map<Integer, Member> members = Map.of(0, member(0, 0), 1, member(1, 0));
    SlotTable slots = SlotTable.EMPTY.toBuilder().set(5, 0, 1).set(6, 1, 1).build();
    ViewChanges changes = new ViewChanges();
    changes.changesFor(Optional.empty(), view(1, members, slots, Map.of(), List.of()));
    SlotTable moved = slots.toBuilder().set(6, 0, 2).build();

    ClusterView news =
        changes
            .changesFor(
                Optional.of(new Heartbeat.AcknowledgedView("s", 1)),
                view(2, members, moved, Map.of(), List.of()))
            .view();

    assertThat(news.members()).isEmpty();
    assertThat(news.slots()).isEqualTo(SlotTable.EMPTY.toBuilder().set(6, 0, 2).build());
  }
}
