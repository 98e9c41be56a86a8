package io.kittenfs.store.blob;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;

/** Reads a part of a large value, see {@link OpenBlob}. Used by one thread at a time. */
final class BlobChannel implements ReadableByteChannel {
  private final OpenBlob blob;

  /** Checks the SHA-256 when a file without checksums is read in full; otherwise null. */
  private final Hasher digest;

  private long remainingBytes;
  private volatile boolean isOpen = true;

  BlobChannel(OpenBlob blob, long offset, long length) {
    this.blob = blob;
    this.remainingBytes = length;
    this.digest =
        length == blob.metadata().size() && !blob.reader().hasChecksums()
            ? Hashing.sha256().newHasher()
            : null;
    blob.reader().select(offset, length);
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    if (remainingBytes == 0) {
      return -1;
    }
    try {
      ByteBuffer bytes = target.slice();
      int read = blob.reader().read(bytes);
      if (digest != null) {
        digest.putBytes(bytes.flip());
        if (read == remainingBytes && !digest.hash().equals(blob.metadata().digest())) {
          throw new IOException("it does not match its SHA-256");
        }
      }
      remainingBytes -= read;
      target.position(target.position() + read);
      return read;
    } catch (IOException e) {
      if (!BlobReader.isDamage(e)) {
        throw e;
      }
      blob.damaged().run();
      throw new IOException(
          "the file of the key "
              + blob.metadata().key()
              + " is damaged; reading it stops before the end",
          e);
    }
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public void close() {
    isOpen = false;
    blob.close();
  }
}
