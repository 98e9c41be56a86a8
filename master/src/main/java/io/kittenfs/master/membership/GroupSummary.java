package io.kittenfs.master.membership;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.model.Group;
import io.kittenfs.model.MemberState;
import io.kittenfs.text.WireName;
import io.kittenfs.wire.GroupReport;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A group in the answer to {@code GET /groups}.
 *
 * @param id its number
 * @param kind solo or replicated
 * @param uuid the permanent id of a replicated group; omitted for a solo group
 * @param members its workers
 * @param leader the index of the worker that leads it; null when no leader is known
 * @param term the term in which the leader was elected; omitted when there is none
 * @param preferred the index of the preferred leader; omitted for a solo group
 * @param slots how many slots it owns
 * @param divergentSlots in how many slots copies differed when the leader last compared them;
 *     omitted for a solo group, and before the first report
 * @param problem why its slots cannot be used now, human-readable; omitted when they can
 */
public record GroupSummary(
    int id,
    Group.Kind kind,
    @JsonInclude(JsonInclude.Include.NON_NULL) UUID uuid,
    List<Replica> members,
    Integer leader,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long term,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer preferred,
    int slots,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer divergentSlots,
    @JsonInclude(JsonInclude.Include.NON_NULL) String problem) {

  /** The role of a member in its group. */
  public enum Role implements WireName {
    /** It answers requests. */
    LEADER,
    /** It has a copy. */
    FOLLOWER;
  }

  /**
   * A member with its copy.
   *
   * @param worker its index
   * @param state the state of the worker; omitted when it was removed
   * @param role its role in the group
   * @param applied how many commands its copy has applied, as of its last heartbeat; omitted before
   *     its first report to this master
   * @param missingBlobs how many large values its copy still has to fetch from other members;
   *     omitted before its first report to this master
   * @param problem why its copy does not take part now, human-readable; omitted when it does
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Replica(
      int worker, MemberState state, Role role, Long applied, Long missingBlobs, String problem) {}

  /** The replicated groups, and those solo groups that own slots, by rising id. */
  public static List<GroupSummary> all(ClusterFacts facts) {
    return facts.groups().stream()
        .map(group -> of(facts, group))
        .filter(status -> status.kind() == Group.Kind.REPLICATED || status.slots() > 0)
        .toList();
  }

  /** The status of this group. */
  public static GroupSummary of(ClusterFacts facts, Group group) {
    return new GroupSummary(
        group.id(),
        group.kind(),
        group.uuid(),
        group.members().stream().map(worker -> copy(facts, group, worker)).toList(),
        group.leader().orElse(null),
        Optional.ofNullable(group.led()).map(Group.Leader::term).orElse(null),
        group.preferred(),
        facts.table().count(group.id()),
        facts.reportOfLeader(group).map(GroupReport::divergentSlots).orElse(null),
        problem(facts, group).orElse(null));
  }

  private static Replica copy(ClusterFacts facts, Group group, int worker) {
    Optional<MemberFacts> member = facts.member(worker);
    Optional<GroupReport> report = member.flatMap(known -> known.reportOf(group.id()));
    return new Replica(
        worker,
        member.map(MemberFacts::state).orElse(null),
        group.isLedBy(worker) ? Role.LEADER : Role.FOLLOWER,
        report.map(GroupReport::applied).orElse(null),
        report.map(GroupReport::missingBlobs).orElse(null),
        report.map(GroupReport::problem).orElse(null));
  }

  private static Optional<String> problem(ClusterFacts facts, Group group) {
    if (!facts.hasMajority(group)) {
      List<Integer> down = group.members().stream().filter(facts::isDown).toList();
      return Optional.of(
          "Workers "
              + down
              + " are down, so this group has no majority and its keys can be neither read nor"
              + " written. Start one of them; if they are lost for good, POST /groups/"
              + group.id()
              + "/recover?worker=INDEX shows what a remaining member still has.");
    }
    List<Integer> away =
        group.members().stream().filter(worker -> isAway(facts, group, worker)).toList();
    if (away.size() * 2 >= group.members().size()) {
      return Optional.of(
          "The copies on workers "
              + away
              + " do not take part, so this group has no majority and its keys can be neither read"
              + " nor written. Start the workers that are down, and see the problem of each"
              + " copy.");
    }
    if (group.leader().isEmpty()) {
      return Optional.of("The members have not elected a leader yet.");
    }
    return group
        .leader()
        .filter(worker -> isAway(facts, group, worker))
        .map(
            worker ->
                (facts.isDown(worker)
                        ? "The leader is down"
                        : "The leader's copy does not take" + " part")
                    + ", and no other member has reported that it leads.");
  }

  /** Whether a member is down, or reports that its copy does not take part. */
  private static boolean isAway(ClusterFacts facts, Group group, int worker) {
    return facts.isDown(worker)
        || facts.reportOf(worker, group.id()).filter(report -> !report.takesPart()).isPresent();
  }
}
