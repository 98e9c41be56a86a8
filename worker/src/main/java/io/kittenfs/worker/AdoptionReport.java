package io.kittenfs.worker;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of an adoption: the answer to {@code POST /adopt}. Immutable.
 *
 * @param adopted how many keys moved to the cluster
 * @param bytes the sum of their values' sizes
 * @param conflicts how many keys stay because the cluster has other values for them
 * @param conflictingKeys the first {@value #MAX_LISTED_KEYS} of these
 * @param refusals how many keys stay because the cluster refused them or they could not be read
 * @param refused the first {@value #MAX_LISTED_KEYS} of these
 */
record AdoptionReport(
    long adopted,
    long bytes,
    long conflicts,
    List<String> conflictingKeys,
    long refusals,
    List<Refused> refused) {
  private static final int MAX_LISTED_KEYS = 1000;

  /**
   * A key that could not be adopted.
   *
   * @param status the HTTP status of the refusal
   * @param detail the reason, and what to do
   */
  record Refused(String key, int status, String detail) {}

  /** Counts keys. Used by one thread. */
  static final class Builder {
    private final List<String> conflictingKeys = new ArrayList<>();
    private final List<Refused> refused = new ArrayList<>();
    private long adopted;
    private long bytes;
    private long conflicts;
    private long refusals;

    void adopted(long size) {
      adopted++;
      bytes += size;
    }

    void conflict(String key) {
      conflicts++;
      if (conflictingKeys.size() < MAX_LISTED_KEYS) {
        conflictingKeys.add(key);
      }
    }

    void refused(Refused key) {
      refusals++;
      if (refused.size() < MAX_LISTED_KEYS) {
        refused.add(key);
      }
    }

    AdoptionReport build() {
      return new AdoptionReport(
          adopted, bytes, conflicts, List.copyOf(conflictingKeys), refusals, List.copyOf(refused));
    }
  }
}
