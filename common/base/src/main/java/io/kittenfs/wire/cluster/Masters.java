package io.kittenfs.wire.cluster;

import io.kittenfs.model.cluster.NodeUrl;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The masters of a cluster that has, or had, more than one. Immutable.
 *
 * @param urls of all masters, sorted
 * @param acting the URL of the master that made the last decision
 * @param group the uuid of the replicated group that keeps the registry, so that any master can
 *     take over; null while the acting master decides alone
 * @param elected whether the acting master keeps its role when another one starts without {@code
 *     --join}
 */
public record Masters(List<String> urls, String acting, UUID group, boolean elected) {
  /** Checks what arrives from other nodes, and adds the acting master to the others. */
  public Masters {
    urls =
        Stream.concat(urls.stream(), Stream.of(acting))
            .map(url -> NodeUrl.parse(url).toString())
            .distinct()
            .sorted()
            .toList();
  }

  /** A copy with another acting master. */
  public Masters withActingMaster(String url) {
    return new Masters(urls, url, group, elected);
  }

  /** A copy with the registry in another group; null for none. */
  public Masters withGroup(UUID registryGroup) {
    return new Masters(urls, acting, registryGroup, elected || registryGroup != null);
  }
}
