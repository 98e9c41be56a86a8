package io.kittenfs.commands.targets;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.IntConsumer;

/** A stream whose reader is held to a rate. */
final class PacedStream extends FilterInputStream {
  private static final int MAX_STEP_BYTES = 64 << 10;

  private final IntConsumer pace;

  /**
   * @param pace gets the number of bytes after each read, and may wait or throw
   */
  PacedStream(InputStream in, IntConsumer pace) {
    super(in);
    this.pace = pace;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int count = super.read(bytes, offset, Math.min(length, MAX_STEP_BYTES));
    if (count > 0) {
      pace.accept(count);
    }
    return count;
  }
}
