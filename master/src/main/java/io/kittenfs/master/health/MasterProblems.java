package io.kittenfs.master.health;

import io.kittenfs.api.ClusterProblem;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.standby.Election;
import io.kittenfs.master.standby.MasterPeers;
import io.kittenfs.model.NodeUrl;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The problems of the masters, as {@link ClusterProblems} are those of the workers. */
public final class MasterProblems {
  private MasterProblems() {}

  /**
   * All of them, the worst first.
   *
   * @param flags those of this master that all must share
   */
  public static List<ClusterProblem> of(Election election, ClusterFacts facts, String flags) {
    List<ClusterProblem> found = new ArrayList<>();
    RegistrySnapshot now = facts.snapshot();
    if (!election.isActing()) {
      found.add(
          new ClusterProblem(
              "no-master",
              "No master acts, so tokens, workers and groups cannot change. "
                  + Objects.requireNonNullElse(election.role().reason(), "One is taking over."),
              now.registryGroup().isPresent()
                  ? "One takes over as soon as most of that group's workers run."
                  : "Start it again. If it is gone for good, run `kittenfs cluster takeover --accept-loss`."));
      return found;
    }
    MasterPeers peers = election.peers();
    peers
        .failures()
        .forEach(
            (url, reason) -> {
              if (peers.isCalling(url)
                  || (now.masters().filter(it -> it.urls().contains(url)).isPresent()
                      && !hasSilentWorker(facts, url))) {
                found.add(
                    new ClusterProblem(
                        "standby-down",
                        "A standby master does not answer at " + url + ". " + reason,
                        "If it runs, open its port in the firewall. If it is gone, it is forgotten"
                            + " with the last worker on its host, or else within half an hour."));
              }
            });
    peers.live().stream()
        .filter(peer -> !flags.equals(peer.report().details().flags()))
        .findFirst()
        .ifPresent(
            peer ->
                found.add(
                    new ClusterProblem(
                        "flags-differ",
                        "The acting master has %s, but the one at %s has %s."
                            .formatted(flags, peer.url(), peer.report().details().flags()),
                        "Give all the same settings, or they change with the next takeover.")));
    return found;
  }

  /** A machine that is down is reported once, by its worker. */
  private static boolean hasSilentWorker(ClusterFacts facts, String master) {
    String host = NodeUrl.parse(master).host();
    return facts.snapshot().workers().stream()
        .anyMatch(
            worker -> worker.address().url().host().equals(host) && !facts.isUp(worker.index()));
  }
}
