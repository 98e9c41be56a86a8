package io.kittenfs.store.maintenance;

import com.google.common.io.BaseEncoding;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.store.database.Damage;
import io.kittenfs.store.database.StoreDatabases;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far the verification of a store has come, when the last one finished, and when the next one
 * is due. It is saved beside the database, so that a machine which restarts daily still verifies
 * everything. One thread changes it; any may ask for {@link #lastFinishedAt}.
 */
final class VerificationProgress {
  private static final Logger LOGGER = LoggerFactory.getLogger(VerificationProgress.class);
  private static final Duration DELAY_OF_FIRST_RUN = Duration.ofHours(1);
  private static final Duration RUN_INTERVAL = Duration.ofHours(24);
  private static final Duration SAVE_INTERVAL = Duration.ofMinutes(1);
  private static final BaseEncoding HEX = BaseEncoding.base16();

  /**
   * The stages of a verification, in their order. Each stage visits its items (table files or rows)
   * in ascending order of their names or keys, which are called places here.
   */
  enum Stage {
    TABLES,
    COUNTERS,
    OTHER_ROWS,
    VALUES
  }

  /**
   * How far a verification has come.
   *
   * @param place the last verified place of the stage, in hex
   * @param file the id of a partly verified large value after that place; may be empty
   * @param bytes how many bytes of that file are verified
   */
  private record Position(Stage stage, String place, String file, long bytes) {
    static final Position START = new Position(Stage.TABLES, "", "", 0);

    boolean isValid() {
      return stage != null && place != null && HEX.canDecode(place) && file != null && bytes >= 0;
    }
  }

  /**
   * The content of the file.
   *
   * @param due when the next verification begins
   * @param position null unless a verification is unfinished
   * @param isCleanRecheck whether the unfinished verification began because of earlier damage, and
   *     has found none
   * @param finished when the last complete verification ended; null before the first
   */
  private record SavedProgress(
      Instant due, Position position, boolean isCleanRecheck, Instant finished) {}

  private final StoreDatabases databases;
  private final Damage damage;
  private final StoreClock clock;
  private volatile SavedProgress state;

  /** What the file holds now; null if it has no valid content. */
  private SavedProgress stateInFile;

  private long savedAtNanos;

  /**
   * Whether {@link Damage} still knows all damage that the current verification has found. After a
   * restart in the middle of a verification it may not, because those findings are lost.
   */
  private boolean knowsAllDamageFound;

  /** Reads the file. Without a valid one, the store counts as never verified. */
  VerificationProgress(StoreDatabases databases, Damage damage, StoreClock clock) {
    this.databases = databases;
    this.damage = damage;
    this.clock = clock;
    this.savedAtNanos = clock.steady().getAsLong();
    this.stateInFile = read(databases).orElse(null);
    this.state =
        stateInFile != null
            ? stateInFile
            : new SavedProgress(
                clock.source().instant().plus(DELAY_OF_FIRST_RUN), null, false, null);
    this.knowsAllDamageFound = state.isCleanRecheck();
  }

  private static Optional<SavedProgress> read(StoreDatabases databases) {
    try {
      return Optional.ofNullable(
              WireJson.read(Files.readAllBytes(databases.verificationFile()), SavedProgress.class))
          .filter(it -> it.due() != null && (it.position() == null || it.position().isValid()));
    } catch (IOException e) {
      LOGGER.debug("No earlier verification is known: {}", e.toString());
      return Optional.empty();
    }
  }

  /**
   * When the last complete verification ended. Empty if there was none, or if that time lies in the
   * future because the clock was ahead.
   */
  Optional<Instant> lastFinishedAt() {
    return Optional.ofNullable(state.finished()).filter(time -> !time.isAfter(now()));
  }

  private Instant now() {
    return clock.source().instant();
  }

  boolean isUnfinished() {
    return state.position() != null;
  }

  /**
   * Whether the next verification should begin. A due time more than a day ahead comes from a wrong
   * clock, and counts as reached.
   */
  boolean isDue() {
    Instant now = now();
    return !now.isBefore(state.due()) || state.due().isAfter(now.plus(RUN_INTERVAL));
  }

  void begin() {
    knowsAllDamageFound = true;
    state =
        new SavedProgress(
            now().plus(RUN_INTERVAL), Position.START, damage.isUnverified(), state.finished());
  }

  /**
   * Prepares to go on after a restart. Until the next save, the file holds the start position: if
   * an unreadable table crashes the process now, the next process reads the tables first, and does
   * not crash again.
   */
  void resume() {
    save(stateAt(Position.START));
  }

  /** Whether the present verification has already passed a place. */
  boolean hasPassed(Stage stage, byte[] itemKey) {
    return hasEnded(stage)
        || lastVerifiedItemKey(stage)
            .filter(last -> Arrays.compareUnsigned(itemKey, last) <= 0)
            .isPresent();
  }

  /** Whether the present verification is in a later stage. */
  boolean hasEnded(Stage stage) {
    return position().filter(it -> stage.compareTo(it.stage()) < 0).isPresent();
  }

  /** The last place that is verified, if the present verification is in this stage. */
  Optional<byte[]> lastVerifiedItemKey(Stage stage) {
    return position().filter(it -> it.stage() == stage).map(it -> HEX.decode(it.place()));
  }

  /** How many bytes at the start of a large value are verified. */
  long verifiedBytes(String blobIdHex) {
    return position().filter(it -> it.file().equals(blobIdHex)).map(Position::bytes).orElse(0L);
  }

  private Optional<Position> position() {
    return Optional.ofNullable(state.position());
  }

  /**
   * Records that a stage has verified everything up to and including a place (a table's file name
   * or a row's key).
   */
  void markVerifiedUpTo(Stage stage, byte[] itemKey) {
    moveTo(new Position(stage, HEX.encode(itemKey), "", 0));
  }

  /** Notes that so many bytes of the next large value are verified. */
  void markVerifiedInFile(String blobIdHex, long bytes) {
    position().ifPresent(it -> moveTo(new Position(it.stage(), it.place(), blobIdHex, bytes)));
  }

  private void moveTo(Position position) {
    state = stateAt(position);
    saveIfIntervalPassed();
  }

  private SavedProgress stateAt(Position position) {
    return new SavedProgress(
        state.due(),
        position,
        state.isCleanRecheck() && damage.description().isEmpty(),
        state.finished());
  }

  /** Ends the present verification, which has read everything. */
  void finish() {
    end(now());
  }

  /** Ends the present verification, because damage keeps it from reading everything. */
  void abandon() {
    end(state.finished());
  }

  private void end(Instant lastFinishedAt) {
    if (knowsAllDamageFound) {
      damage.verified();
    }
    state = new SavedProgress(state.due(), null, false, lastFinishedAt);
    save(state);
  }

  /** Writes the file if it is outdated, at most once a minute. */
  void saveIfIntervalPassed() {
    if (clock.steady().getAsLong() - savedAtNanos >= SAVE_INTERVAL.toNanos()) {
      save(state);
    }
  }

  /** Writes the position of an unfinished verification. */
  void saveUnfinished() {
    position().ifPresent(it -> save(stateAt(it)));
  }

  /** Writes the file. If this fails, the next start only repeats some work. */
  private void save(SavedProgress content) {
    if (content.equals(stateInFile)) {
      return;
    }
    savedAtNanos = clock.steady().getAsLong();
    try {
      SyncedFile.replace(databases.verificationFile(), WireJson.write(content));
      stateInFile = content;
    } catch (IOException e) {
      LOGGER.debug("The progress of the verification cannot be saved", e);
    }
  }
}
