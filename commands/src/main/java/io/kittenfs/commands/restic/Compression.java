package io.kittenfs.commands.restic;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;
import com.google.common.io.ByteSource;
import io.kittenfs.commands.TempFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compresses with zstd. A stream costs more to set up, so only large inputs get one. */
final class Compression {
  private static final int LEVEL = 3;

  private final TempFiles tempFiles;

  /** Unpacks the native library beside the temporary files, unless the process has it already. */
  Compression(TempFiles tempFiles) throws IOException {
    this.tempFiles = tempFiles;
    if (!Native.isLoaded()) {
      Path probe = tempFiles.create();
      Files.delete(probe);
      try {
        Native.load(probe.getParent().toFile());
      } catch (LinkageError e) {
        throw new IOException(
            "The library zstd cannot be run from %s. Is that mounted with noexec? %s"
                .formatted(probe.getParent(), e.getMessage()),
            e);
      }
    }
  }

  /** The caller closes it. A {@link Compression} must exist, since that loads the library. */
  static ZstdCompressCtx newCompressor() {
    return new ZstdCompressCtx().setLevel(LEVEL);
  }

  Buffer compress(ByteSource plain) throws IOException {
    try (ZstdCompressCtx compressor = newCompressor()) {
      return compress(plain, compressor);
    }
  }

  Buffer compress(ByteSource plain, ZstdCompressCtx compressor) throws IOException {
    if (plain.size() <= Buffer.MAX_BYTES_IN_MEMORY) {
      return Buffer.of(compressor.compress(plain.read()), tempFiles);
    }
    return Buffer.filledBy(
        tempFiles,
        packed -> {
          try (OutputStream out = new ZstdOutputStreamNoFinalizer(packed.openStream(), LEVEL)) {
            plain.copyTo(out);
          }
        });
  }

  /**
   * Reverses {@link #compress}.
   *
   * @param plainSize may be larger than the result
   */
  Buffer decompress(ByteSource packed, long plainSize) throws IOException {
    if (plainSize <= Buffer.MAX_BYTES_IN_MEMORY) {
      return Buffer.of(Zstd.decompress(packed.read(), (int) plainSize), tempFiles);
    }
    return Buffer.filledBy(
        tempFiles,
        plain -> {
          try (InputStream in = new ZstdInputStreamNoFinalizer(packed.openStream())) {
            plain.writeFrom(in);
          }
        });
  }
}
