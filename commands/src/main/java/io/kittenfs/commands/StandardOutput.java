package io.kittenfs.commands;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Standard output as a byte stream that throws when a write fails. {@code System.out} itself only
 * sets an error flag.
 */
public final class StandardOutput extends OutputStream {
  /** The argument that stands for standard output, or for standard input. */
  public static final String NAME = "-";

  /** Throws if anything could not be written so far. */
  public static void check() throws IOException {
    if (System.out.checkError()) {
      throw new IOException(
          "Standard output cannot be written: its disk is full, or its reader has ended.");
    }
  }

  @Override
  public void write(int value) throws IOException {
    System.out.write(value);
    check();
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    System.out.write(bytes, offset, length);
    check();
  }
}
