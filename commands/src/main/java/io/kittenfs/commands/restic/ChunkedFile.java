package io.kittenfs.commands.restic;

import com.google.common.io.ByteSource;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/** Cuts the bytes of one file after another into chunks, and stores them. Not thread-safe. */
public final class ChunkedFile extends OutputStream {
  private final PackWriter packs;
  private final byte[] chunk = new byte[PackWriter.CHUNK_BYTES];
  private final List<String> chunkIds = new ArrayList<>();
  private int filled;

  public ChunkedFile(PackWriter packs) {
    this.packs = packs;
  }

  /** Begins a file, and drops what is left of the one before. */
  public void begin() {
    chunkIds.clear();
    filled = 0;
  }

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      int count = Math.min(length - done, chunk.length - filled);
      System.arraycopy(bytes, offset + done, chunk, filled, count);
      filled += count;
      done += count;
      if (filled == chunk.length) {
        storeChunk();
      }
    }
  }

  private void storeChunk() throws IOException {
    chunkIds.add(packs.add(Blob.Type.DATA, ByteSource.wrap(chunk).slice(0, filled)).toString());
    filled = 0;
  }

  /** Ends the file, and returns the ids of its chunks. */
  public List<String> end() throws IOException {
    if (filled > 0) {
      storeChunk();
    }
    return List.copyOf(chunkIds);
  }
}
