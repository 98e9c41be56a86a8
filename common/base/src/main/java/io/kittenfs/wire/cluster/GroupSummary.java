package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.text.WireName;
import java.util.List;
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
    /** The member answers the group's requests. */
    LEADER,
    /** The member has a copy, and follows the leader. */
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
}
