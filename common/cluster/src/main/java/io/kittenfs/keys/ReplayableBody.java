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

  /** The length of the body in bytes, or -1 if it is unknown. */
  public abstract long contentLength();

  /**
   * The SHA-256 of the body, if {@link #writeTo} verifies it and fails on a mismatch. The receiver
   * then need not compute it.
   */
  public Optional<HashCode> checkedSha256() {
    return Optional.empty();
  }

  /** The MD5 of the body, if {@link #writeTo} verifies it and fails on a mismatch. */
  public Optional<HashCode> checkedMd5() {
    return Optional.empty();
  }

  /** Where other machines may already have the bytes of the body. */
  public Optional<ValueSource> source() {
    return Optional.empty();
  }

  /** Whether the body can be written only once. */
  public boolean isOneShot() {
    return false;
  }

  /** Whether the body is sent only after the owner answers 100 Continue. */
  public boolean expectContinue() {
    return isOneShot() || contentLength() < 0 || contentLength() > SMALL_BYTES;
  }

  /**
   * Whether the body was written, at least in part, and cannot be written again. This happens to
   * one-shot bodies.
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
          "Another disk took over during the upload. Nothing was stored; send it again.");
    }
  }

  /**
   * Writes the whole body.
   *
   * @throws KittenException when the body breaks off before its end
   * @throws IOException when the receiver fails
   */
  public abstract void writeTo(OutputStream out) throws IOException;

  /**
   * Opens the body for the parser of a form. This default reads it into memory, since only a
   * client's body can be a large form.
   */
  public InputStream stream() throws IOException {
    return new ByteArrayInputStream(bytes());
  }

  /** The whole body in memory. Use this only for a small body. */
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
