package io.kittenfs.commands.buckets;

import io.kittenfs.cli.ArgumentEcho;
import io.kittenfs.client.internal.Call;
import io.kittenfs.text.DurationText;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags that set the versioning of a bucket. A picocli mixin. */
final class VersionFlags {
  @Option(
      names = "--versions",
      negatable = true,
      description =
          "Keep deleted and replaced objects as old versions. With --no-versions, the bucket keeps no further versions.")
  private Boolean isEnabled;

  @Option(
      names = "--keep-versions",
      paramLabel = "DAYS",
      converter = Days.class,
      description = "How long to keep an old version, such as 30d; or forever, the default.")
  private String daysToKeepVersions;

  @Option(
      names = "--lock",
      paramLabel = "DAYS",
      converter = LockDays.class,
      description =
          "Lock the bucket's objects, now and from now on. When an object is deleted or replaced, its old version stays locked for this many days. Not even an admin can end a lock early. --lock none stops locking new objects.")
  private String lockDays;

  /** Converts a number of days into the value of a query parameter. */
  static class Days implements ITypeConverter<String>, ArgumentEcho.ExplainsInput {
    @Override
    public String convert(String text) {
      return text.equalsIgnoreCase("forever") ? "forever" : number(text, "forever");
    }

    static String number(String text, String other) {
      return DurationText.parseDays(text)
          .orElseThrow(() ->
              new TypeConversionException(
                  "'"
                      + text
                      + "' is neither a number of days, such as 30d, nor "
                      + other
                      + DurationText.adviceOnMonths(text)))
          .toString();
    }

    @Override
    public Optional<String> remark(String text) {
      return DurationText.interpretationNote(text);
    }
  }

  /**
   * Converts the days of {@code --lock} into the value of a query parameter. Unlike {@link Days},
   * it accepts {@code none} to turn the lock off, and does not accept {@code forever}.
   */
  static final class LockDays extends Days {
    @Override
    public String convert(String text) {
      return text.matches("(?i)none|off|0d?") ? "none" : number(text, "none");
    }
  }

  /** The days after which old versions are removed, if a flag gives a number. */
  Optional<String> keptDays() {
    return Optional.ofNullable(daysToKeepVersions).filter(text -> !text.equals("forever"));
  }

  /** What these flags do to later deletions and replacements, for the user. */
  String describeEffectOn(String bucket) {
    return (enablesVersions()
            ? "The bucket %s keeps a version of each object that is deleted or replaced."
            : "The bucket %s keeps no further versions. Those that it has stay, and take space; only a version from a time without versions goes with the next change of its object.")
        .formatted(bucket);
  }

  private boolean enablesVersions() {
    return isEnabled == null || isEnabled;
  }

  boolean changesLock() {
    return lockDays != null;
  }

  /** Whether the flags give objects a lock. */
  boolean locks() {
    return changesLock() && !lockDays.equals("none");
  }

  /** The days of the lock; only if the flags give {@linkplain #locks one}. */
  long lockDays() {
    return Long.parseLong(lockDays);
  }

  boolean isEmpty() {
    return isEnabled == null && daysToKeepVersions == null && lockDays == null;
  }

  /**
   * Adds the flags to a request. A time to keep or lock versions enables versioning, unless {@code
   * --no-versions} is given.
   */
  Call addedTo(Call call) {
    Call withState =
        isEmpty() ? call : call.with("versioning", enablesVersions() ? "enabled" : "suspended");
    Call withDays =
        daysToKeepVersions == null
            ? withState
            : withState.with("keep_versions", daysToKeepVersions);
    return lockDays == null ? withDays : withDays.with("lock_days", lockDays);
  }
}
