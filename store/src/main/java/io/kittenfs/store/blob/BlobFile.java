package io.kittenfs.store.blob;

import io.kittenfs.store.value.BlobId;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/** Reads a blob that is one file, and checks each block against the {@link BlobTrailer}. */
final class BlobFile implements BlobReader {
  private static final int SKIP_BYTES = 32 << 10;

  private final FileChannel file;
  private final long size;
  private final boolean hasChecksums;
  private final CRC32C blockChecksum = new CRC32C();
  private long position;
  private long end;

  /** The position up to which {@link #blockChecksum} has the bytes of the current block. */
  private long checksummedUpTo;

  private BlobFile(FileChannel file, BlobId id) throws IOException {
    long length = file.size();
    OptionalLong stated =
        length < BlobTrailer.END_BYTES
            ? OptionalLong.empty()
            : BlobTrailer.size(
                id, length, readFully(file, length - BlobTrailer.END_BYTES, BlobTrailer.END_BYTES));
    this.file = file;
    this.size = stated.orElse(length);
    this.hasChecksums = stated.isPresent();
    this.end = size;
  }

  /** Opens the file of the blob with this id. */
  static BlobFile open(Path path, BlobId id) throws IOException {
    FileChannel file = FileChannel.open(path);
    try {
      return new BlobFile(file, id);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public boolean hasChecksums() {
    return hasChecksums;
  }

  @Override
  public void select(long offset, long length) {
    position = offset;
    end = offset + length;
    checksummedUpTo = offset - offset % BlobTrailer.BLOCK_BYTES;
    blockChecksum.reset();
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    if (position == end) {
      return -1;
    }
    if (end > size) {
      throw tooShort();
    }
    long number = position / BlobTrailer.BLOCK_BYTES;
    long blockEnd = Math.min(size, (number + 1) * BlobTrailer.BLOCK_BYTES);
    int count = (int) Math.min(target.remaining(), Math.min(end, blockEnd) - position);
    ByteBuffer bytes = fill(file, position, target.slice(target.position(), count));
    if (hasChecksums) {
      if (checksummedUpTo % BlobTrailer.BLOCK_BYTES == 0
          && position + count < Math.min(end, blockEnd)) {
        verifyBlockAhead(number, blockEnd);
      }
      checksumUpTo(position);
      blockChecksum.update(bytes);
      checksummedUpTo += count;
      if (checksummedUpTo == end || checksummedUpTo == blockEnd) {
        checksumUpTo(blockEnd);
        verifyBlock(number);
      }
    }
    position += count;
    target.position(target.position() + count);
    return count;
  }

  /**
   * Checks a whole block that the caller reads in pieces, before the caller gets the first piece.
   */
  private void verifyBlockAhead(long blockNumber, long blockEnd) throws IOException {
    checksumUpTo(blockEnd);
    verifyBlock(blockNumber);
    checksummedUpTo = blockNumber * BlobTrailer.BLOCK_BYTES;
  }

  /** Checks all blocks of a file with checksums. Call this instead of reading it. */
  void verify() throws IOException {
    for (long number = 0; number * BlobTrailer.BLOCK_BYTES < size; number++) {
      checksumUpTo(Math.min(size, (number + 1) * BlobTrailer.BLOCK_BYTES));
      verifyBlock(number);
    }
  }

  /** Adds the bytes of a block that lie outside the selected range to its checksum. */
  private void checksumUpTo(long limit) throws IOException {
    if (checksummedUpTo < limit) {
      ByteBuffer skipped = ByteBuffer.allocate(SKIP_BYTES);
      while (checksummedUpTo < limit) {
        int count = (int) Math.min(SKIP_BYTES, limit - checksummedUpTo);
        blockChecksum.update(fill(file, checksummedUpTo, skipped.clear().limit(count)));
        checksummedUpTo += count;
      }
    }
  }

  private void verifyBlock(long blockNumber) throws IOException {
    if (readFully(file, size + blockNumber * Integer.BYTES, Integer.BYTES).getInt()
        != (int) blockChecksum.getValue()) {
      throw new IOException("block " + blockNumber + " does not match its checksum");
    }
    blockChecksum.reset();
  }

  /** Reads exactly so many bytes of a file. */
  static ByteBuffer readFully(FileChannel file, long position, int count) throws IOException {
    return fill(file, position, ByteBuffer.allocate(count));
  }

  private static ByteBuffer fill(FileChannel file, long position, ByteBuffer bytes)
      throws IOException {
    while (bytes.hasRemaining()) {
      if (file.read(bytes, position + bytes.position()) < 0) {
        throw tooShort();
      }
    }
    return bytes.flip();
  }

  private static EOFException tooShort() {
    return new EOFException("the blob is shorter than its record says");
  }

  @Override
  public boolean isOpen() {
    return file.isOpen();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
