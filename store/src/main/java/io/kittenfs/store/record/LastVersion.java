package io.kittenfs.store.record;

import com.google.common.primitives.Longs;
import io.kittenfs.model.Metadata;
import java.nio.ByteBuffer;

/**
 * The highest version that a store has given or taken over, and what it shows about the time.
 * Versions always rise. They are milliseconds since 1970 until a clock is set back. Then they
 * continue from the last one, which is kept as the turn, until the clock has caught up. Immutable.
 *
 * <p>As a row: version(8), then turn(8) if there is one.
 *
 * @param version 0 before the first
 * @param turn the last version of a clock that was ahead; 0 while versions follow the clock
 */
public record LastVersion(long version, long turn) {
  /** The accepted difference between the clocks of nodes that lead a group one after another. */
  private static final int CLOCKS_APART_MILLIS = 2_000;

  static LastVersion decode(byte[] row) {
    if (row == null) {
      return new LastVersion(0, 0);
    }
    ByteBuffer in = ByteBuffer.wrap(row);
    return new LastVersion(in.getLong(), in.hasRemaining() ? in.getLong() : 0);
  }

  /** The row in which it is stored. */
  public byte[] encode() {
    return turn == 0
        ? Longs.toByteArray(version)
        : ByteBuffer.allocate(2 * Long.BYTES).putLong(version).putLong(turn).array();
  }

  /** The next version at this time. */
  public LastVersion next(long nowMillis) {
    long byClock = nowMillis * Metadata.PER_MILLI;
    if (byClock > version) {
      return new LastVersion(byClock, 0);
    }
    return new LastVersion(version + 1, turn == 0 && isFarBehind(nowMillis) ? version : turn);
  }

  private boolean isFarBehind(long nowMillis) {
    return version / Metadata.PER_MILLI - nowMillis > CLOCKS_APART_MILLIS;
  }

  /**
   * The time by which keys expire.
   *
   * @param nowMillis the clock of this node; 0 if it must not be used, so that only the versions
   *     show the time
   */
  public ExpiryTime at(long nowMillis) {
    boolean clockWasSetBack = nowMillis > 0 && (turn > 0 || isFarBehind(nowMillis));
    return new ExpiryTime(
        clockWasSetBack ? nowMillis : Math.max(nowMillis, version / Metadata.PER_MILLI),
        turn > 0 ? turn : version);
  }
}
