package io.kittenfs.commands;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Optional;

/**
 * Standard output as a byte stream that throws when a write fails. {@code System.out} itself only
 * sets an error flag.
 */
public final class StandardOutput extends OutputStream {
  /** The argument that stands for standard output, or for standard input. */
  public static final String NAME = "-";

  /** The failure to write to a pipe whose reader has closed it, as {@code head} does. */
  static final class ClosedPipeException extends IOException {
    private static final long serialVersionUID = 1L;

    ClosedPipeException() {
      super(
          "Standard output cannot be written: its reader has ended, so the output is incomplete.");
    }
  }

  /** Throws if anything could not be written so far. */
  public static void check() throws IOException {
    if (System.out.checkError()) {
      throw isClosedPipe()
          ? new ClosedPipeException()
          : new IOException("Standard output cannot be written. Check whether its disk is full.");
    }
  }

  /** Writes once more, because {@code System.out} does not keep the cause of its failure. */
  private static boolean isClosedPipe() throws IOException {
    try {
      new FileOutputStream(FileDescriptor.out).write('\n');
      return false;
    } catch (IOException e) {
      return closedPipeMessage().filter(text -> text.equals(e.getMessage())).isPresent();
    }
  }

  /** Java reports the error of a closed pipe only as text, in the language of the system. */
  private static Optional<String> closedPipeMessage() throws IOException {
    Pipe pipe = Pipe.open();
    pipe.source().close();
    try (Pipe.SinkChannel sink = pipe.sink()) {
      sink.write(ByteBuffer.allocate(1));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.ofNullable(e.getMessage());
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
