package io.kittenfs.store.blob;

import com.google.common.hash.HashCode;
import io.kittenfs.model.ValueDigests;
import io.kittenfs.model.ValueSource;
import io.kittenfs.store.value.BlobId;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** A file that other copies should get, and that may still be written. Thread-safe. */
public interface OutgoingBlob {
  BlobId id();

  /** Where the other copies may have the bytes of the file already. */
  Optional<ValueSource> source();

  /** Whether the digest of the file is a SHA-256; see {@link ValueDigests}. */
  boolean hasSha256();

  /** The size that the file will have; 0 if that is unknown. */
  long expectedSize();

  /** The number of bytes that the file has so far. */
  long writtenBytes();

  /** The digest and the size of the file; empty until its last byte is written. */
  Optional<BlobContent> content();

  /**
   * A checksum that is cheaper to compare than a SHA-256, in the form of {@link ValueDigests}; the
   * digest itself if there is none. Call this after the last byte is written.
   */
  default HashCode checksum() {
    return content().orElseThrow().digest();
  }

  /** Whether {@link #checksum} will be a SHA-256. */
  default boolean isChecksumSha256() {
    return hasSha256();
  }

  /**
   * Opens the file at its beginning. Reads wait for further bytes, and fail if the value is
   * abandoned. The caller closes the stream.
   */
  InputStream open() throws IOException;

  /** A file that is complete. */
  record CompleteBlob(BlobContent blob, Optional<ValueSource> source, BlobPeers.Source bytes)
      implements OutgoingBlob {
    @Override
    public BlobId id() {
      return blob.id();
    }

    @Override
    public boolean hasSha256() {
      return ValueDigests.isSha256(blob.digest());
    }

    @Override
    public long expectedSize() {
      return blob.size();
    }

    @Override
    public long writtenBytes() {
      return blob.size();
    }

    @Override
    public Optional<BlobContent> content() {
      return Optional.of(blob);
    }

    @Override
    public InputStream open() throws IOException {
      return bytes.open();
    }
  }
}
