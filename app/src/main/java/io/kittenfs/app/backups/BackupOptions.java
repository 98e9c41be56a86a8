package io.kittenfs.app.backups;

import io.kittenfs.cli.ByteSize;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.TimeSpan;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.snapshots.Retention;
import io.kittenfs.commands.targets.Target;
import io.kittenfs.error.KittenException;
import java.nio.file.FileSystem;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags of {@code serve} for its backups. A picocli mixin. */
public final class BackupOptions {
  private static final Duration MIN_PERIOD = Duration.ofMinutes(1);
  private static final Duration MAX_PERIOD = Duration.ofDays(14);
  private static final long MIN_RATE = 100_000;

  @Option(
      names = "--backup-to",
      paramLabel = "TARGET",
      description =
          "Back the store up to a restic repository in this directory, or at s3:https://HOST/BUCKET/FOLDER. Needs KITTEN_BACKUP_PASSWORD; for S3 also AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. [KITTEN_BACKUP_TO]")
  private String target;

  @Option(
      names = "--backup-every",
      paramLabel = "TIME",
      defaultValue = "1d",
      converter = TimeSpan.class,
      description =
          "Time between two backups, from 1min to 14d; 1d by default. [KITTEN_BACKUP_EVERY]")
  private Duration period;

  @Option(
      names = "--backup-keep-daily",
      paramLabel = "N",
      defaultValue = "30",
      description =
          "Keep the last backup of this many days; 30 by default. [KITTEN_BACKUP_KEEP_DAILY]")
  private int daily;

  @Option(
      names = "--backup-keep-monthly",
      paramLabel = "N",
      defaultValue = "12",
      description =
          "Keep the last backup of this many months; 12 by default. [KITTEN_BACKUP_KEEP_MONTHLY]")
  private int monthly;

  @Option(
      names = "--backup-rate",
      paramLabel = "SIZE",
      converter = ByteSize.class,
      description =
          "Maximum bytes per second to and from the target of the backups, such as 2MB. [KITTEN_BACKUP_RATE]")
  private Long rate;

  /**
   * The settings; empty if the server makes no backups.
   *
   * @throws KittenException with a message for the user
   */
  public Optional<BackupSettings> settings(Map<String, String> environment, FileSystem files) {
    if (target == null) {
      if (EnvironmentDefaults.read(environment, Target.PASSWORD_VARIABLE).isPresent()) {
        throw KittenException.invalid(
            Target.PASSWORD_VARIABLE + " is set, but no target. Set KITTEN_BACKUP_TO, too.");
      }
      return Optional.empty();
    }
    require(
        period.compareTo(MIN_PERIOD) >= 0 && period.compareTo(MAX_PERIOD) <= 0,
        "--backup-every must be from 1min to 14d.");
    require(daily >= 1, "--backup-keep-daily must be at least 1.");
    require(monthly >= 0, "--backup-keep-monthly must be at least 0.");
    require(rate == null || rate >= MIN_RATE, "--backup-rate must be at least 100kB.");
    try {
      return Optional.of(
          new BackupSettings(
              new Target(target, environment, files),
              period,
              new Retention(daily, monthly),
              Optional.ofNullable(rate)));
    } catch (CommandFailure e) {
      throw KittenException.invalid("--backup-to: " + e.getMessage());
    }
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw KittenException.invalid(message);
    }
  }
}
