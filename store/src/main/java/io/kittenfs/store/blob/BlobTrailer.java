package io.kittenfs.store.blob;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import io.kittenfs.store.value.BlobId;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * What follows the value in its file: a CRC-32C (4) for each block, the size of the value (8) and
 * the id of the blob (32). The id is chosen at random when the file is written, so no file without
 * a trailer ends with it. Collects the checksums of a new value. Not thread-safe.
 */
final class BlobTrailer {
  /**
   * The bytes that one checksum covers. A range is read in whole blocks, and a writer needs four
   * bytes of memory for each block.
   */
  static final int BLOCK_BYTES = 256 << 10;

  static final int END_BYTES = Long.BYTES + BlobId.BYTES;

  private final ByteArrayDataOutput trailer = ByteStreams.newDataOutput();
  private final CRC32C block = new CRC32C();
  private long size;

  /** The length of the file of a value with this size. */
  static long fileLength(long size) {
    return size + (size + BLOCK_BYTES - 1) / BLOCK_BYTES * Integer.BYTES + END_BYTES;
  }

  /** Adds the next bytes of the value. */
  void update(byte[] bytes, int offset, int length) {
    for (int done = 0; done < length; ) {
      int count = (int) Math.min(length - done, BLOCK_BYTES - size % BLOCK_BYTES);
      block.update(bytes, offset + done, count);
      done += count;
      size += count;
      if (size % BLOCK_BYTES == 0) {
        endBlock();
      }
    }
  }

  private void endBlock() {
    trailer.writeInt((int) block.getValue());
    block.reset();
  }

  /** The trailer, after the last bytes. */
  ByteBuffer finish(BlobId id) {
    if (size % BLOCK_BYTES != 0) {
      endBlock();
    }
    trailer.writeLong(size);
    trailer.write(id.bytes());
    return ByteBuffer.wrap(trailer.toByteArray());
  }

  /**
   * The size of the value in a file with this length and these last bytes; empty if it has no
   * trailer.
   */
  static OptionalLong size(BlobId id, long fileLength, ByteBuffer end) {
    long size = end.getLong();
    return end.equals(ByteBuffer.wrap(id.bytes())) && fileLength(size) == fileLength
        ? OptionalLong.of(size)
        : OptionalLong.empty();
  }
}
