package io.kittenfs.worker.links;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.wire.cluster.Reach;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Whatever the reason, a leader prefers a member without faults to one that has any. */
class LeaderChoiceTest {
  private static final Group GROUP =
      Group.replicated(
          65_536,
          new UUID(0, 1),
          IntStream.range(0, 3).mapToObj(worker -> new PeerId(worker, "0000000a")).toList(),
          0);

  private static final long APPLIED = 5000;

  private enum Fault {
    NONE,
    CUT_OFF,
    UNFIT,
    BEHIND,
    LACKS_FILES,
    SLOW_DISK
  }

  private static PeerReport report(int worker, Fault fault) {
    List<Integer> others = GROUP.members().stream().filter(other -> other != worker).toList();
    return new PeerReport(
        worker,
        fault == Fault.CUT_OFF
            ? new Reach(List.of(), others, List.of())
            : new Reach(others, List.of(), List.of()),
        fault == Fault.UNFIT ? List.of() : List.of(GROUP.id()),
        fault == Fault.SLOW_DISK,
        Map.of(
            GROUP.id(),
            new PeerReport.Progress(
                fault == Fault.BEHIND ? 7 : APPLIED, fault == Fault.LACKS_FILES)),
        null);
  }

  @Test
  void theSoundMemberComesFirst() {
    Seeds.each(100, LeaderChoiceTest::check);
  }

  /** Only a new fault ends the pause between hand-overs. */
  @Test
  void aLinkThatBreaksIsANewFaultOfALeaderWithASlowDisk() {
    Map<Integer, PeerReport> reports = new HashMap<>(Map.of(0, report(0, Fault.SLOW_DISK)));
    assertThat(new LeaderChoice(GROUP, 0, reports, APPLIED, false).faultsOfLeader())
        .containsExactly(0);

    reports.put(2, report(2, Fault.CUT_OFF));
    assertThat(new LeaderChoice(GROUP, 0, reports, APPLIED, false).faultsOfLeader())
        .containsExactly(0, 2);
  }

  @Test
  void aLeaderDoesNotHandOverAcrossABrokenLink() {
    Reach reach = new Reach(List.of(1), List.of(2), List.of());
    PeerReport own = new PeerReport(0, reach, List.of(GROUP.id()), false, Map.of(), null);
    LeaderChoice choice =
        new LeaderChoice(GROUP, 0, Map.of(0, own, 1, report(1, Fault.NONE)), APPLIED, false);

    assertThat(choice.successorIfMasterPrefers(2)).isEmpty();
    assertThat(choice.betterLeaders()).containsExactly(1);
  }

  @Test
  void aFitLeaderWaitsUntilThePreferredMemberHasCaughtUp() {
    Map<Integer, PeerReport> reports = Map.of(0, report(0, Fault.NONE), 1, report(1, Fault.NONE));
    Seeds.each(
        100,
        choices -> {
          int lag = choices.nextBoolean() ? choices.between(-2, 2) : choices.between(-999, 999);
          LeaderChoice choice = new LeaderChoice(GROUP, 0, reports, APPLIED + lag, false);

          assertThat(choice.successorIfMasterPrefers(1).isPresent()).isEqualTo(lag <= 0);
          assertThat(choice.successorIfMasterPrefers(2)).as("a member without a report").isEmpty();
        });
  }

  /** Under load, each disk is slow now and then. That must not keep a frozen one in the lead. */
  @Test
  void aStuckLeaderHandsOverToAnyFitMember() {
    List<Fault> faults = List.of(Fault.NONE, Fault.SLOW_DISK, Fault.UNFIT);
    for (List<Fault> others : Lists.cartesianProduct(faults, faults)) {
      Map<Integer, PeerReport> reports =
          Map.of(
              0,
              report(0, Fault.SLOW_DISK),
              1,
              report(1, others.get(0)),
              2,
              report(2, others.get(1)));
      List<Integer> sound = membersWith(Fault.NONE, others);

      assertThat(new LeaderChoice(GROUP, 0, reports, APPLIED, false).betterLeaders())
          .isEqualTo(sound);
      assertThat(new LeaderChoice(GROUP, 0, reports, APPLIED, true).betterLeaders())
          .containsExactlyElementsOf(Iterables.concat(sound, membersWith(Fault.SLOW_DISK, others)));
    }
  }

  private static List<Integer> membersWith(Fault fault, List<Fault> faultsOfOthers) {
    return IntStream.of(1, 2).filter(it -> faultsOfOthers.get(it - 1) == fault).boxed().toList();
  }

  private static void check(Choices choices) {
    int sound = choices.between(1, 2);
    int faulty = 3 - sound;
    Map<Integer, PeerReport> reports = new HashMap<>();
    reports.put(0, report(0, Fault.UNFIT));
    reports.put(sound, report(sound, Fault.NONE));
    reports.put(
        faulty, report(faulty, Fault.values()[choices.between(1, Fault.values().length - 1)]));
    LeaderChoice choice = new LeaderChoice(GROUP, 0, reports, APPLIED, false);

    assertThat(choice.otherMembersBestFirst()).containsExactly(sound, faulty);
    assertThat(choice.successorIfMasterPrefers(faulty)).contains(sound);
    assertThat(choice.betterLeaders()).doesNotContain(faulty);
  }
}
