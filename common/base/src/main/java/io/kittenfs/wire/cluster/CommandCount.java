package io.kittenfs.wire.cluster;

/**
 * The response of a replicated group's leader to {@code GET /local/groups/{group}/commands}.
 * Immutable.
 *
 * @param commands the number of commands in its store, including all writes that had been
 *     acknowledged when the request arrived
 */
public record CommandCount(long commands) {}
