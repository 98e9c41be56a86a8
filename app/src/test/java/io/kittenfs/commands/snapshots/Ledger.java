package io.kittenfs.commands.snapshots;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.restic.DamageException;
import io.kittenfs.commands.restic.Inspection;
import io.kittenfs.commands.restic.Snapshots;
import io.kittenfs.commands.restic.Snapshots.Snapshot;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A model of the snapshots that a repository must have, and of their objects. It reads no tag, and
 * shares no code with {@link Retention} or {@link SnapshotHistory}.
 */
public final class Ledger {
  // How many characters of a time name its day, and its month.
  private static final int DAY = "2030-01-10".length();
  private static final int MONTH = "2030-01".length();

  private final BackupWorld world;
  private final int daily;
  private final int monthly;
  private final Snapshots snapshots;

  /** In the order in which they were made. */
  private final List<Entry> entries = new ArrayList<>();

  private final Set<HashCode> harmed = new HashSet<>();
  private Function<Instant, Expected> next;
  private Map<String, byte[]> checkedFiles = Map.of();
  private Inspection.Cache cache = new Inspection.Cache();
  private boolean isDamaged;
  private int removedCount;

  /** Who has made a snapshot. */
  public enum Maker {
    SERVER,
    COMMAND,
    STRANGER
  }

  /**
   * What a snapshot should be.
   *
   * @param isStopped whether nothing may be removed after it
   */
  public record Expected(
      Map<String, String> objects, Maker maker, boolean isComplete, boolean isStopped) {}

  /** A snapshot that was seen in the repository. */
  public record Entry(Snapshot snapshot, Expected expected) {}

  public Ledger(BackupWorld world, int daily, int monthly) throws IOException {
    this.world = world;
    this.daily = daily;
    this.monthly = monthly;
    this.snapshots = new Snapshots(world.direct());
  }

  /** Describes the snapshot that may appear next, given its time. */
  public void expect(Function<Instant, Expected> snapshot) {
    next = snapshot;
  }

  /** The last snapshot of the store. */
  public Optional<Entry> last() {
    return entries.reversed().stream()
        .filter(it -> it.expected().maker() != Maker.STRANGER)
        .findFirst();
  }

  public boolean isStopped() {
    return last().filter(it -> it.expected().isStopped()).isPresent();
  }

  /** How many snapshots the product has removed. */
  public int removedCount() {
    return removedCount;
  }

  /** Requires that only due snapshots have gone, and that all others restore whole. */
  public void check() throws IOException {
    Map<String, byte[]> files = new HashMap<>(world.target.files);
    files.keySet().removeIf(path -> path.startsWith("locks/"));
    if (!files.equals(checkedFiles)) {
      compareList();
      readAll(false);
      checkedFiles = files;
    }
  }

  private void compareList() throws IOException {
    Set<Snapshot> present = new HashSet<>(snapshots.list().snapshots());
    Set<Snapshot> known = entries.stream().map(Entry::snapshot).collect(Collectors.toSet());
    for (Snapshot snapshot : present) {
      if (!known.contains(snapshot)) {
        entries.add(new Entry(snapshot, next.apply(snapshot.time())));
      }
    }
    List<Entry> gone = entries.stream().filter(it -> !present.contains(it.snapshot())).toList();
    if (!gone.isEmpty()) {
      assertThat(due()).as("the snapshots that may be removed").containsAll(gone);
      removedCount += gone.size();
      entries.removeAll(gone);
    }
  }

  private void readAll(boolean isTidy) throws IOException {
    try (Inspection inspection = new Inspection(world.direct(), !isDamaged, cache)) {
      for (Entry entry : entries) {
        if (!harmed.contains(entry.snapshot().id()) && !isWhole(entry, inspection)) {
          throw new AssertionError("This snapshot does not restore whole: " + entry);
        }
      }
      if (isTidy) {
        inspection.requireLittleWaste();
      }
    }
  }

  /** As {@link #check}, after a removal that has ended: without a stop, all that is due is gone. */
  public void checkAfterRemoval() throws IOException {
    compareList();
    if (!isStopped()) {
      isDamaged = false;
      harmed.clear();
    }
    readAll(!isStopped());
    assertThat(due()).as("the due snapshots that are left").isEmpty();
  }

  private static boolean isWhole(Entry entry, Inspection inspection) throws IOException {
    try {
      return BackupWorld.objectsIn(inspection, entry.snapshot().tree())
          .equals(entry.expected().objects());
    } catch (DamageException e) {
      return false;
    }
  }

  /** Excuses the snapshots that the test itself has just damaged. */
  public void noteDamage() throws IOException {
    isDamaged = true;
    cache = new Inspection.Cache();
    try (Inspection inspection = new Inspection(world.direct(), false, cache)) {
      for (Entry entry : entries) {
        if (!isWhole(entry, inspection)) {
          harmed.add(entry.snapshot().id());
        }
      }
    }
  }

  public boolean hasHarmedSnapshots() {
    return !harmed.isEmpty();
  }

  /** Deletes the damaged snapshots, as the remedy of the problem says. */
  public void forgetHarmedSnapshots() throws IOException {
    for (HashCode id : harmed) {
      snapshots.delete(id);
    }
    entries.removeIf(it -> harmed.contains(it.snapshot().id()));
    harmed.clear();
  }

  private List<Entry> due() {
    List<Entry> own = entries.stream().filter(it -> it.expected().maker() == Maker.SERVER).toList();
    List<Entry> trusted = own.stream().filter(it -> !it.expected().isStopped()).toList();
    return own.stream()
        .filter(it -> !isStopped() && !stays(it, own))
        .filter(it -> it.expected().isStopped() || !stays(it, trusted))
        .toList();
  }

  private boolean stays(Entry entry, List<Entry> among) {
    Instant time = entry.snapshot().time();
    if (Duration.between(time, among.getLast().snapshot().time()).abs().toHours() < 24) {
      return true;
    }
    List<Entry> later = among.subList(among.indexOf(entry) + 1, among.size());
    Set<String> days = periodsOf(later, DAY);
    Set<String> months = periodsOf(later, MONTH);
    return entry.expected().isComplete()
        ? (days.size() < daily && !days.contains(time.toString().substring(0, DAY)))
            || (months.size() < monthly && !months.contains(time.toString().substring(0, MONTH)))
        : days.size() < daily;
  }

  private static Set<String> periodsOf(List<Entry> entries, int length) {
    return entries.stream()
        .filter(it -> it.expected().isComplete())
        .map(it -> it.snapshot().time().toString().substring(0, length))
        .collect(Collectors.toSet());
  }
}
