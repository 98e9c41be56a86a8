package io.kittenfs.worker;

import io.kittenfs.wire.EntryInfo;
import java.time.Instant;
import java.util.List;

/**
 * A worker's own entry in the answer to {@code GET /gets}, in the same form as from a master.
 *
 * @param index the worker's index; null while it has none
 * @param url URL under which other nodes reach it
 * @param state always {@code up}
 * @param keys node-local keys
 * @param bytes total size of their values
 * @param workerSize bytes that the store takes on the disk
 * @param createdAt when the data directory was created
 * @param lastSeen the present time
 * @param entries the first node-local keys
 * @param next the key after which the next page begins; null when there are no more keys
 */
record LocalStatus(
    Integer index,
    String url,
    String state,
    long keys,
    long bytes,
    long workerSize,
    Instant createdAt,
    Instant lastSeen,
    List<EntryInfo> entries,
    String next) {}
