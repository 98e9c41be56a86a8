package io.kittenfs.store.record;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import java.util.function.Function;

/** Rejects damaged data, and data that a newer release wrote. */
public final class Formats {
  private Formats() {}

  /**
   * Decodes a row.
   *
   * @param row the row as it was read; null if there is none
   * @param decoder returns the content of the row, also for null; throws any RuntimeException when
   *     it is damaged
   * @throws KittenException INTERNAL when the row is damaged: a failure of this node's disk that
   *     other copies do not share
   */
  public static <T> T decode(byte[] row, Function<byte[], T> decoder) {
    try {
      return decoder.apply(row);
    } catch (KittenException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new KittenException(
          ErrorCode.INTERNAL, "A record on this disk is damaged. See the server's log.", e);
    }
  }

  /**
   * Checks the format of data that has only one.
   *
   * @throws KittenException INTERNAL when it is a different one
   */
  public static void check(byte format, byte supportedFormat) {
    check(format, supportedFormat, supportedFormat);
  }

  /**
   * Checks that this release can read a format.
   *
   * @throws KittenException INTERNAL otherwise
   */
  public static void check(byte format, byte oldest, byte newest) {
    if (format < oldest || format > newest) {
      throw new KittenException(
          ErrorCode.INTERNAL,
          "The data has format "
              + format
              + ", but this release reads "
              + (oldest == newest ? newest : oldest + " to " + newest)
              + ". Use the release that wrote it.");
    }
  }
}
