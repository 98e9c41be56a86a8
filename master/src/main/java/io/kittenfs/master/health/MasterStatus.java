package io.kittenfs.master.health;

import io.kittenfs.api.ClusterStatus;
import io.kittenfs.api.ClusterStatus.Reservation;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.registry.MemberRecord;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.standby.Election;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.text.WireName;
import io.kittenfs.wire.cluster.Masters;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Makes the answer of a master to {@code GET /}. */
public final class MasterStatus {
  public static final ClusterStatus STATUS_OF_CLOSED_STORE =
      new ClusterStatus(
          "master",
          "closed",
          null,
          null,
          null,
          null,
          null,
          ProblemList.PROBLEMS_OF_CLOSED_STORE.faults(),
          null,
          null,
          null,
          null,
          null,
          null);

  private MasterStatus() {}

  /** The status of an open store. */
  public static ClusterStatus of(
      ClusterFacts facts, ProblemList problems, Election election, Duration keepDeleted) {
    RegistrySnapshot snapshot = facts.snapshot();
    Optional<UsableSpace.SpaceLimit> room = UsableSpace.of(facts);
    return new ClusterStatus(
        "master",
        "open",
        snapshot.view().cluster(),
        snapshot.view().nextIndex(),
        snapshot.view().copies(),
        countWorkersByState(facts.statuses()),
        snapshot.reservations().stream().map(MasterStatus::reservation).toList(),
        problems.faults(),
        snapshot.masters().map(masters -> roles(masters, election)).orElse(null),
        snapshot
            .masters()
            .map(masters -> masters.group() != null && masters.urls().size() > 1)
            .orElse(null),
        room.map(UsableSpace.SpaceLimit::bytes).orElse(null),
        keepDeleted.toSeconds(),
        room.map(UsableSpace.SpaceLimit::worker).orElse(null),
        UsableSpace.untilNearlyFull(facts).orElse(null));
  }

  private static Map<String, String> roles(Masters masters, Election election) {
    Map<String, String> roles = new TreeMap<>();
    masters.urls().forEach(url -> roles.put(url, "down"));
    election
        .peers()
        .livePeers()
        .forEach(peer -> roles.put(peer.report().url(), WireName.of(peer.report().role())));
    roles.put(election.ownUrl(), WireName.of(election.role().kind()));
    return roles;
  }

  private static Map<String, Long> countWorkersByState(List<WorkerStatus> statuses) {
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
