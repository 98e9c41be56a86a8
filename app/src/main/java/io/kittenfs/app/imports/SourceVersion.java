package io.kittenfs.app.imports;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** An object, old version or delete marker in the store that is imported. */
public interface SourceVersion {
  boolean isMarker();

  /** Whether it was stored while its bucket kept no versions. */
  boolean isNull();

  long size();

  /** Its time in nanoseconds since 1970, from which it gets its id. */
  long nanos();

  /** Its time in milliseconds since 1970. */
  default long modifiedAtMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanos());
  }

  /** The time that readers get in {@code Last-Modified}. */
  default Instant lastModified() {
    return Instant.ofEpochMilli(modifiedAtMillis());
  }

  /** Its name in messages. */
  String name(String key);

  /** Throws if it is known, before any byte is read, that it cannot be imported. */
  default void requireReadable() throws Loss.LossException {}

  /**
   * Writes its bytes, and returns how they were verified. The last ones are held back until all are
   * verified, so that a receiver that knows the size never accepts damaged data as complete.
   *
   * @throws Loss.LossException if they cannot be read, or are wrong
   */
  @CanIgnoreReturnValue
  Proof copyTo(OutputStream out) throws IOException;
}
