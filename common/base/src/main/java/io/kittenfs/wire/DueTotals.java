package io.kittenfs.wire;

/**
 * What a lifecycle rule would remove at once.
 *
 * @param objects the present objects that the rule deletes
 * @param versions the old versions that the rule destroys, without delete markers
 */
public record DueTotals(long objects, long bytes, long versions, long versionBytes) {}
