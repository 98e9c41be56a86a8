package io.kittenfs.app.backup;

import com.google.common.base.CharMatcher;
import com.google.common.io.CountingOutputStream;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.client.Spool;
import io.kittenfs.app.client.StoredFields;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import okhttp3.Response;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Writes an {@link Archive}. Not thread-safe. */
final class ArchiveWriter implements Closeable {
  private static final CharMatcher UNSAFE = CharMatcher.javaIsoControl().or(CharMatcher.is('\\'));
  private static final Pattern PARENT = Pattern.compile("(?<=^|/)\\.\\.(?=/|$)");

  private final TarArchiveOutputStream tar;
  private final Path list;
  private final BufferedWriter lines;

  /** Writes to a stream, which stays open. */
  ArchiveWriter(OutputStream out) throws IOException {
    tar = new TarArchiveOutputStream(out, "UTF-8");
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    tar.setAddPaxHeadersForNonAsciiNames(true);
    list = Spool.create();
    lines = Files.newBufferedWriter(list);
  }

  /**
   * Adds the value in a response.
   *
   * @throws CommandFailure when it does not arrive whole; further values can be added
   */
  void add(String key, Response value) throws IOException {
    long size = value.body().contentLength();
    if (size < 0 || value.header("ETag") == null || value.header("Repr-Digest") == null) {
      throw new CommandFailure(
          "a proxy has removed its length, ETag or digest. Set KITTEN_URL to a node.");
    }
    TarArchiveEntry entry = new TarArchiveEntry(name(key));
    entry.setSize(size);
    entry.addPaxHeader(Archive.KEY, key);
    entry.addPaxHeader(Archive.ETAG, value.header("ETag"));
    entry.addPaxHeader(Archive.DIGEST, value.header("Repr-Digest"));
    if (value.header("Expires") != null) {
      entry.addPaxHeader(Archive.EXPIRES, value.header("Expires"));
    }
    for (String name : StoredFields.NAMES) {
      if (value.header(name) != null) {
        entry.addPaxHeader(Archive.FIELD + name, value.header(name));
      }
    }
    tar.putArchiveEntry(entry);
    CountingOutputStream written = new CountingOutputStream(tar);
    try {
      RemoteKeys.copy(value, written);
    } catch (CommandFailure e) {
      endEntry(size - written.getCount());
      throw e;
    }
    endEntry(0);
  }

  /** A name that tar takes for a file below its directory. */
  private static String name(String key) {
    String name = PARENT.matcher(UNSAFE.replaceFrom(key, '_')).replaceAll("__");
    return name.endsWith("/") ? name + "value" : name;
  }

  /** Fills what is missing with zeros, because the header has announced the size. */
  private void endEntry(long missing) throws IOException {
    byte[] zeros = new byte[(int) Math.min(missing, 64 << 10)];
    for (long left = missing; left > 0; left -= zeros.length) {
      tar.write(zeros, 0, (int) Math.min(left, zeros.length));
    }
    tar.closeArchiveEntry();
  }

  /** Adds a key to the list. */
  void list(Archive.Line line) throws IOException {
    lines.write(line.json());
    lines.newLine();
  }

  /** Writes the list, without which the backup is not complete. */
  void finish() throws IOException {
    lines.flush();
    TarArchiveEntry last = new TarArchiveEntry(Archive.LIST);
    last.setSize(Files.size(list));
    tar.putArchiveEntry(last);
    Files.copy(list, tar);
    tar.closeArchiveEntry();
    tar.finish();
  }

  @Override
  public void close() throws IOException {
    lines.close();
    Files.delete(list);
  }
}
