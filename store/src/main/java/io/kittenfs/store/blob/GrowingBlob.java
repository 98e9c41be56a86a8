package io.kittenfs.store.blob;

import io.kittenfs.store.value.BlobId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * Writes a file in the format of a blob, each block of which can be read and checked as soon as it
 * is written. Nothing is synced. Used by one thread.
 */
public final class GrowingBlob implements Closeable {
  /** The size of each block but the last. */
  public static final int BLOCK_BYTES = BlobTrailer.BLOCK_BYTES;

  private final FileChannel file;
  private final BlobId id;
  private final long size;
  private long blocks;

  /** Creates the file for a value of this size. */
  public GrowingBlob(Path path, BlobId id, long size) throws IOException {
    this.file =
        FileChannel.open(
            path,
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.WRITE,
            StandardOpenOption.SPARSE);
    this.id = id;
    this.size = size;
  }

  /** The length of the file for a value of this size. */
  public static long fileLength(long size) {
    return BlobTrailer.fileLength(size);
  }

  /** Writes the next block. */
  public void append(ByteBuffer block) throws IOException {
    if (blocks == 0) {
      write(
          ByteBuffer.allocate(BlobTrailer.END_BYTES).putLong(size).put(id.bytes()).flip(),
          fileLength(size) - BlobTrailer.END_BYTES);
    }
    CRC32C checksum = new CRC32C();
    checksum.update(block.duplicate());
    write(block, blocks * BLOCK_BYTES);
    write(
        ByteBuffer.allocate(Integer.BYTES).putInt(0, (int) checksum.getValue()),
        size + blocks * Integer.BYTES);
    blocks++;
  }

  private void write(ByteBuffer bytes, long position) throws IOException {
    for (long next = position; bytes.hasRemaining(); ) {
      next += file.write(bytes, next);
    }
  }

  /**
   * Opens the file of a growing blob after its first block was written. Each read stays within one
   * block.
   */
  public static BlobReader read(Path path, BlobId id) throws IOException {
    BlobFile opened = BlobFile.open(path, id);
    if (!opened.hasChecksums()) {
      opened.close();
      throw new IOException("the end of the file is damaged");
    }
    return opened;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
