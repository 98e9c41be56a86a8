package io.kittenfs.store.record;

import io.kittenfs.model.Metadata;
import io.kittenfs.model.history.ClockSkew;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The highest version that a store has assigned or taken over, and the time that follows from it.
 * Versions always rise. Normally they are derived from the clock's milliseconds since 1970. After
 * the clock is set back, they count up by one from the last version, which is remembered as {@code
 * turn}, until the clock has caught up. Immutable.
 *
 * <p>As a row: version(8), then turn(8) if there is a turn or a date, then date(8) if there is one.
 *
 * @param version 0 before the first
 * @param turn the last version of a clock that was ahead; 0 while versions follow the clock
 * @param date the time of the last change, from a {@link Redating} until the clock has caught up;
 *     otherwise 0
 */
public record LastVersion(long version, long turn, long date) {
  /** The accepted difference between the clocks of nodes that lead a group one after another. */
  private static final int MAX_CLOCK_DIFFERENCE_MILLIS = 2_000;

  /** A value of {@code turn} so early that its time expires no key. */
  private static final long TURN_THAT_EXPIRES_NOTHING = 1;

  static LastVersion decode(byte[] row) {
    if (row == null) {
      return new LastVersion(0, 0, 0);
    }
    ByteBuffer in = ByteBuffer.wrap(row);
    return new LastVersion(
        in.getLong(), in.hasRemaining() ? in.getLong() : 0, in.hasRemaining() ? in.getLong() : 0);
  }

  /** The row in which it is stored. */
  public byte[] encode() {
    ByteBuffer out =
        ByteBuffer.allocate(3 * Long.BYTES).putLong(version).putLong(turn).putLong(date);
    return Arrays.copyOf(out.array(), Long.BYTES * (date != 0 ? 3 : turn != 0 ? 2 : 1));
  }

  /** The time of the last change, in milliseconds since 1970. */
  public long lastChangeMillis() {
    return dateMillisOf(version);
  }

  /** The time of a version that the current command has assigned, in milliseconds since 1970. */
  public long dateMillisOf(long assignedVersion) {
    return date == 0 ? assignedVersion / Metadata.VERSIONS_PER_MILLI : date;
  }

  /** Whether the last change is dated far later than a clock says. */
  public boolean isAheadOf(long nowMillis) {
    return new ClockSkew(lastChangeMillis() - nowMillis).isFarAhead();
  }

  /** The next version at this time. */
  public LastVersion next(long nowMillis) {
    long byClock = nowMillis * Metadata.VERSIONS_PER_MILLI;
    if (byClock > version) {
      return new LastVersion(byClock, 0, 0);
    }
    return new LastVersion(
        version + 1,
        turn == 0 && isClockFarBehind(nowMillis) ? version : turn,
        date == 0 ? 0 : Math.max(date, nowMillis));
  }

  /**
   * Raises the last version to a higher one, such as that of another store. The store's time rises
   * with it, unless {@code date} is set and so changes are dated by the clock.
   */
  public LastVersion raisedTo(long higherVersion) {
    return new LastVersion(higherVersion, date == 0 ? 0 : turn, date);
  }

  /**
   * Returns a state in which the following changes get their dates from the clock, although the
   * versions are ahead of it. The later time that the versions show no longer expires any key.
   */
  public LastVersion datedByClock(long nowMillis) {
    return new LastVersion(version, TURN_THAT_EXPIRES_NOTHING, nowMillis);
  }

  private boolean isClockFarBehind(long nowMillis) {
    return version / Metadata.VERSIONS_PER_MILLI - nowMillis > MAX_CLOCK_DIFFERENCE_MILLIS;
  }

  /**
   * The time by which keys expire.
   *
   * @param nowMillis the clock of this node; 0 if it must not be used, so that only the changes
   *     show the time
   */
  public ExpiryTime expiryTimeAt(long nowMillis) {
    boolean clockWasSetBack = nowMillis > 0 && (turn > 0 || isClockFarBehind(nowMillis));
    return new ExpiryTime(
        clockWasSetBack ? nowMillis : Math.max(nowMillis, lastChangeMillis()),
        turn > 0 ? turn : version);
  }
}
