package io.kittenfs.commands.restic;

import com.github.luben.zstd.ZstdCompressCtx;
import com.google.common.hash.HashCode;
import com.google.common.io.ByteSource;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import javax.crypto.Cipher;

/**
 * Compresses and encrypts blobs. It keeps its compressor and its cipher, whose set-up takes longer
 * than the work on a small blob. Used by one thread at a time.
 */
final class BlobPacker implements Closeable {
  private final Repository repository;
  private final ZstdCompressCtx compressor = Compression.newCompressor();
  private final Cipher cipher = CipherKey.newCipher();

  BlobPacker(Repository repository) {
    this.repository = repository;
  }

  /** Writes a blob to a pack that has this many bytes so far. */
  Blob write(HashCode id, Blob.Type type, ByteSource plain, OutputStream pack, int offset)
      throws IOException {
    try (Buffer packed = repository.compression().compress(plain, compressor)) {
      boolean isCompressed = repository.allowsCompression() && packed.size() < plain.size();
      ByteSource bytes = isCompressed ? packed.bytes() : plain;
      repository.key().seal(bytes, pack, repository.around().random(), cipher);
      int length = Math.toIntExact(bytes.size() + CipherKey.OVERHEAD);
      return new Blob(id, type, offset, length, isCompressed ? Math.toIntExact(plain.size()) : 0);
    }
  }

  @Override
  public void close() {
    compressor.close();
  }
}
