package io.kittenfs.model.cluster;

import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * The URL of a node, and the identity that it must have. A URL does not identify a worker: another
 * one may listen there by now. Immutable.
 *
 * @param url the URL of the node
 * @param worker the identity of the worker; empty for a master, which has none, and for a worker of
 *     which only the URL is known
 */
public record NodeAddress(NodeUrl url, Optional<UUID> worker) {
  /** Refuses null components. */
  public NodeAddress {
    Objects.requireNonNull(url, "url");
    Objects.requireNonNull(worker, "worker");
  }

  /** The worker with this identity. */
  public static NodeAddress of(NodeUrl url, UUID worker) {
    return new NodeAddress(url, Optional.of(worker));
  }

  /** A master. */
  public static NodeAddress ofMaster(NodeUrl url) {
    return new NodeAddress(url, Optional.empty());
  }

  /** The URL, for messages. */
  @Override
  public String toString() {
    return url.toString();
  }
}
