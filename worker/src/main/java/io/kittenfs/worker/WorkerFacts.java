package io.kittenfs.worker;

import io.kittenfs.cli.NodeVersion;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.history.ClockSkew;
import io.kittenfs.text.WireName;
import io.kittenfs.wire.EntriesPage;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.wire.cluster.WorkerEntries;
import io.kittenfs.worker.disk.WorkerDisk;
import io.kittenfs.worker.groups.Replica;
import io.kittenfs.worker.groups.lifecycle.ReplicaManager;
import io.kittenfs.worker.groups.storage.OpenableStore;
import io.kittenfs.worker.groups.storage.StoreOpener;
import io.kittenfs.worker.registration.Registration;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The constant properties of a running worker, and the answers that contain them.
 *
 * @param url the URL under which other nodes reach the worker
 * @param registration the registration with its master, if it has one
 */
record WorkerFacts(
    WorkerIdentity identity,
    AdvertisedUrl url,
    Optional<Registration> registration,
    StoreOpener stores,
    WorkerDisk disk,
    Instant startedAt) {

  /** The URL of its master, if it has one. */
  Optional<NodeUrl> master() {
    return registration.map(Registration::master);
  }

  /** The answer to {@code GET /stats}. */
  WorkerStats stats(OpenableStore nodeLocalStore, ClusterParts cluster) {
    return new WorkerStats(
        identity.index().orElse(null),
        nodeLocalStore.isOpen() ? "open" : "closed",
        url.lastFoundUrl().toString(),
        registration.map(it -> WireName.of(it.status().state())).orElse(null),
        NodeVersion.text(),
        stores.engine().name(),
        WireName.of(stores.fsync()),
        startedAt,
        Duration.between(startedAt, stores.clock().instant()).toSeconds(),
        disk.freeBytes(),
        disk.sizeBytes(),
        cluster.storedData().spaceUse(nodeLocalStore),
        cluster.storedData().cacheStats(),
        cluster.storedData().corruptValueCount(nodeLocalStore),
        nodeLocalStore.activeUses(),
        nodeLocalStore
            .applyIfOpen(store -> WorkerStats.NodeLocal.of(store.stats()))
            .orElse(WorkerStats.NodeLocal.CLOSED),
        cluster
            .replicas()
            .solo()
            .flatMap(solo -> solo.applyIfOpen(store -> WorkerStats.Cluster.of(store.slots().all())))
            .orElse(WorkerStats.Cluster.CLOSED),
        identity.view().copies(),
        stores.clock().skew().map(ClockSkew::millis).orElse(null),
        cluster.replicas().replicated().stream()
            .map(replica -> stats(replica, cluster.manager()))
            .toList());
  }

  private static WorkerStats.ReplicaStats stats(Replica replica, ReplicaManager manager) {
    return new WorkerStats.ReplicaStats(
        replica.describe(), manager.logBytes(replica.group().id()), replica.divergentSlots());
  }

  /** The worker's entry in {@code GET /gets}, in the same form as from a master. */
  WorkerEntries status(EntriesPage page) {
    UsageStats held = page.figures();
    return new WorkerEntries(
        identity.index().orElse(null),
        url.lastFoundUrl().toString(),
        MemberState.UP,
        held.keys(),
        held.bytes(),
        held.workerSize(),
        identity.createdAt(),
        stores.clock().instant(),
        page.entries(),
        page.next());
  }
}
