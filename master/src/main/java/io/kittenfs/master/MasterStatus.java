package io.kittenfs.master;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.registry.MemberRecord;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.standby.Election;
import io.kittenfs.model.MemberState;
import io.kittenfs.model.WireName;
import io.kittenfs.wire.Masters;
import io.kittenfs.wire.WorkerStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A short status of the master: the answer to {@code GET /}.
 *
 * @param node the text "master"
 * @param state {@code open} or {@code closed}; the following fields are null while it is closed
 * @param cluster the id of the cluster; null while it has none
 * @param nextIndex the index that the next new worker gets
 * @param replicas how many copies of each value the cluster keeps when it is complete
 * @param workers how many workers are up, suspect and down
 * @param reserved the reserved indices
 * @param problems what is wrong in the cluster, the worst first
 * @param masters the role of each master, or {@code down}, by URL; omitted for a single master
 * @param takeover whether another master takes over when the acting one fails; likewise
 * @param usableBytes see {@link UsableSpace}; omitted while it is unknown
 * @param keepDeletedSeconds for how long deletions can be undone
 */
record MasterStatus(
    String node,
    String state,
    UUID cluster,
    Integer nextIndex,
    Integer replicas,
    Map<String, Long> workers,
    List<Reservation> reserved,
    List<ClusterProblems.Found> problems,
    @JsonInclude(JsonInclude.Include.NON_NULL) Map<String, String> masters,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean takeover,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long usableBytes,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long keepDeletedSeconds) {
  static final MasterStatus CLOSED =
      new MasterStatus(
          "master",
          "closed",
          null,
          null,
          null,
          null,
          null,
          ClusterProblems.CLOSED_MASTER_PROBLEMS,
          null,
          null,
          null,
          null);

  /** An index that is reserved for the worker at an address. */
  record Reservation(int index, String url) {}

  /** The status of an open store. */
  static MasterStatus of(
      ClusterFacts facts,
      List<ClusterProblems.Found> problems,
      Election election,
      Duration keepDeleted) {
    RegistrySnapshot snapshot = facts.snapshot();
    return new MasterStatus(
        "master",
        "open",
        snapshot.view().cluster(),
        snapshot.view().nextIndex(),
        snapshot.view().copies(),
        count(facts.statuses()),
        snapshot.reservations().stream().map(MasterStatus::reservation).toList(),
        problems,
        snapshot.masters().map(masters -> roles(masters, election)).orElse(null),
        snapshot
            .masters()
            .map(masters -> masters.group() != null && masters.urls().size() > 1)
            .orElse(null),
        UsableSpace.of(facts).orElse(null),
        keepDeleted.toSeconds());
  }

  private static Map<String, String> roles(Masters masters, Election election) {
    Map<String, String> roles = new TreeMap<>();
    masters.urls().forEach(url -> roles.put(url, "down"));
    election
        .peers()
        .live()
        .forEach(peer -> roles.put(peer.report().url(), WireName.of(peer.report().role())));
    roles.put(election.self(), WireName.of(election.role().kind()));
    return roles;
  }

  private static Map<String, Long> count(List<WorkerStatus> statuses) {
    Map<String, Long> counts = new LinkedHashMap<>();
    for (MemberState state : MemberState.values()) {
      counts.put(state.wireName(), statuses.stream().filter(each -> each.state() == state).count());
    }
    return counts;
  }

  private static Reservation reservation(MemberRecord reserved) {
    return new Reservation(reserved.index(), reserved.url());
  }
}
