package io.kittenfs.store.blob;

import io.kittenfs.error.KittenException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Reads a blob of a store with several copies. At the first damaged block it waits for the file of
 * another copy, and continues there. The file needs checksums, so that all earlier bytes are good.
 */
final class RepairingReader implements BlobReader {
  /** Opens the file, and fetches it first if it is missing. */
  @FunctionalInterface
  interface Opener {
    BlobReader open() throws IOException;
  }

  private final Runnable setAside;
  private final Opener opener;
  private volatile BlobReader file;
  private volatile boolean isOpen = true;
  private boolean isRepaired;
  private long position;
  private long end;

  RepairingReader(BlobReader file, Runnable setAside, Opener opener) {
    this.file = file;
    this.setAside = setAside;
    this.opener = opener;
    this.end = file.size();
  }

  @Override
  public long size() {
    return file.size();
  }

  @Override
  public boolean hasChecksums() {
    return true;
  }

  @Override
  public void select(long offset, long length) {
    position = offset;
    end = offset + length;
    file.select(offset, length);
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    try {
      int count = file.read(target);
      position += Math.max(0, count);
      return count;
    } catch (IOException e) {
      if (!BlobReader.isDamage(e)) {
        throw e;
      }
      setAside.run();
      if (isRepaired) {
        throw e;
      }
      repair();
      return read(target);
    }
  }

  private void repair() throws IOException {
    isRepaired = true;
    file.close();
    try {
      file = opener.open();
    } catch (KittenException e) {
      throw new IOException("no other copy has sent the file in time", e);
    }
    file.select(position, end - position);
    if (!isOpen) {
      // Another thread has closed this reader meanwhile, as when a response times out.
      file.close();
    }
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public void close() throws IOException {
    isOpen = false;
    file.close();
  }
}
