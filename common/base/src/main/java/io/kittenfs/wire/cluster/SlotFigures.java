package io.kittenfs.wire.cluster;

/**
 * The size of a worker's slot: the part of {@code GET /local/slots} that a master needs.
 *
 * @param slot the slot
 * @param keys the number of keys
 * @param bytes the sum of the sizes of their values
 */
public record SlotFigures(int slot, long keys, long bytes) {}
