package io.kittenfs.store.database;

import com.google.common.io.BaseEncoding;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far the verification of a store has come, and when the last one finished. It is saved beside
 * the database, so that a machine which restarts daily still verifies everything. One thread
 * changes it; any may ask for {@link #finished}.
 */
public final class VerificationProgress {
  private static final Logger LOGGER = LoggerFactory.getLogger(VerificationProgress.class);
  private static final Duration SAVE_INTERVAL = Duration.ofMinutes(1);
  private static final BaseEncoding HEX = BaseEncoding.base16();

  /** The steps of a verification, in their order. Each goes through its places in theirs. */
  public enum Stage {
    TABLES,
    COUNTERS,
    OTHER_ROWS,
    VALUES
  }

  /**
   * The content of the file.
   *
   * @param begun when the last verification began; null before the first
   * @param stage null unless it is unfinished
   * @param place the last one of that stage that is verified, in hex
   * @param finished when the last complete one ended; null before the first
   */
  private record Saved(Instant begun, Stage stage, String place, Instant finished) {}

  private final StoreDatabases databases;
  private final LongSupplier nanoTime;
  private volatile Saved state = new Saved(null, null, "", null);
  private boolean isSaved = true;
  private long savedAt;

  /** Reads the file. Without a valid one, the store counts as never verified. */
  public VerificationProgress(StoreDatabases databases, LongSupplier nanoTime) {
    this.databases = databases;
    this.nanoTime = nanoTime;
    this.savedAt = nanoTime.getAsLong();
    try {
      Saved read = WireJson.read(Files.readAllBytes(databases.verificationFile()), Saved.class);
      if (read != null && read.place() != null && HEX.canDecode(read.place())) {
        state = read;
      }
    } catch (IOException e) {
      LOGGER.debug("No earlier verification is known", e);
    }
  }

  /** When the last complete verification ended. */
  public Optional<Instant> finished() {
    return Optional.ofNullable(state.finished());
  }

  /** Whether a verification has begun and not ended. */
  public boolean isUnfinished() {
    return state.stage() != null;
  }

  /** Whether none has begun within some time. One from the future was dated by a wrong clock. */
  public boolean isOlderThan(Duration age, Instant now) {
    Instant begun = state.begun();
    return begun == null || begun.isAfter(now) || !now.isBefore(begun.plus(age));
  }

  public void begin(Instant now) {
    change(new Saved(now, Stage.TABLES, "", state.finished()));
  }

  /** Whether the present verification has already passed a place. */
  public boolean hasPassed(Stage stage, byte[] place) {
    return hasEnded(stage)
        || lastPlace(stage).filter(last -> Arrays.compareUnsigned(place, last) <= 0).isPresent();
  }

  /** Whether the present verification is in a later stage. */
  public boolean hasEnded(Stage stage) {
    return isUnfinished() && stage.compareTo(state.stage()) < 0;
  }

  /** The last place that is verified, if the present verification is in this stage. */
  public Optional<byte[]> lastPlace(Stage stage) {
    return stage == state.stage() ? Optional.of(HEX.decode(state.place())) : Optional.empty();
  }

  /** Notes that all up to a place is verified. */
  public void pass(Stage stage, byte[] place) {
    change(new Saved(state.begun(), stage, HEX.encode(place), state.finished()));
  }

  /**
   * Ends the present verification.
   *
   * @param finished empty if damage has kept it from reading everything
   */
  public void end(Optional<Instant> finished) {
    change(new Saved(state.begun(), null, "", finished.orElse(state.finished())));
    save();
  }

  private void change(Saved next) {
    state = next;
    isSaved = false;
    if (nanoTime.getAsLong() - savedAt >= SAVE_INTERVAL.toNanos()) {
      save();
    }
  }

  /** Writes the file if it is outdated. If that fails, the next start only repeats some work. */
  public void save() {
    if (isSaved) {
      return;
    }
    savedAt = nanoTime.getAsLong();
    try {
      SyncedFile.replace(databases.verificationFile(), WireJson.write(state));
      isSaved = true;
    } catch (IOException e) {
      LOGGER.debug("The progress of the verification cannot be saved", e);
    }
  }
}
