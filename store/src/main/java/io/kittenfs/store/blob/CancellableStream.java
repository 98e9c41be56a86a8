package io.kittenfs.store.blob;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BooleanSupplier;

/** An input stream whose reads fail once it is cancelled. */
public final class CancellableStream extends FilterInputStream {
  private final BooleanSupplier isCancelled;

  /**
   * @param isCancelled checked before each read
   */
  public CancellableStream(InputStream in, BooleanSupplier isCancelled) {
    super(in);
    this.isCancelled = isCancelled;
  }

  @Override
  public int read() throws IOException {
    check();
    return super.read();
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    check();
    return super.read(bytes, offset, length);
  }

  private void check() throws IOException {
    if (isCancelled.getAsBoolean()) {
      throw new IOException("cancelled");
    }
  }
}
