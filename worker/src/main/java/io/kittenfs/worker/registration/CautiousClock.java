package io.kittenfs.worker.registration;

import io.kittenfs.files.PinnedDirectory;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clock by which locks and held values end. It is set once, at the first start, and then only
 * advances with the steady clock, so a wall clock that jumps ahead ends nothing. It does not catch
 * up either: at any faster rate, such a jump would shorten each lock. So it falls behind while the
 * worker is stopped, until the operator confirms the time with a file in the data directory. Safe
 * for use by many threads.
 */
public final class CautiousClock implements Closeable {
  /** The file with a time that the operator has confirmed. The worker takes it and deletes it. */
  public static final String CONFIRMED = "confirmed-time";

  private static final Logger LOGGER = LoggerFactory.getLogger(CautiousClock.class);
  private static final String SAVED = "cautious-time";
  private static final Duration PAUSE = Duration.ofSeconds(3);

  /** A crash loses so much time at most. */
  private static final Duration SAVE_PAUSE = Duration.ofMinutes(10);

  private final Path data;
  private final PinnedDirectory disk;
  private final LongSupplier firstTime;
  private final Scheduler scheduler;
  private final Job job;

  /** From the steady clock to this one, in milliseconds; null until it is set. */
  private final AtomicReference<Long> offset = new AtomicReference<>();

  /** The time in the file; used only by the job, and after its end. */
  private long saved;

  /**
   * Goes on from the time that was saved.
   *
   * @param firstTime sets a clock that has never run, when it is first read
   */
  public CautiousClock(Path data, LongSupplier firstTime, Scheduler scheduler) throws IOException {
    this.data = data;
    this.disk = new PinnedDirectory(data);
    this.firstTime = firstTime;
    this.scheduler = scheduler;
    this.job = new TaskQueue(scheduler, "cautious-clock").job(PAUSE, this::run);
    // A damaged file ends no lock, and status asks for a confirmation.
    SyncedFile.read(data.resolve(SAVED))
        .ifPresent(content -> set(parse(content).orElse(Instant.EPOCH).toEpochMilli()));
  }

  public void start() {
    job.start();
  }

  private static Optional<Instant> parse(byte[] content) {
    try {
      return Optional.of(Instant.parse(new String(content, StandardCharsets.US_ASCII).strip()));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  private long steady() {
    return TimeUnit.NANOSECONDS.toMillis(scheduler.nanoTime());
  }

  private void set(long millis) {
    offset.set(millis - steady());
  }

  /** The time in milliseconds since 1970. */
  public long millis() {
    if (offset.get() == null && offset.compareAndSet(null, firstTime.getAsLong() - steady())) {
      job.wake();
    }
    return steady() + offset.get();
  }

  /** How far it is behind a time; zero until it is set. */
  public Duration behind(Instant now) {
    return Duration.ofMillis(offset.get() == null ? 0 : now.toEpochMilli() - millis());
  }

  private Duration run() throws IOException {
    Path confirmation = data.resolve(CONFIRMED);
    Optional<Instant> confirmed =
        Files.exists(confirmation)
            ? SyncedFile.read(confirmation).flatMap(CautiousClock::parse)
            : Optional.empty();
    if (confirmed.isPresent()) {
      set(confirmed.get().toEpochMilli());
      save();
      Files.delete(confirmation);
      LOGGER.info("The operator has confirmed the time {}", confirmed.get());
    } else if (offset.get() != null && Math.abs(millis() - saved) >= SAVE_PAUSE.toMillis()) {
      save();
    }
    return PAUSE;
  }

  private void save() throws IOException {
    disk.require();
    long now = millis();
    SyncedFile.replace(
        data.resolve(SAVED),
        (Instant.ofEpochMilli(now) + "\n").getBytes(StandardCharsets.US_ASCII));
    saved = now;
  }

  /** Saves the time. If that fails, the next start goes on from an earlier one. */
  @Override
  public void close() {
    job.close();
    try {
      if (offset.get() != null) {
        save();
      }
    } catch (IOException e) {
      LOGGER.warn("The time of the cautious clock could not be saved: {}", e.toString());
    }
  }
}
