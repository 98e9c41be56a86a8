package io.kittenfs.master.health;

import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.standby.Election;
import io.kittenfs.master.standby.MasterPeers;
import io.kittenfs.model.FoundProblem;
import io.kittenfs.model.NodeUrl;
import io.kittenfs.model.ProblemType;
import java.util.Objects;

/** The problems of the masters, as {@link ClusterProblems} are those of the workers. */
public final class MasterProblems {
  private MasterProblems() {}

  /**
   * Adds them to a list, the worst first.
   *
   * @param flags those of this master that all must share
   */
  public static void addTo(
      ProblemList.Builder found, Election election, ClusterFacts facts, String flags) {
    RegistrySnapshot now = facts.snapshot();
    if (!election.isActing()) {
      found.add(
          new FoundProblem(
              ProblemType.NO_MASTER,
              FoundProblem.WHOLE,
              "No master acts, so tokens, workers and groups cannot change. "
                  + Objects.requireNonNullElse(election.role().reason(), "One is taking over."),
              now.registryGroup().isPresent()
                  ? "One takes over as soon as most of that group's workers run."
                  : "Start it again. If it is gone for good, run `kittenfs cluster takeover --accept-loss`."));
      found.addUnknown(ProblemType.STANDBY_DOWN);
      found.addUnknown(ProblemType.FLAGS_DIFFER);
      return;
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
                    new FoundProblem(
                        ProblemType.STANDBY_DOWN,
                        url,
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
                    new FoundProblem(
                        ProblemType.FLAGS_DIFFER,
                        FoundProblem.WHOLE,
                        "The acting master has %s, but the one at %s has %s."
                            .formatted(flags, peer.url(), peer.report().details().flags()),
                        "Give all the same settings, or they change with the next takeover.")));
  }

  /** A machine that is down is reported once, by its worker. */
  private static boolean hasSilentWorker(ClusterFacts facts, String master) {
    String host = NodeUrl.parse(master).host();
    return facts.snapshot().workers().stream()
        .anyMatch(
            worker -> worker.address().url().host().equals(host) && !facts.isUp(worker.index()));
  }
}
