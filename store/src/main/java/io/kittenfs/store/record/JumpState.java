package io.kittenfs.store.record;

import io.kittenfs.model.Span;
import io.kittenfs.model.history.ClockJump;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

/**
 * Tracks how a store handles the most recent backward jump of its clock, after which the clock
 * showed a time before the store's last change. Immutable.
 *
 * <p>Either the clock was ahead before, or it is behind now. If the clock is trusted now, the
 * changes with later dates are {@linkplain Redating redated}. Otherwise the store keeps all dates,
 * and gives new changes the last date. These new changes are redated once the clock has passed that
 * date.
 *
 * @param from the date of the last change before the jump; all times are milliseconds since 1970
 * @param to the time of the clock after the jump
 * @param after dates later than this time are wrong; see {@link Redating}. This component, {@code
 *     unknown} and {@code lastVersion} are 0 in the stage DOUBTED
 * @param unknown the period in which the wrongly dated changes really happened; it begins with 0 if
 *     its start must be found from the records
 * @param lastVersion the store's last version when the correction began; see {@link Redating}
 * @param isNews false if the operator has confirmed the clock, and so knows of the jump
 */
@RecordBuilder
public record JumpState(
    Stage stage, long from, long to, long after, Span unknown, long lastVersion, boolean isNews)
    implements JumpStateBuilder.With {
  /** For a store whose clock never went back. */
  private static final JumpState NONE = new JumpState(Stage.SETTLED, 0, 0, 0, Span.NONE, 0, false);

  private static final byte FORMAT = 1;

  /**
   * The stages of handling a jump. They are stored by their position, so their order must not
   * change.
   */
  public enum Stage {
    SETTLED,
    DOUBTED,
    REDATING
  }

  static JumpState decode(byte[] row) {
    if (row == null) {
      return NONE;
    }
    ByteBuffer in = ByteBuffer.wrap(row);
    Formats.check(in.get(), FORMAT);
    return new JumpState(
        Stage.values()[in.get()],
        in.getLong(),
        in.getLong(),
        in.getLong(),
        new Span(in.getLong(), in.getLong()),
        in.getLong(),
        in.get() != 0);
  }

  /** The row: format(1) stage(1), and then the other components. */
  @SuppressWarnings("EnumOrdinal")
  public byte[] encode() {
    return ByteBuffer.allocate(3 + 6 * Long.BYTES)
        .put(FORMAT)
        .put((byte) stage.ordinal())
        .putLong(from)
        .putLong(to)
        .putLong(after)
        .putLong(unknown.from())
        .putLong(unknown.to())
        .putLong(lastVersion)
        .put((byte) (isNews ? 1 : 0))
        .array();
  }

  /** The state after comparing the clock with the date of the last change. */
  public JumpState next(LastVersion last, long nowMillis, boolean isClockTrusted) {
    if (stage == Stage.REDATING) {
      return this;
    }
    if (last.isAheadOf(nowMillis)) {
      if (isClockTrusted) {
        return new JumpState(
            Stage.REDATING,
            last.lastChangeMillis(),
            nowMillis,
            nowMillis,
            new Span(0, nowMillis),
            last.version(),
            stage != Stage.DOUBTED);
      }
      return stage == Stage.DOUBTED
          ? this
          : new JumpState(Stage.DOUBTED, last.lastChangeMillis(), nowMillis, 0, Span.NONE, 0, true);
    }
    if (stage == Stage.SETTLED) {
      return this;
    }
    // If the clock is still not trusted and has merely passed the last date, it may have been
    // right ever since the jump. So the unknown period then starts at the time to which the clock
    // jumped.
    Span unknown =
        new Span(isClockTrusted ? from : to, Math.max(nowMillis, last.lastChangeMillis()));
    return new JumpState(Stage.REDATING, from, to, from - 1, unknown, last.version(), true);
  }

  /** The state after all records are redated. */
  public JumpState settled() {
    return withStage(Stage.SETTLED);
  }

  public boolean isSettled() {
    return stage == Stage.SETTLED;
  }

  /**
   * Returns the correction that is applied to the dates of records in the stage REDATING.
   *
   * @param earliestChangeMillis the start of the unknown span
   */
  public Redating redating(long earliestChangeMillis, LastVersion last) {
    return new Redating(
        after, new Span(earliestChangeMillis, unknown.to()), lastVersion, last.lastChangeMillis());
  }

  /** The clock jump as it is reported to the operator; empty if there is none to report. */
  public Optional<ClockJump> jump() {
    return !isNews
        ? Optional.empty()
        : Optional.of(
            new ClockJump(
                Instant.ofEpochMilli(from),
                Instant.ofEpochMilli(to),
                stage == Stage.DOUBTED ? null : Instant.ofEpochMilli(unknown.to())));
  }
}
