package io.kittenfs.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.math.LongMath;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * The most that a bucket may hold. Immutable.
 *
 * @param bytes null, and not written, for any number
 * @param objects likewise
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Quota(Long bytes, Long objects) {
  /** Stands for a limit that is not set. */
  public static final long UNLIMITED = Long.MAX_VALUE;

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

  /** The limit of objects, likewise. */
  public long maxObjects() {
    return Objects.requireNonNullElse(objects, UNLIMITED);
  }

  /** Whether a bucket may change like this. It may always shrink, also above its limit. */
  public boolean allows(Usage used, Usage growth) {
    return fits(used.bytes(), growth.bytes(), maxBytes())
        && fits(used.objects(), growth.objects(), maxObjects());
  }

  private static boolean fits(long used, long growth, long limit) {
    return growth <= 0 || LongMath.saturatedAdd(used, growth) <= limit;
  }

  /**
   * Refuses a change that this does not allow.
   *
   * @throws Refusal QUOTA_EXCEEDED, with the bucket, its use and its limit
   */
  public void require(String bucket, Usage used, Usage growth) {
    if (!fits(used.objects(), growth.objects(), maxObjects())) {
      throw exceeded(
          bucket,
          objectsText(used)
              + ", so it takes no further one."
              + (used.versions() > 0 ? " Old versions count, too." : ""),
          "--quota-objects");
    }
    if (!fits(used.bytes(), growth.bytes(), maxBytes())) {
      throw exceeded(
          bucket,
          bytesText(used) + ", so " + number(growth.bytes()) + " more do not fit." + hidden(used),
          "--quota");
    }
  }

  private static Refusal exceeded(String bucket, String use, String flag) {
    return new Refusal(
        ErrorCode.QUOTA_EXCEEDED,
        "The bucket %s has %s Nothing was stored. Delete files, or raise the quota: kittenfs bucket set %s %s"
            .formatted(bucket, use, bucket, flag));
  }

  /** Names the bytes that no list of the bucket shows. */
  private static String hidden(Usage used) {
    return (used.uploadBytes() > 0
            ? " Unfinished uploads take " + number(used.uploadBytes()) + "."
            : "")
        + (used.heldBytes() > 0 ? " Held values take " + number(used.heldBytes()) + "." : "")
        + (used.versionBytes() > 0
            ? " Old versions take "
                + number(used.versionBytes())
                + "; kittenfs rm --forever and bucket set --keep-versions remove them."
            : "");
  }

  /** The use in words, such as "9 of the 10 objects of its quota", if it is nine tenths or more. */
  public Optional<String> nearlyUsedUp(Usage used) {
    if (isNearly(used.bytes(), bytes)) {
      return Optional.of(bytesText(used));
    }
    return isNearly(used.objects(), objects) ? Optional.of(objectsText(used)) : Optional.empty();
  }

  private static boolean isNearly(long used, Long limit) {
    return limit != null && used >= limit - limit / 10;
  }

  private String bytesText(Usage used) {
    return number(used.bytes()) + " of the " + number(maxBytes()) + " bytes of its quota";
  }

  private String objectsText(Usage used) {
    return number(used.objects()) + " of the " + number(maxObjects()) + " objects of its quota";
  }

  private static String number(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  /** The given share of each limit, rounded down. */
  public Usage share(long parts, long whole) {
    return Usage.of(
        maxObjects() / whole * parts + maxObjects() % whole * parts / whole,
        maxBytes() / whole * parts + maxBytes() % whole * parts / whole);
  }
}
