package io.kittenfs.commands.snapshots;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.restic.Snapshots;
import io.kittenfs.commands.snapshots.BackupSnapshot.Facts;
import io.kittenfs.commands.snapshots.BackupSnapshot.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The snapshots of stores in a repository, at one time. A store is an <em>owner</em> if it has made
 * the first snapshot, has been restored from the repository, or was confirmed. Immutable.
 *
 * @param all the oldest first
 */
public record SnapshotHistory(List<BackupSnapshot> all) {
  /**
   * A store's size is compared with this many snapshots, so that a loss in steps is noticed too.
   */
  private static final int COMPARED_SNAPSHOTS = 30;

  /** By how much the clocks of the machines that make snapshots may differ. */
  public static final Duration CLOCK_TOLERANCE = Duration.ofHours(1);

  /** A longer time between two snapshots counts as a jump of the clock. */
  public static final Duration MAX_GAP = Duration.ofDays(32);

  /**
   * What a server knows beyond the repository.
   *
   * @param confirmed the snapshot up to which somebody has confirmed that all is right
   * @param hasClockJumped whether the server has seen its clock jump since its last snapshot
   */
  public record Observations(Optional<HashCode> confirmed, boolean hasClockJumped) {
    public static final Observations NONE = new Observations(Optional.empty(), false);
  }

  public static SnapshotHistory of(Snapshots.Listing listing) {
    return new SnapshotHistory(
        listing.snapshots().stream()
            .flatMap(it -> BackupSnapshot.of(it).stream())
            .sorted(
                Comparator.comparingLong(BackupSnapshot::number)
                    .thenComparing(BackupSnapshot::time))
            .toList());
  }

  /** The newest snapshot that meets a condition. */
  public Optional<BackupSnapshot> last(Predicate<BackupSnapshot> condition) {
    return all.reversed().stream().filter(condition).findFirst();
  }

  private Set<String> owners() {
    return all.stream()
        .filter(it -> !it.stop().equals(Optional.of(Stop.OTHER_STORE)))
        .map(it -> it.facts().store())
        .collect(Collectors.toSet());
  }

  public boolean isOwner(String store) {
    return owners().contains(store);
  }

  /**
   * The snapshot that the next one of a store follows. A trial restore into another store, and the
   * snapshots of a stranger, do not disturb an owner.
   */
  public Optional<BackupSnapshot> predecessorFor(String store) {
    Set<String> owners = owners();
    return last(it -> it.isOf(store) || (it.isBackup() && owners.contains(it.facts().store())));
  }

  /** Why this store may remove no snapshot now. */
  public Optional<Stop> stopFor(String store) {
    return predecessorFor(store)
        .flatMap(last -> last.isOf(store) ? last.stop() : Optional.of(Stop.OTHER_STORE));
  }

  /** The tags of the next snapshot. */
  List<String> tagsOfNext(Facts facts, Instant time, Observations seen) {
    long number = all.isEmpty() ? 1 : all.getLast().number() + 1;
    Optional<Stop> ifIncomplete = Optional.of(Stop.INCOMPLETE).filter(_ -> !facts.isComplete());
    Optional<BackupSnapshot> last = predecessorFor(facts.store());
    if (last.isEmpty() || facts.kind() == Kind.RESTORED) {
      return BackupSnapshot.tagsOf(facts, number, number, ifIncomplete);
    }
    boolean isConfirmed = seen.confirmed().equals(last.map(BackupSnapshot::id));
    // After a confirmation, the store is compared with its own confirmed snapshot, if it has one.
    long since =
        !isConfirmed
            ? last.get().since()
            : last.get().isOf(facts.store()) ? last.get().number() : number;
    boolean hasJumped = seen.hasClockJumped() || (!isConfirmed && isJump(last.get().time(), time));
    Optional<Stop> stop =
        stopFor(facts.store())
            .filter(_ -> !isConfirmed)
            .or(() -> ifIncomplete)
            .or(() -> Optional.of(Stop.DATA_LOST).filter(_ -> hasLostMuch(facts, since)))
            .or(() -> Optional.of(Stop.CLOCK_JUMPED).filter(_ -> hasJumped));
    return BackupSnapshot.tagsOf(facts, number, since, stop);
  }

  private static boolean isJump(Instant last, Instant now) {
    return now.isBefore(last.minus(CLOCK_TOLERANCE)) || now.isAfter(last.plus(MAX_GAP));
  }

  private boolean hasLostMuch(Facts now, long since) {
    return all.reversed().stream()
        .filter(it -> it.isOf(now.store()) && it.number() >= since)
        .limit(COMPARED_SNAPSHOTS)
        .map(BackupSnapshot::facts)
        .anyMatch(then -> 2 * now.objects() < then.objects() || 2 * now.bytes() < then.bytes());
  }

  /** The snapshots that this store may remove now, the oldest first. */
  public List<BackupSnapshot> dueFor(String store, Retention retention) {
    Set<String> owners = owners();
    return !owners.contains(store) || stopFor(store).isPresent()
        ? List.of()
        : retention.dueAmong(
            all.stream()
                .filter(
                    it -> it.facts().kind() != Kind.MANUAL && owners.contains(it.facts().store()))
                .toList());
  }

  /**
   * The snapshot that a restore takes: the newest complete one of an owner, up to a time. A store
   * that is an owner gets one of its own, if there is one.
   *
   * @param store the store that is restored to; empty text if it is unknown
   */
  public Optional<BackupSnapshot> toRestore(String store, Instant until) {
    Set<String> owners = owners();
    Predicate<BackupSnapshot> isUsable =
        it ->
            it.isBackup()
                && it.facts().isComplete()
                && owners.contains(it.facts().store())
                && !it.time().isAfter(until);
    return last(isUsable.and(it -> it.isOf(store))).or(() -> last(isUsable));
  }
}
