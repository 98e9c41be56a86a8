package io.kittenfs.store.blob;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** An open blob, which stays readable if it is deleted. Used by one thread at a time. */
public interface BlobReader extends Closeable {
  /** The size of the value in bytes. */
  long size();

  /** False for files of format 3 and earlier, which only the SHA-256 in their record can check. */
  boolean hasChecksums();

  /** Chooses the bytes that {@link #read} returns. At first, that is all of them. */
  void select(long offset, long length);

  /**
   * As {@link java.nio.channels.ReadableByteChannel#read}.
   *
   * @throws IOException before the last of the selected bytes, if any of them is damaged
   */
  int read(ByteBuffer target) throws IOException;

  /** The selected bytes. Closing the stream closes this reader. */
  default InputStream stream() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        return length == 0 ? 0 : BlobReader.this.read(ByteBuffer.wrap(bytes, offset, length));
      }

      @Override
      public void close() throws IOException {
        BlobReader.this.close();
      }
    };
  }

  /** Whether a failure to read shows damage, unlike a closed reader or too many open files. */
  static boolean isDamage(IOException failure) {
    return failure instanceof NoSuchFileException
        || !(failure instanceof ClosedChannelException || failure instanceof FileSystemException);
  }
}
