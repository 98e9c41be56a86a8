package io.kittenfs.model.cluster;

import java.util.Optional;
import java.util.UUID;

/**
 * The identity of a node. Every request between nodes names its recipient in these header fields,
 * and any other node refuses it. Immutable.
 *
 * @param cluster the id of its cluster; empty while unknown
 * @param worker the identity in a worker's data directory; empty for a master
 */
public record NodeIdentity(Optional<UUID> cluster, Optional<UUID> worker) {
  /** Header field of requests: the sender's cluster, to which the recipient must belong too. */
  public static final String CLUSTER_HEADER = "Kitten-Cluster";

  /** Header field of requests: the worker that is meant. */
  public static final String WORKER_HEADER = "Kitten-Worker";

  /**
   * Header field of a request that a node forwards with the credentials of its client. Its value is
   * the credentials of the forwarding node.
   */
  public static final String FORWARDER_HEADER = "Kitten-Forwarder";

  /** The remedy when a worker contacts the master of another cluster. */
  public static final String HOW_TO_JOIN =
      "Keep the disk's data, which may be a needed copy, and start it with its own"
          + " store. If this server lost its catalog and other disks came first, DELETE"
          + " /clear on it while only the disks of the right store run. Only an empty disk"
          + " joins another store.";

  /** A master of this cluster, or of none yet. */
  public static NodeIdentity ofMaster(Optional<UUID> cluster) {
    return new NodeIdentity(cluster, Optional.empty());
  }

  /** A worker of this cluster, or of none yet. */
  public static NodeIdentity ofWorker(UUID worker, Optional<UUID> cluster) {
    return new NodeIdentity(cluster, Optional.of(worker));
  }

  /**
   * Whether a request is for this node. A node that does not know its cluster yet accepts any: a
   * worker before the first response of its master, or a master that lost its disk.
   *
   * @param wantedCluster the cluster that the request names; empty for none
   * @param wantedWorker the worker that the request names; empty for none
   */
  public boolean isRecipient(Optional<String> wantedCluster, Optional<String> wantedWorker) {
    boolean sameWorker = wantedWorker.isEmpty() || wantedWorker.equals(worker.map(UUID::toString));
    boolean sameCluster =
        wantedCluster.isEmpty()
            || cluster.isEmpty()
            || wantedCluster.equals(cluster.map(UUID::toString));
    return sameWorker && sameCluster;
  }

  /** Such as {@code worker … of cluster …}. */
  @Override
  public String toString() {
    return worker.map(id -> "disk " + id).orElse("the server")
        + cluster.map(id -> " of store " + id).orElse(" of no store yet");
  }
}
