package io.kittenfs.wire.cluster;

import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.wire.EntriesPage;
import io.kittenfs.wire.EntryInfo;
import io.kittenfs.wire.UsageStats;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A worker in the answer to {@code GET /gets}.
 *
 * @param index its number; null from a worker that has none yet
 * @param url its address
 * @param state up, suspect or down
 * @param keys node-local keys
 * @param bytes sum of the sizes of their values
 * @param workerSize bytes that its files occupy on its disk
 * @param createdAt when its data directory was created
 * @param lastSeen time of its last heartbeat; null if there was none
 * @param entries its first node-local keys; null when it did not answer
 * @param next the key after which the list continues; null when it is complete, or when the worker
 *     did not answer
 */
public record WorkerEntries(
    Integer index,
    String url,
    MemberState state,
    long keys,
    long bytes,
    long workerSize,
    Instant createdAt,
    Instant lastSeen,
    List<EntryInfo> entries,
    String next) {

  /** A worker with its answer, or else with its last known figures. */
  public static WorkerEntries of(WorkerStatus status, Optional<EntriesPage> page) {
    UsageStats figures =
        page.map(EntriesPage::figures)
            .orElseGet(() -> new UsageStats(status.keys(), status.bytes(), status.workerSize()));
    return new WorkerEntries(
        status.index(),
        status.url(),
        status.state(),
        figures.keys(),
        figures.bytes(),
        figures.workerSize(),
        status.createdAt(),
        status.lastSeen(),
        page.map(EntriesPage::entries).orElse(null),
        page.map(EntriesPage::next).orElse(null));
  }
}
