package io.kittenfs.client;

import io.kittenfs.client.internal.Sha256;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;

/** The kinds of {@link Body}. */
final class Bodies {
  private static final int BUFFER_BYTES = 256 << 10;
  private static final int MIN_HASH_BYTES = 1 << 10;

  /** Java compiles its fastest loop for SHA-256 only after thousands of calls. */
  private static final int MAX_HASH_BYTES = 32 << 10;

  private Bodies() {}

  private interface Writer {
    void writeTo(OutputStream out) throws IOException;
  }

  private record RepeatableBody(long length, Optional<byte[]> sha256, Writer writer)
      implements Body {
    @Override
    public void writeTo(OutputStream out) throws IOException {
      writer.writeTo(out);
    }

    @Override
    public boolean canSend() {
      return true;
    }
  }

  static Body ofBytes(byte[] bytes) {
    return new RepeatableBody(
        bytes.length, Optional.of(Sha256.begin().digest(bytes)), out -> out.write(bytes));
  }

  static Body ofFile(Path file) throws IOException {
    MessageDigest digest = Sha256.begin();
    long length = update(digest, file);
    return new RepeatableBody(length, Optional.of(digest.digest()), out -> copy(file, length, out));
  }

  /** Returns the number of bytes. */
  private static long update(MessageDigest digest, Path file) throws IOException {
    long length = 0;
    try (SeekableByteChannel in = Files.newByteChannel(file)) {
      // The size is only a hint: the files in /proc report none.
      ByteBuffer block = ByteBuffer.allocate(Math.clamp(in.size(), MIN_HASH_BYTES, MAX_HASH_BYTES));
      while (in.read(block.clear()) >= 0) {
        length += block.position();
        digest.update(block.flip());
      }
    }
    return length;
  }

  private static void copy(Path file, long length, OutputStream out) throws IOException {
    byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, length)];
    try (InputStream in = Files.newInputStream(file)) {
      for (long left = length; left > 0; ) {
        int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
        if (count < 0) {
          throw new EOFException(file + " became shorter while it was read.");
        }
        out.write(buffer, 0, count);
        left -= count;
      }
    }
  }

  static Body ofStream(InputStream stream) {
    return new Body() {
      private volatile boolean isSpent;

      @Override
      public long length() {
        return -1;
      }

      @Override
      public void writeTo(OutputStream out) throws IOException {
        isSpent = true;
        stream.transferTo(out);
      }

      @Override
      public boolean canSend() {
        return !isSpent;
      }
    };
  }
}
