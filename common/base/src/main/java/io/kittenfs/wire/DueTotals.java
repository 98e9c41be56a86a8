package io.kittenfs.wire;

/**
 * What a lifecycle rule would remove at once.
 *
 * @param objects the present ones that it deletes
 * @param versions the old ones that it destroys, without delete markers
 */
public record DueTotals(long objects, long bytes, long versions, long versionBytes) {}
