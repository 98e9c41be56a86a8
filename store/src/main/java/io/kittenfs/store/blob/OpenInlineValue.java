package io.kittenfs.store.blob;

import io.kittenfs.model.Metadata;
import io.kittenfs.store.value.InlineValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;

/**
 * A small value in memory.
 *
 * @param value the bytes of the value
 */
public record OpenInlineValue(Metadata metadata, InlineValue value) implements OpenValue {
  @Override
  public void writeTo(OutputStream out, long offset, long length) throws IOException {
    out.write(value.array(), value.offset() + (int) offset, (int) length);
  }

  @Override
  public ReadableByteChannel read(long offset, long length) {
    return Channels.newChannel(
        new ByteArrayInputStream(value.array(), value.offset() + (int) offset, (int) length));
  }

  /** A range of the value, without copying it. The buffer must not be changed. */
  public ByteBuffer buffer(long offset, long length) {
    return ByteBuffer.wrap(value.array(), value.offset() + (int) offset, (int) length);
  }

  @Override
  public void close() {}
}
