package io.kittenfs.simulation;

import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.Signal;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** The body of a request at its server. Its pieces may arrive in any order. */
final class ArrivingBody extends InputStream {
  private final Scheduler server;
  private final Duration idleTimeout;
  private final Signal changed = new Signal();

  /** By their offsets. */
  private final Map<Long, byte[]> pieces = new HashMap<>();

  private byte[] whole;
  private long length = -1;
  private boolean isBrokenOff;
  private byte[] piece = new byte[0];
  private int inPiece;
  private long position;

  ArrivingBody(Scheduler server, Duration idleTimeout) {
    this.server = server;
    this.idleTimeout = idleTimeout;
  }

  void arrive(long offset, byte[] bytes, boolean isLast) {
    if (bytes.length > 0) {
      pieces.put(offset, bytes);
    }
    if (isLast) {
      length = offset + bytes.length;
      whole = offset == 0 ? bytes : null;
    }
    changed.raise();
  }

  void breakOff() {
    isBrokenOff = true;
    changed.raise();
  }

  boolean hasEnded() {
    return length >= 0;
  }

  /** All of it, if it has arrived in one piece. */
  Optional<byte[]> whole() {
    return Optional.ofNullable(whole);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] bytes, int offset, int most) throws IOException {
    if (most > 0 && inPiece == piece.length && !awaitPiece()) {
      return -1;
    }
    int count = Math.min(most, piece.length - inPiece);
    System.arraycopy(piece, inPiece, bytes, offset, count);
    inPiece += count;
    position += count;
    return count;
  }

  private boolean awaitPiece() throws IOException {
    try {
      if (!changed.await(
          server,
          () -> pieces.containsKey(position) || position == length || isBrokenOff,
          idleTimeout)) {
        throw new IOException(new TimeoutException());
      }
    } catch (InterruptedException e) {
      throw new InterruptedIOException();
    }
    if (position == length) {
      return false;
    }
    piece = Optional.ofNullable(pieces.remove(position)).orElseThrow(EOFException::new);
    inPiece = 0;
    return true;
  }
}
