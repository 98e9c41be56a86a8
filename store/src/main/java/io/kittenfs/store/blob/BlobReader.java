package io.kittenfs.store.blob;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** An open blob, which stays readable if it is deleted. Used by one thread at a time. */
public interface BlobReader extends ReadableByteChannel {
  /** The size of the value in bytes. */
  long size();

  /**
   * Whether the file has a checksum for each block. A file without a trailer has none, and can only
   * be checked as a whole against the SHA-256 in their record.
   */
  boolean hasChecksums();

  /** Chooses the bytes that {@link #read} returns. At first, that is all of them. */
  void select(long offset, long length);

  /**
   * Reads the next of the selected bytes.
   *
   * @throws IOException instead of returning a byte of a damaged block, if the file has checksums
   */
  @Override
  int read(ByteBuffer target) throws IOException;

  /** The selected bytes. Closing the stream closes this reader. */
  default InputStream stream() {
    return Channels.newInputStream(this);
  }

  /** Whether a failure to read shows damage, unlike a closed reader or too many open files. */
  static boolean isDamage(IOException failure) {
    return failure instanceof NoSuchFileException
        || !(failure instanceof ClosedChannelException || failure instanceof FileSystemException);
  }
}
