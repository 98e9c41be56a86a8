package io.kittenfs.keys;

import com.google.common.hash.HashCode;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.ValueSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * The body of a request about a cluster key, which is sent to one worker and, after a refusal, to
 * another. Used by one thread at a time.
 */
public abstract class ReplayableBody {
  /**
   * Bodies up to this size are read into memory first, so that they can be sent again after a
   * refusal.
   */
  public static final int SMALL_BYTES = 64 << 10;

  /** How many bytes it has, or -1 when that is not known. */
  public abstract long contentLength();

  /**
   * Its SHA-256, if {@link #writeTo} fails unless the bytes have it. The receiver need not compute
   * it then.
   */
  public Optional<HashCode> checkedSha256() {
    return Optional.empty();
  }

  /** The same for its MD5. */
  public Optional<HashCode> checkedMd5() {
    return Optional.empty();
  }

  /** Where other machines may have its bytes already. */
  public Optional<ValueSource> source() {
    return Optional.empty();
  }

  /** Whether it can be written only once. */
  public boolean isOneShot() {
    return false;
  }

  /** Whether it is sent only when the owner asks for it. */
  public boolean expectContinue() {
    return isOneShot() || contentLength() < 0 || contentLength() > SMALL_BYTES;
  }

  /**
   * Whether it was written, at least in part, and cannot be written again, as happens to one-shot
   * bodies.
   */
  public boolean isConsumed() {
    return false;
  }

  /**
   * Ensures that the body can be sent to another worker. A body that a client streams is gone once
   * it was forwarded.
   *
   * @throws KittenException UNAVAILABLE when a part of it is gone
   */
  public final void requireReplayable() {
    if (isConsumed()) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "The key's slot moved to another worker during the upload. Nothing was stored; send it"
              + " again.");
    }
  }

  /**
   * Writes all of it.
   *
   * @throws KittenException when it breaks off before its end
   * @throws IOException when the receiver fails
   */
  public abstract void writeTo(OutputStream out) throws IOException;

  /** Opens it for the parser of a form. Only a client's body can be one, and be large. */
  public InputStream stream() throws IOException {
    return new ByteArrayInputStream(bytes());
  }

  /** All of it, for one that is small. */
  public final byte[] bytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      writeTo(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** A body in memory. These bytes must not change afterwards. */
  public static ReplayableBody of(byte[] bytes) {
    return new ReplayableBody() {
      @Override
      public long contentLength() {
        return bytes.length;
      }

      @Override
      public void writeTo(OutputStream out) throws IOException {
        out.write(bytes);
      }
    };
  }
}
