package io.kittenfs.commands;

import java.io.IOException;
import java.io.Writer;

/**
 * Drops messages once the process has begun to end, as after Ctrl-C. Shutdown hooks then delete the
 * part files while other threads still use them, and the failures that follow are no real ones.
 */
final class UntilShutdown extends Writer {
  private final Writer out;

  UntilShutdown(Writer out) {
    this.out = out;
  }

  private static boolean isShuttingDown() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }

  @Override
  public void write(char[] text, int offset, int length) throws IOException {
    if (!isShuttingDown()) {
      out.write(text, offset, length);
    }
  }

  @Override
  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
