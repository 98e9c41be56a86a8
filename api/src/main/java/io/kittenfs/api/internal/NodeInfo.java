package io.kittenfs.api.internal;

/**
 * What masters and workers alike answer to {@code GET /}. Each component may be null.
 *
 * @param node {@code master} or {@code worker}
 * @param master the URL of a worker's master
 */
public record NodeInfo(
    String node, String master, String cluster, Long keepDeletedSeconds, Long undoRoomBytes) {}
