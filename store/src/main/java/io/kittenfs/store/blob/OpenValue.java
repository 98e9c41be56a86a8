package io.kittenfs.store.blob;

import io.kittenfs.model.Metadata;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ReadableByteChannel;

/**
 * A value that is open for reading. It does not change, whatever is put or deleted meanwhile. The
 * caller closes it.
 */
public interface OpenValue extends Closeable {
  /** The metadata of the value. */
  Metadata metadata();

  /**
   * Writes a part of the value with constant memory.
   *
   * @param offset the first byte, from 0
   * @param length the number of bytes; {@code offset + length} is at most the size
   * @throws IOException when the receiver or the disk fails
   */
  void writeTo(OutputStream out, long offset, long length) throws IOException;

  /**
   * A part of the value as a channel, for reading it step by step. Closing the channel closes this
   * value.
   */
  ReadableByteChannel read(long offset, long length);

  @Override
  void close();
}
