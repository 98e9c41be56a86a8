package io.kittenfs.keys.folders;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.wire.ListedKey;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Sums up the old versions that a lock keeps, and those that a change can remove. Immutable.
 *
 * @param locked the versions with a running retention period or a legal hold
 * @param lockedUntil the end of the last of those periods; null if there is none
 * @param legalHolds the versions with a legal hold
 * @param nullVersions the versions that S3 calls {@code null}. While versioning is suspended, the
 *     next change of their key replaces them
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OldVersionTotals(
    Group locked, Instant lockedUntil, Group legalHolds, Group nullVersions) {
  /**
   * Some old versions.
   *
   * @param keys the first few of their keys
   */
  public record Group(long versions, long bytes, List<String> keys) {
    private static final int MAX_KEYS = 8;
    private static final Group NONE = new Group(0, 0, List.of());

    private Group plus(VersionEntry entry) {
      return new Group(
          versions + 1,
          bytes + entry.value().size(),
          keys.size() == MAX_KEYS || keys.contains(entry.key())
              ? keys
              : ImmutableList.<String>builder().addAll(keys).add(entry.key()).build());
    }
  }

  /** Reads the entries of some histories once. */
  public static OldVersionTotals of(Iterator<VersionEntry> entries, Instant now) {
    Group locked = Group.NONE;
    Group legalHolds = Group.NONE;
    Group nullVersions = Group.NONE;
    Instant until = now;
    while (entries.hasNext()) {
      VersionEntry entry = entries.next();
      if (entry.latest() || entry.kind() != VersionEntry.Kind.VERSION) {
        continue;
      }
      ObjectLock lock = ListedKey.lockOf(entry);
      Optional<Instant> end = lock.periodAt(now).map(ObjectLock.RetentionPeriod::until);
      until = Comparators.max(until, end.orElse(now));
      locked = end.isPresent() || lock.isHeld() ? locked.plus(entry) : locked;
      legalHolds = lock.isHeld() ? legalHolds.plus(entry) : legalHolds;
      nullVersions = entry.nullVersion() ? nullVersions.plus(entry) : nullVersions;
    }
    return new OldVersionTotals(
        locked, until.isAfter(now) ? until : null, legalHolds, nullVersions);
  }
}
