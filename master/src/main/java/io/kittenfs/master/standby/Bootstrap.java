package io.kittenfs.master.standby;

import com.google.common.collect.Maps;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when masters with the same {@code --join} found a cluster: only when all of them answer
 * and none knows a cluster.
 */
final class Bootstrap {
  private Bootstrap() {}

  /** Why this master, which knows no cluster, does not found one; empty if it does. */
  static Optional<String> obstacle(Seeds seeds, MasterPeers peers) {
    Map<String, MasterPeers.Peer> live = Maps.uniqueIndex(peers.livePeers(), MasterPeers.Peer::url);
    if (live.values().stream().anyMatch(peer -> peer.report().hasCluster())) {
      return Optional.of("Joining the cluster.");
    }
    for (String url : seeds.urls()) {
      if (url.equals(seeds.self())) {
        continue;
      }
      if (!live.containsKey(url)) {
        return Optional.of(
            ("Waiting for " + url + ". " + peers.failuresByUrl().getOrDefault(url, "")).strip());
      }
      if (seeds.founder() != null && !seeds.founder().equals(live.get(url).report().founder())) {
        return Optional.of(
            "Waiting for " + url + ", which has another --join. Give all machines the same one.");
      }
    }
    return seeds.self().equals(seeds.founder())
        ? Optional.empty()
        : Optional.of("Waiting for " + seeds.urls().get(0) + " to found the cluster.");
  }
}
