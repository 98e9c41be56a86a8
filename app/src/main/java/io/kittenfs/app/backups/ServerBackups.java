package io.kittenfs.app.backups;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.util.concurrent.RateLimiter;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.TempFiles;
import io.kittenfs.commands.backup.StoreSecret;
import io.kittenfs.commands.restic.Surroundings;
import io.kittenfs.commands.snapshots.BackupRepository;
import io.kittenfs.commands.snapshots.TargetConnection;
import io.kittenfs.files.Directories;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.tasks.TaskQueue;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** Runs the {@link BackupSchedule} of a server on a thread, and stops it with the server. */
public final class ServerBackups implements Closeable {
  private static final Duration STEP_INTERVAL = Duration.ofSeconds(2);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  /** The folder for temporary files, which may be too large for those of the system. */
  private static final String WORK_FOLDER = "backup-work";

  private final Path work;
  private final TaskQueue queue;
  private final TargetConnection target;
  private final BackupSchedule schedule;
  private volatile BooleanSupplier isActing = () -> true;

  /**
   * Prepares the backups, without a request.
   *
   * @param directory of the server
   * @throws CommandFailure if the settings lack something
   */
  public ServerBackups(BackupSettings settings, Path directory) throws CommandFailure {
    work = directory.resolve(WORK_FOLDER);
    Surroundings around = Surroundings.ofProcess(this::createTempFile, InstantSource.system());
    queue = new TaskQueue(around.scheduler(), "backup");
    Optional<RateLimiter> limit = settings.rate().map(rate -> RateLimiter.create((double) rate));
    IntConsumer pace =
        bytes -> {
          // Small files pass, so that a run that ends can still remove its lock.
          if (bytes > 1 << 10) {
            requireRunning();
          }
          limit.ifPresent(it -> it.acquire(bytes));
        };
    target =
        new TargetConnection(
            settings.target(),
            settings.target().open(pace),
            around,
            "kittenfs serve " + directory.toAbsolutePath().normalize());
    schedule = new BackupSchedule(settings, target, around, directory);
  }

  /** Uses the system's folder if the server's disk has failed, when a backup matters most. */
  private Path createTempFile() throws IOException {
    try {
      Directories.requireExisting(work.getParent());
      return TempFiles.in(Files.createDirectories(work)).create();
    } catch (IOException e) {
      return Files.createTempFile("kittenfs-", null);
    }
  }

  private void requireRunning() {
    if (queue.isStopped() || !isActing.getAsBoolean()) {
      throw new CancellationException("This server no longer makes the backups.");
    }
  }

  public BackupReports reports() {
    return schedule;
  }

  /** The secret of the store whose backups the target has. Call this before {@link #start}. */
  public Optional<String> savedSecret() throws IOException {
    Optional<BackupRepository> repository = target.open();
    return repository.isPresent() ? StoreSecret.in(repository.get()) : Optional.empty();
  }

  /**
   * Begins to make backups.
   *
   * @param client the variables with which a command reaches this server as an admin
   * @param isActing whether this server's master acts for the store
   */
  public void start(
      String storeId,
      Map<String, String> client,
      Optional<String> secret,
      BooleanSupplier isActing) {
    this.isActing = isActing;
    CommandContext context =
        CommandContext.ofProcess(client)
            .withNetwork(chain -> {
              requireRunning();
              return chain.proceed(chain.request());
            });
    queue.execute(this::deleteLeftovers);
    queue
        .newJob(
            STEP_INTERVAL,
            () -> {
              if (isActing.getAsBoolean()) {
                schedule.step(
                    new BackupSchedule.Store(storeId, () -> RemoteKeys.patient(context), secret));
              } else {
                schedule.standBy();
              }
              return STEP_INTERVAL;
            })
        .start();
  }

  /** Deletes the temporary files of a process that was killed. */
  private void deleteLeftovers() {
    try {
      if (Files.isDirectory(work)) {
        MoreFiles.deleteDirectoryContents(work, RecursiveDeleteOption.ALLOW_INSECURE);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends a backup that runs. The next one continues it. */
  @Override
  public void close() throws IOException {
    queue.close(CLOSE_TIMEOUT);
    target.close();
  }
}
