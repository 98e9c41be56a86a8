package io.kittenfs.commands.backup;

import com.google.common.io.ByteStreams;
import com.google.common.io.CountingInputStream;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.legacy.OldBackups;
import io.kittenfs.model.Key;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * Reads the entries of a backup's tar file, plain or packed with gzip. The library keeps all
 * headers of an entry in memory, and recurses for each, so their size is limited here. Not
 * thread-safe.
 */
final class TarReader implements Closeable {
  /** Several times what the longest key and its fields take. */
  private static final int MAX_HEADER_BYTES = 64 << 10;

  private final CountingInputStream counted;
  private final TarArchiveInputStream tar;

  /** The position up to which the library may read. */
  private long limit = Long.MAX_VALUE;

  /**
   * @param file is closed together with this reader
   */
  TarReader(InputStream file) throws IOException {
    InputStream bytes = new BufferedInputStream(file);
    bytes.mark(2);
    byte[] start = bytes.readNBytes(2);
    bytes.reset();
    counted =
        new CountingInputStream(
            GzipCompressorInputStream.matches(start, start.length)
                ? new GZIPInputStream(bytes)
                : bytes);
    tar = new TarArchiveInputStream(new Limited(), "UTF-8");
  }

  private final class Limited extends FilterInputStream {
    Limited() {
      super(counted);
    }

    @Override
    public int read() throws IOException {
      requireWithinLimit();
      return super.read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      requireWithinLimit();
      return super.read(bytes, offset, length);
    }

    private void requireWithinLimit() throws CommandFailure {
      if (counted.getCount() > limit) {
        throw damaged();
      }
    }
  }

  /**
   * The next entry, or null at the end. Throws a {@link CommandFailure} if its headers are damaged.
   */
  TarArchiveEntry next() throws IOException {
    if (tar.getCurrentEntry() != null) {
      ByteStreams.exhaust(tar);
    }
    limit = counted.getCount() + MAX_HEADER_BYTES;
    try {
      TarArchiveEntry entry = tar.getNextEntry();
      if (entry != null) {
        check(entry);
      }
      return entry;
    } catch (RuntimeException e) {
      // The library, the key and the date each report nonsense by an exception of their own.
      throw damaged();
    } finally {
      limit = Long.MAX_VALUE;
    }
  }

  private static void check(TarArchiveEntry entry) throws CommandFailure {
    // Global headers add up over all entries, and a sparse entry may claim any size.
    long headerChars =
        entry.getExtraPaxHeaders().entrySet().stream()
            .mapToLong(it -> it.getKey().length() + it.getValue().length())
            .sum();
    if (headerChars > MAX_HEADER_BYTES || entry.isSparse()) {
      throw damaged();
    }
    String key = entry.getExtraPaxHeader(TarArchive.KEY_HEADER);
    if (key != null) {
      var _ = Key.of(key);
      var _ = OldBackups.expiry(entry);
      // A key may contain a NUL after a slash. The library would cut the name off there, take the
      // entry for a directory, and read its value as further entries. So use a harmless name.
      entry.setName("value");
    }
  }

  private static CommandFailure damaged() {
    return new CommandFailure("the header of an entry is damaged");
  }

  /** The content of the present entry. */
  InputStream content() {
    return tar;
  }

  @Override
  public void close() throws IOException {
    tar.close();
  }
}
