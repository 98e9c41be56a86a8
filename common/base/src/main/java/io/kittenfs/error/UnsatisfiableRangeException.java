package io.kittenfs.error;

/** A read asks for a range that contains no byte of the value. */
public final class UnsatisfiableRangeException extends KittenException {
  private static final long serialVersionUID = 1L;

  private final long valueSize;

  public UnsatisfiableRangeException(long valueSize) {
    super(ErrorCode.RANGE_NOT_SATISFIABLE, "No byte of the value lies in the requested range.");
    this.valueSize = valueSize;
  }

  /** The size of the value in bytes. */
  public long valueSize() {
    return valueSize;
  }
}
