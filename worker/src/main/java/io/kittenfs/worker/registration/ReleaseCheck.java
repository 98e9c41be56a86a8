package io.kittenfs.worker.registration;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.NodeClient.Version;
import io.kittenfs.transport.NodeRefusedException;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.HeartbeatReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Keeps a worker out of a cluster in which a node is too old. A node that does not answer passes,
 * since such a cluster is upgraded while all its machines are stopped; if it starts later without
 * an upgrade, the masters refuse it. Thread-safe.
 */
public final class ReleaseCheck {
  private static final Duration DEADLINE = Duration.ofSeconds(5);

  private final NodeClient client;

  public ReleaseCheck(NodeClient client) {
    this.client = client;
  }

  /**
   * The last view in a data directory, if its cluster may have a node that is too old; an empty
   * view if it has not joined one. Reads only, so that a refused upgrade can be taken back.
   */
  public static Optional<ClusterView> viewToCheck(Path directory) throws IOException {
    Optional<Identity> saved = new IdentityFile(directory).load();
    return saved.filter(Identity::hasOnlySupportedPeers).isPresent()
        ? Optional.empty()
        : Optional.of(saved.map(Identity::view).orElse(ClusterView.EMPTY));
  }

  /**
   * Asks all nodes of a view, and further masters, for their versions. Returns the refusal of the
   * first that is too old.
   */
  public Optional<KittenException> refusal(ClusterView view, List<NodeUrl> masters) {
    Map<NodeAddress, CompletableFuture<Version>> versions = new LinkedHashMap<>();
    Stream<String> others =
        view.masters() == null ? Stream.empty() : view.masters().urls().stream();
    Stream.concat(
            Stream.concat(masters.stream(), others.map(NodeUrl::parse)).map(NodeAddress::ofMaster),
            view.members().stream().map(Member::address))
        .distinct()
        .forEach(node -> versions.put(node, client.version(node, DEADLINE)));
    return versions.entrySet().stream()
        .filter(asked ->
            client
                .http()
                .scheduler()
                .join(
                    asked.getValue().handle((answer, failure) -> isTooOld(view, answer, failure))))
        .findFirst()
        .map(asked -> Releases.tooOldError("The node at " + asked.getKey()));
  }

  /** Why a worker must not follow this reply to its heartbeat; empty if it may. */
  static Optional<String> objection(HeartbeatReply reply, NodeUrl master) {
    if (!Releases.isSupported(reply.format())) {
      return Optional.of(Releases.tooOldError("The master at " + master).getMessage());
    }
    // An upgraded master refuses the workers that are too old, so none of them can be running.
    return reply.index() == null
            || Releases.isUpgraded(reply.format())
            || Releases.isSupported(reply.commonFormat())
        ? Optional.empty()
        : Optional.of(Releases.tooOldError("A worker of the master at " + master).getMessage());
  }

  /**
   * Whether a node is too old, by its answer. A member of the cluster that names no version is. Any
   * other address may just be mistyped.
   */
  private static boolean isTooOld(ClusterView view, Version answer, Throwable failure) {
    if (view.cluster() == null && (failure != null || answer.version() == null)) {
      return false;
    }
    return failure == null
        ? Releases.isTooOld(answer.version())
        : failure instanceof NodeRefusedException refusal && refusal.code() == ErrorCode.NOT_FOUND;
  }
}
