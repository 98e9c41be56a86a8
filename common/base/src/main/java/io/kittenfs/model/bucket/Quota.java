package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.Comparators;
import com.google.common.math.LongMath;
import com.google.common.primitives.Longs;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import io.kittenfs.error.Remedies;
import io.kittenfs.text.WireName;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * The most that a bucket may hold. Immutable.
 *
 * @param bytes null, and not written, for any number
 * @param objects null, and not written, for any number
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Quota(Long bytes, Long objects) {
  /** Stands for a limit that is not set. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  private static final long MIN_OVERHEAD = 1_000_000;

  /** More than the longest key and headers take. */
  private static final long OVERHEAD_OF_OBJECT = 8_000;

  /** No limit at all. */
  public static final Quota NONE = new Quota(null, null);

  /** Takes {@link #UNLIMITED} as null, and checks what arrives from other nodes. */
  public Quota {
    bytes = checked(bytes);
    objects = checked(objects);
  }

  private static Long checked(Long limit) {
    if (limit != null && limit < 0) {
      throw KittenException.invalid("A quota cannot be negative. Nothing was changed.");
    }
    return limit == null || limit == UNLIMITED ? null : limit;
  }

  /** The limit of bytes, which may be {@link #UNLIMITED}. */
  public long maxBytes() {
    return Objects.requireNonNullElse(bytes, UNLIMITED);
  }

  /** The limit of objects, which may be {@link #UNLIMITED}. */
  public long maxObjects() {
    return Objects.requireNonNullElse(objects, UNLIMITED);
  }

  /**
   * The limit of {@link Usage#overheadBytes}. It is always enough for the number of objects that
   * the quota allows.
   */
  public long maxOverhead() {
    return Longs.max(
        MIN_OVERHEAD,
        maxBytes(),
        objects == null ? 0 : LongMath.saturatedMultiply(objects, OVERHEAD_OF_OBJECT));
  }

  /** The limits of objects, bytes and overhead. */
  public Usage limits() {
    return Usage.of(maxObjects(), maxBytes()).withOverheadBytes(maxOverhead());
  }

  /** Whether a bucket may change like this. It may always shrink, also above its limit. */
  public boolean allows(Usage used, Usage growth) {
    return fits(used.bytes(), growth.bytes(), maxBytes())
        && fits(used.objects(), growth.objects(), maxObjects())
        && fits(used.overheadBytes(), growth.overheadBytes(), maxOverhead());
  }

  private static boolean fits(long used, long growth, long limit) {
    return growth <= 0 || LongMath.saturatedAdd(used, growth) <= limit;
  }

  /**
   * Refuses a change that this quota does not allow.
   *
   * @throws Refusal QUOTA_EXCEEDED, with the bucket, its use and its limit
   */
  public void require(String bucket, Usage used, Usage growth) {
    if (!fits(used.objects(), growth.objects(), maxObjects())) {
      throw exceededError(
          bucket,
          used,
          objectsText(used)
              + ", so it takes no further one."
              + (used.versions() > 0 ? " Old versions count, too." : ""),
          "--quota-objects COUNT");
    }
    if (!fits(used.bytes(), growth.bytes(), maxBytes())) {
      throw exceededError(
          bucket,
          used,
          bytesText(used)
              + ", so "
              + formatNumber(growth.bytes())
              + " more do not fit."
              + unlistedBytesText(used),
          "--quota SIZE");
    }
    if (!fits(used.overheadBytes(), growth.overheadBytes(), maxOverhead())) {
      throw exceededError(
          bucket,
          used,
          overheadText(used)
              + ". Those of unfinished uploads, old versions and held values count, too.",
          "--quota SIZE");
    }
  }

  /**
   * Whether undo may grow a bucket by this much. Undo may use up to twice the quota: the restored
   * state and the data stored since each fit into the quota, so no more is needed. Some limit is
   * necessary, or repeated deleting and undoing could store any amount.
   */
  public boolean allowsUndo(Usage used, Usage growth) {
    return allows(used.minus(limits()), growth);
  }

  /**
   * Throws QUOTA_EXCEEDED if restoring a value by undo would take the bucket beyond twice its
   * quota. Unlike that of {@link #require}, the message does not advise deleting anything.
   */
  public void requireForUndo(String bucket, Usage used, Usage growth) {
    if (!allowsUndo(used, growth)) {
      throw new Refusal(
          ErrorCode.QUOTA_EXCEEDED,
          "This would take the bucket %1$s beyond twice its quota, so it was not done. Raise the quota with `kittenfs bucket set %1$s %2$s`."
              .formatted(
                  bucket,
                  allowsUndo(used, Usage.of(growth.objects(), 0))
                      ? "--quota SIZE"
                      : "--quota-objects COUNT"));
    }
  }

  private static Refusal exceededError(
      String bucket, Usage used, String usageText, String quotaFlag) {
    return new Refusal(
        ErrorCode.QUOTA_EXCEEDED,
        "The bucket %s has %s Nothing was stored. %s"
            .formatted(bucket, usageText, remedies(bucket, used, quotaFlag)));
  }

  /** What makes room in a bucket that is {@link #usageTextIfNearLimit}. */
  public String remedies(String bucket, Usage used) {
    return remedies(
        bucket,
        used,
        isNearLimit(used.bytes(), bytes) || !isNearLimit(used.objects(), objects)
            ? "--quota SIZE"
            : "--quota-objects COUNT");
  }

  /**
   * The remedies for a full bucket. Remedies that destroy data come last, and name what they
   * destroy.
   */
  private static String remedies(String bucket, Usage used, String quotaFlag) {
    return "Raise the quota with `kittenfs bucket set %s %s`".formatted(bucket, quotaFlag)
        + (used.versions() > 0 ? "." : ", or delete objects.")
        + (used.heldBytes() > 0 ? Remedies.removeHeld(bucket) : "")
        + (used.versions() > 0 ? Remedies.removeOldVersions(bucket) : "");
  }

  /** Names the bytes that no list of the bucket shows. */
  private static String unlistedBytesText(Usage used) {
    return (used.uploadBytes() > 0
            ? " Unfinished uploads take " + formatNumber(used.uploadBytes()) + "."
            : "")
        + (used.heldBytes() > 0 ? " Held values take " + formatNumber(used.heldBytes()) + "." : "")
        + (used.versionBytes() > 0
            ? " Old versions take " + formatNumber(used.versionBytes()) + "."
            : "");
  }

  /** The use in words, such as "9 of the 10 objects of its quota", if it is nine tenths or more. */
  public Optional<String> usageTextIfNearLimit(Usage used) {
    if (isNearLimit(used.bytes(), bytes)) {
      return Optional.of(bytesText(used));
    }
    return isNearLimit(used.objects(), objects)
        ? Optional.of(objectsText(used))
        : Optional.of(overheadText(used))
            .filter(any -> isNearLimit(used.overheadBytes(), maxOverhead()));
  }

  private String overheadText(Usage used) {
    return formatNumber(used.overheadBytes())
        + " of the "
        + formatNumber(maxOverhead())
        + " bytes that its quota allows for names and headers";
  }

  private static boolean isNearLimit(long used, Long limit) {
    return limit != null && used >= limit - limit / 10;
  }

  private String bytesText(Usage used) {
    return formatNumber(used.bytes())
        + " of the "
        + formatNumber(maxBytes())
        + " bytes of its quota";
  }

  private String objectsText(Usage used) {
    return formatNumber(used.objects())
        + " of the "
        + formatNumber(maxObjects())
        + " objects of its quota";
  }

  private static String formatNumber(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  /** How full a limit is. */
  public enum Level implements WireName {
    OK,
    /** Nine tenths or more are used. */
    NEARLY_FULL,
    FULL
  }

  /**
   * The use of one limit.
   *
   * @param percent rounded down
   */
  public record Use(long percent, Level level) {
    private static Use of(long used, long limit) {
      return new Use(
          limit == 0 ? 100 : (long) (100.0 * used / limit),
          used >= limit ? Level.FULL : isNearLimit(used, limit) ? Level.NEARLY_FULL : Level.OK);
    }
  }

  /**
   * The use of the limit of bytes, if there is one. Names and headers have a second allowance, so
   * the fuller one counts.
   */
  public Optional<Use> useOfBytes(Usage used) {
    return Optional.ofNullable(bytes)
        .map(limit ->
            Comparators.max(
                Use.of(used.bytes(), limit),
                Use.of(used.overheadBytes(), maxOverhead()),
                Comparator.comparing(Use::level).thenComparingLong(Use::percent)));
  }

  /** The use of the limit of objects, if there is one. */
  public Optional<Use> useOfObjects(Usage used) {
    return Optional.ofNullable(objects).map(limit -> Use.of(used.objects(), limit));
  }

  /** The given share of each limit, rounded down. */
  public Usage fractionOfLimits(long numerator, long denominator) {
    return limits()
        .combine(
            Usage.ZERO,
            (limit, zero) ->
                limit / denominator * numerator + limit % denominator * numerator / denominator);
  }
}
