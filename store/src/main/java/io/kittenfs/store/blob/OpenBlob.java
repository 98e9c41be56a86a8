package io.kittenfs.store.blob;

import io.kittenfs.model.Metadata;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;

/**
 * A large value: an open file, which stays readable if the blob is deleted. Its bytes are checked
 * as they are read. If they are damaged, the last ones are withheld, so that no reader mistakes
 * them for complete.
 *
 * @param reader of the file; closed together with this
 * @param damaged called when the file is damaged
 */
public record OpenBlob(Metadata metadata, BlobReader reader, Runnable damaged)
    implements OpenValue {
  private static final int BUFFER_BYTES = 64 << 10;

  @Override
  public void writeTo(OutputStream out, long offset, long length) throws IOException {
    ReadableByteChannel in = read(offset, length);
    ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, Math.max(1, length)));
    while (in.read(buffer) >= 0) {
      out.write(buffer.array(), 0, buffer.position());
      buffer.clear();
    }
  }

  @Override
  public ReadableByteChannel read(long offset, long length) {
    return new BlobChannel(this, offset, length);
  }

  @Override
  public void close() {
    try {
      reader.close();
    } catch (IOException e) {
      // Nothing was written, so nothing is lost.
    }
  }
}
