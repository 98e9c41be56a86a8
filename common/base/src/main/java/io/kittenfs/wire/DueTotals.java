package io.kittenfs.wire;

import java.util.List;

/**
 * What a lifecycle rule would remove at once.
 *
 * @param objects the present objects that the rule deletes
 * @param versions the old versions that the rule destroys, without delete markers
 * @param keys the first keys that the rule affects
 */
public record DueTotals(
    long objects, long bytes, long versions, long versionBytes, List<String> keys) {
  /** The most keys that are named. */
  public static final int MAX_KEYS = 8;
}
