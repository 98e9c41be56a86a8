package io.kittenfs.app.backups;

import com.google.common.base.CharMatcher;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.backup.BackupSource;
import io.kittenfs.commands.backup.SnapshotRun;
import io.kittenfs.commands.restic.DamageException;
import io.kittenfs.commands.restic.Lock;
import io.kittenfs.commands.restic.Surroundings;
import io.kittenfs.commands.snapshots.BackupRepository;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.SnapshotHistory;
import io.kittenfs.commands.snapshots.Stop;
import io.kittenfs.commands.snapshots.TargetConnection;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.tasks.Backoff;
import io.kittenfs.wire.backup.BackupStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a server makes a backup and removes old ones, and does it. One thread calls {@link
 * #step}, and any may ask for reports.
 */
public final class BackupSchedule implements BackupReports {
  private static final Logger LOGGER = LoggerFactory.getLogger(BackupSchedule.class);

  private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(15), Duration.ofHours(1));

  /** How often the list of snapshots is read, to see those of commands and of other machines. */
  private static final Duration LOOK_INTERVAL = Duration.ofMinutes(10);

  /** The same while removal has stopped, since a restore may end that. */
  private static final Duration SHORT_LOOK_INTERVAL = Duration.ofSeconds(30);

  /** The time for the first backup after a start, before its absence is a problem. */
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  /** More than a machine sleeps in a night, during which its steady clock stands still. */
  private static final Duration MAX_CLOCK_DRIFT = Duration.ofHours(12);

  private final BackupSettings settings;
  private final TargetConnection target;
  private final Surroundings around;
  private final Path directory;
  private volatile BackupState state;
  private SnapshotHistory history = new SnapshotHistory(List.of());
  private Duration nextLook;
  private Duration retryPause = Duration.ZERO;
  private boolean isRemovalDue;

  /** Whether a backup was put off until the next look, since each attempt costs requests. */
  private boolean waitsForRestore;

  /** Null until it is needed, and after a failure, since a client that has given up stays so. */
  private RemoteKeys keys;

  /** What the wall clock was ahead of the steady one at the last backup, or at the start. */
  private Instant clockOrigin;

  /**
   * The store that is saved.
   *
   * @param secret empty if it has none
   */
  public record Store(String id, Connector connector, Optional<String> secret) {}

  /** Makes a client of the store. */
  @FunctionalInterface
  public interface Connector {
    RemoteKeys connect() throws IOException;
  }

  /**
   * @param directory of the server, for {@link BackupNotes}
   */
  public BackupSchedule(
      BackupSettings settings, TargetConnection target, Surroundings around, Path directory) {
    this.settings = settings;
    this.target = target;
    this.around = around;
    this.directory = directory.toAbsolutePath().normalize();
    String name = settings.target().toString();
    BackupNotes notes =
        BackupNotes.readIn(directory)
            .filter(it -> name.equals(it.target()))
            .orElse(BackupNotes.first(name, now()));
    state = new BackupState(notes, false, Optional.empty(), Optional.empty(), now().plus(PATIENCE));
    nextLook = uptime();
    clockOrigin = now().minus(uptime());
  }

  private Instant now() {
    return around.clock().instant();
  }

  private Duration uptime() {
    return Duration.ofNanos(around.scheduler().nanoTime());
  }

  /** Takes the place of a step while another machine makes the backups. */
  public void standBy() {
    state = state.withPatientUntil(now().plus(PATIENCE)).withFailure(Optional.empty());
    nextLook = uptime();
    retryPause = Duration.ZERO;
  }

  /** Does what is due, which is mostly nothing. A failure becomes a problem. */
  public void step(Store store) {
    boolean isLookDue = uptime().compareTo(nextLook) >= 0;
    if (!isLookDue && (waitsForRestore || !retryPause.isZero() || !isBackupDue(store))) {
      return;
    }
    try {
      if (isLookDue) {
        waitsForRestore = false;
        look(store);
        // A run that was killed has left its lock, and perhaps half of a removal.
        isRemovalDue |= repository().deleteStaleLocks() && history.isOwner(store.id());
      }
      backUpIfDue(store);
      removeIfDue(store);
      state = state.withFailure(Optional.empty());
      retryPause = Duration.ZERO;
    } catch (CancellationException e) {
      nextLook = uptime();
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      fail(store, e);
    } finally {
      state = state.withIsRunning(false);
    }
  }

  private void fail(Store store, Throwable cause) {
    // Somebody who reads the repository, or a machine that has failed, delays only the removal.
    boolean isRemoval = isRemovalDue && !isBackupDue(store);
    boolean isHarmless =
        isRemoval
            && cause instanceof Lock.ConflictException
            && !retryPause.equals(RETRIES.longest());
    String why =
        (isRemoval
                ? "Old backups in %s could not be removed: %s"
                : "The backup to %s has failed: %s")
            .formatted(
                target,
                CharMatcher.is('.').trimTrailingFrom(CommandFailure.of(cause).getMessage()) + ".");
    LOGGER.warn(
        why, cause instanceof IOException || cause instanceof UncheckedIOException ? null : cause);
    state = state.withFailure(Optional.of(why).filter(_ -> !isHarmless));
    retryPause = RETRIES.pauseAfter(retryPause);
    nextLook = uptime().plus(retryPause);
    target.forget();
    keys = null;
  }

  private BackupRepository repository() throws IOException {
    if (state.notes().hasRepository() && target.open().isEmpty()) {
      throw new IOException(
          "Its repository is gone. Mount its disk. To begin a new one there, delete %s and restart the server."
              .formatted(directory.resolve(BackupNotes.FILE)));
    }
    return target.openOrCreate(LOGGER::info);
  }

  /** Reads the history, and notes what follows from it. */
  private void look(Store store) throws IOException {
    history = repository().history();
    Optional<BackupSnapshot> lastComplete =
        history.last(it -> it.isBackup() && it.isOf(store.id()) && it.facts().isComplete());
    Optional<Stop> stop = history.stopFor(store.id());
    note(
        state
            .notes()
            .withHasRepository(true)
            .withLast(
                lastComplete
                    .map(it ->
                        new BackupStatus.Backup(
                            it.time(), it.facts().objects(), it.facts().addedBytes()))
                    .orElse(null))
            .withStop(stop.orElse(null))
            .withStoppedAt(
                stop.flatMap(_ -> history.predecessorFor(store.id()))
                    .map(it -> it.id().toString())
                    .orElse(null)));
    state =
        state.withIncomplete(
            history.last(it -> it.isOf(store.id())).filter(it -> !it.facts().isComplete()));
    nextLook = uptime().plus(stop.isPresent() ? SHORT_LOOK_INTERVAL : LOOK_INTERVAL);
  }

  private void note(BackupNotes notes) {
    if (!notes.equals(state.notes())) {
      state = state.withNotes(notes);
      notes.writeTo(directory);
    }
  }

  private boolean isBackupDue(Store store) {
    return isConfirmed(store)
        || history
            .last(it -> it.isOf(store.id()) && it.facts().kind() == BackupSnapshot.Kind.SCHEDULED)
            .map(BackupSnapshot::time)
            .filter(last -> now().isBefore(last.plus(settings.period())))
            .filter(last -> now().isAfter(last.minus(SnapshotHistory.CLOCK_TOLERANCE)))
            .isEmpty();
  }

  private boolean isConfirmed(Store store) {
    Optional<HashCode> last = history.predecessorFor(store.id()).map(BackupSnapshot::id);
    return history.stopFor(store.id()).isPresent()
        && BackupNotes.confirmedIn(directory).equals(last);
  }

  private void backUpIfDue(Store store) throws IOException {
    if (!isBackupDue(store)) {
      return;
    }
    if (keys == null) {
      keys = store.connector().connect();
    }
    FailureLog failures = new FailureLog(LOGGER::warn);
    BackupSource source = BackupSource.open(keys, "", failures);
    if (source.isPartial() && !retryPause.equals(RETRIES.longest())) {
      throw new IOException("Some disks do not answer. After an hour, the others are saved alone.");
    }
    if (history.last(it -> it.isOf(store.id())).isEmpty() && !source.hasObjects()) {
      // A new store has nothing to lose, and its backup is not late.
      state = state.withNotes(state.notes().withSince(now()));
      return;
    }
    BackupRepository repository = repository();
    target.requireOutside(source.keys());
    try (Lock lock = repository.lock(false)) {
      look(store);
      // A new store must not save what a restore has brought so far.
      waitsForRestore = !history.isOwner(store.id()) && !history.all().isEmpty() && lock.isShared();
      if (isBackupDue(store) && !waitsForRestore) {
        state = state.withIsRunning(true);
        Predicate<HashCode> packs =
            settings.packsToRead(now()).or(repository.packsDamagedAtRemoval()::contains);
        Duration began = uptime();
        SnapshotRun.Result result =
            new SnapshotRun(
                    repository,
                    source,
                    failures,
                    BackupSnapshot.Kind.SCHEDULED,
                    store.secret(),
                    packs)
                .run(store.id(), lock, this::observations);
        report(result, uptime().minus(began));
      }
    }
    look(store);
  }

  private SnapshotHistory.Observations observations() {
    Duration drift = Duration.between(clockOrigin, now().minus(uptime())).abs();
    return new SnapshotHistory.Observations(
        BackupNotes.confirmedIn(directory), drift.compareTo(MAX_CLOCK_DRIFT) > 0);
  }

  private void report(SnapshotRun.Result result, Duration took) {
    clockOrigin = now().minus(uptime());
    isRemovalDue = true;
    BackupSnapshot snapshot = result.snapshot();
    LOGGER.info(
        "The backup is {}: snapshot {} has added {} in {} ms; {}",
        snapshot.facts().isComplete() ? "complete" : "incomplete",
        snapshot.name(),
        Display.size(snapshot.facts().addedBytes()),
        took.toMillis(),
        result.summary());
  }

  private void removeIfDue(Store store) throws IOException {
    if (!isRemovalDue) {
      return;
    }
    try {
      BackupRepository.Removal removal = repository().removeDue(store.id(), settings.retention());
      if (removal.snapshots() > 0) {
        LOGGER.info(
            "Removed {}, and freed {}",
            Display.count(removal.snapshots(), "old backup"),
            Display.size(removal.freedBytes()));
      }
      note(state.notes().withDamage(null));
    } catch (DamageException e) {
      note(state.notes().withDamage(e.getMessage()));
    }
    isRemovalDue = false;
  }

  @Override
  public BackupStatus status() {
    return state.status();
  }

  @Override
  public List<FoundProblem> problems() {
    String machine =
        around.host().isEmpty() ? "the server's machine" : "the machine " + around.host();
    return state.problems(settings.period(), now(), machine, directory);
  }

  @Override
  public String settings() {
    String text = "%s %s %s".formatted(settings.target(), settings.period(), settings.retention());
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
  }
}
