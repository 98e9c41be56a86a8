package io.kittenfs.commands.snapshots;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.restic.Snapshots;
import io.kittenfs.commands.snapshots.BackupSnapshot.Facts;
import io.kittenfs.commands.snapshots.BackupSnapshot.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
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
   * A store's size is compared with the snapshots of this many days, so that a loss in steps is
   * noticed too.
   */
  private static final int COMPARED_DAYS = 30;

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

  private long nextNumber() {
    return all.isEmpty() ? 1 : all.getLast().number() + 1;
  }

  private static Optional<Stop> ifIncomplete(Facts facts) {
    return Optional.of(Stop.INCOMPLETE).filter(_ -> !facts.isComplete());
  }

  /**
   * The tags of a backup that ends now.
   *
   * @param start may be long before the start of a shorter backup that has ended meanwhile
   */
  List<String> tagsOfNext(Facts facts, Instant start, Instant now, Observations seen) {
    long number = nextNumber();
    BackupSnapshot last = predecessorFor(facts.store()).orElse(null);
    if (last == null) {
      return BackupSnapshot.tagsOf(facts, number, number, ifIncomplete(facts));
    }
    boolean isConfirmed = seen.confirmed().equals(Optional.of(last.id()));
    // After a confirmation, the store is compared with its own confirmed snapshot, if it has one.
    long since = !isConfirmed ? last.since() : last.isOf(facts.store()) ? last.number() : number;
    boolean isFarFromLast =
        now.isBefore(last.time().minus(CLOCK_TOLERANCE))
            || start.isAfter(last.time().plus(MAX_GAP));
    boolean hasJumped = seen.hasClockJumped() || (isFarFromLast && !isConfirmed);
    Optional<Stop> earlier = stopFor(facts.store()).filter(_ -> !isConfirmed);
    // The clock comes last, or a user who has checked only the clock would confirm a loss.
    Optional<Stop> stop =
        earlier
            .filter(it -> it != Stop.CLOCK_JUMPED)
            .or(() -> ifIncomplete(facts))
            .or(() -> ifMuchIsLost(facts, facts.store(), since))
            .or(() -> earlier)
            .or(() -> Optional.of(Stop.CLOCK_JUMPED).filter(_ -> hasJumped));
    return BackupSnapshot.tagsOf(facts, number, since, stop);
  }

  /**
   * The tags that make a store an owner, after this tree was restored into it. That ends no other
   * stop: the restored snapshot may be a bad one, or have far less than the newer ones.
   */
  List<String> tagsOfRestored(Facts facts, HashCode tree) {
    Set<String> owners = owners();
    Optional<Stop> earlier =
        last(it -> it.isBackup() && it.tree().equals(tree))
            .flatMap(BackupSnapshot::stop)
            .filter(it -> it != Stop.OTHER_STORE);
    Optional<BackupSnapshot> newest =
        last(it -> it.isBackup() && owners.contains(it.facts().store()) && !isReplaced(it));
    Optional<Stop> stop =
        ifIncomplete(facts)
            .or(() -> newest.flatMap(it -> ifMuchIsLost(facts, it.facts().store(), it.since())))
            .or(() -> earlier);
    return BackupSnapshot.tagsOf(facts, nextNumber(), nextNumber(), stop);
  }

  /** Compares a snapshot with the last ones of a store, from the number {@code since} on. */
  private Optional<Stop> ifMuchIsLost(Facts now, String store, long since) {
    Set<LocalDate> days = new HashSet<>();
    for (BackupSnapshot other : all.reversed()) {
      if (other.isOf(store) && other.number() >= since) {
        days.add(other.day());
        Facts then = other.facts();
        if (days.size() <= COMPARED_DAYS
            && (2 * now.objects() < then.objects() || 2 * now.bytes() < then.bytes())) {
          return Optional.of(Stop.DATA_LOST);
        }
      }
    }
    return Optional.empty();
  }

  /** Whether it has only what a new store had before the backups were restored into that. */
  private boolean isReplaced(BackupSnapshot snapshot) {
    return snapshot.stop().equals(Optional.of(Stop.OTHER_STORE))
        && last(it -> !it.isBackup() && it.isOf(snapshot.facts().store()))
            .filter(restored -> restored.number() > snapshot.number())
            .isPresent();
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
                && !it.time().isAfter(until)
                && !isReplaced(it);
    return last(isUsable.and(it -> it.isOf(store))).or(() -> last(isUsable));
  }
}
