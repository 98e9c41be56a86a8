package io.kittenfs.store;

/**
 * Counters of a store.
 *
 * @param keys the number of keys
 * @param bytes the sum of the sizes of their values
 * @param diskBytes the bytes that the store's files occupy
 * @param openIterators the number of open consistent views
 * @param pendingBlobDeletes the number of blob files that are due to be removed
 * @param pendingSweeps the number of generations whose records are being removed in the background
 */
public record StoreStats(
    long keys,
    long bytes,
    long diskBytes,
    int openIterators,
    long pendingBlobDeletes,
    int pendingSweeps) {}
