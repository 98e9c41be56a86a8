package io.kittenfs.model.history;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;

/**
 * A bucket as it was at a time, by a name such as {@code photos--at-20270301t120000z}. Immutable.
 *
 * @param time in whole seconds
 */
public record PastBucket(String bucket, Instant time) {
  private static final String INFIX = "--at-";
  private static final int TIME_LENGTH = 16;
  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuuMMdd't'HHmmss'z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC)
          .withResolverStyle(ResolverStyle.STRICT);

  /** Drops parts of a second. */
  public PastBucket {
    time = time.truncatedTo(ChronoUnit.SECONDS);
  }

  /**
   * The past bucket that the first segment of a key or a prefix names. Looks only at the form of
   * the name, which a real bucket may also have.
   */
  public static Optional<PastBucket> namedIn(String keyOrPrefix) {
    int slash = keyOrPrefix.indexOf('/');
    int end = slash - TIME_LENGTH - INFIX.length();
    if (!keyOrPrefix.startsWith(INFIX, end) || !BucketName.isValid(keyOrPrefix.substring(0, end))) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new PastBucket(
              keyOrPrefix.substring(0, end),
              Instant.from(TIME_FORMAT.parse(keyOrPrefix.substring(slash - TIME_LENGTH, slash)))));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** The name of this past bucket, with the time in it. */
  public String name() {
    return bucket + INFIX + TIME_FORMAT.format(time);
  }

  /** Translates a key or a prefix in this past bucket to the key or prefix in the real bucket. */
  public String toRealKey(String keyOrPrefix) {
    return bucket + keyOrPrefix.substring(keyOrPrefix.indexOf('/'));
  }

  /** The inverse of {@link #toRealKey}. */
  public Key inPastBucket(Key source) {
    return Key.of(name() + source.text().substring(bucket.length()));
  }

  /** The refusal of anything but reading and listing its objects. */
  public KittenException readOnlyError() {
    return new KittenException(
        ErrorCode.FORBIDDEN,
        "%1$s stands for the bucket %2$s as it was at %3$s, so its objects can only be read and listed. Nothing was changed. To restore a real bucket of this name, start the store with --buckets %1$s."
            .formatted(name(), bucket, time));
  }
}
