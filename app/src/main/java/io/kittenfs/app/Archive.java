package io.kittenfs.app;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kittenfs.model.Key;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The format of backups: a tar file with the values in the order of their keys, followed by a list
 * of all keys, including those whose values are in an earlier backup.
 */
final class Archive {
  /**
   * Entry name of the list. The entry of a value with this key differs by its header {@link #KEY}.
   */
  static final String LIST = "kittenfs-keys";

  /** Prefix of the extended headers that hold the metadata of a value. */
  static final String FIELD = "KITTENFS.";

  static final String KEY = FIELD + "key";
  static final String ETAG = FIELD + "etag";
  static final String EXPIRES = FIELD + "expires";
  static final String DIGEST = FIELD + "digest";

  private static final ObjectMapper JSON = new ObjectMapper();

  private Archive() {}

  /** A key in the list, with the version of its value. */
  record Line(Key key, String etag) {
    String json() throws IOException {
      return JSON.writeValueAsString(
          JSON.createObjectNode().put("key", key.text()).put("etag", etag));
    }

    private static Line parse(String line) throws IOException {
      JsonNode document = JSON.readTree(line);
      return new Line(Key.of(document.path("key").asText()), document.path("etag").asText());
    }
  }

  static TarArchiveInputStream open(Path file) throws IOException {
    return new TarArchiveInputStream(new BufferedInputStream(Files.newInputStream(file)), "UTF-8");
  }

  private static boolean isList(TarArchiveEntry entry) {
    return entry.getExtraPaxHeader(KEY) == null && entry.getName().equals(LIST);
  }

  /** The values in a backup. Look them up in ascending order of their keys. Not thread-safe. */
  static final class Values implements Closeable {
    private final TarArchiveInputStream tar;
    private TarArchiveEntry next;

    Values(Path backup) throws IOException {
      tar = open(backup);
      next = tar.getNextEntry();
    }

    /** Whether the backup has the value that a key had in this version. */
    boolean has(Line wanted) throws IOException {
      int order = -1;
      while (next != null && !isList(next)) {
        order = Key.of(next.getExtraPaxHeader(KEY)).compareTo(wanted.key);
        if (order >= 0) {
          break;
        }
        next = tar.getNextEntry();
      }
      return order == 0 && wanted.etag.equals(next.getExtraPaxHeader(ETAG));
    }

    @Override
    public void close() throws IOException {
      tar.close();
    }
  }

  /** The list of keys in a backup. Look keys up in ascending order. Not thread-safe. */
  static final class Keys implements Closeable {
    private final Path copy = Files.createTempFile("kittenfs-", ".keys");
    private final BufferedReader lines;
    private FileTime written;
    private Line next;

    /**
     * @throws Refusal if the file has no list, because the backup was interrupted
     */
    Keys(Path backup) throws IOException {
      if (!isFound(backup)) {
        Files.delete(copy);
        throw new Refusal(backup + " is not a complete backup: its end is missing.");
      }
      lines = Files.newBufferedReader(copy);
      advance();
    }

    /** Copies the list, and returns whether there is one. */
    private boolean isFound(Path backup) throws IOException {
      try (TarArchiveInputStream tar = open(backup)) {
        for (TarArchiveEntry entry = tar.getNextEntry();
            entry != null;
            entry = tar.getNextEntry()) {
          if (isList(entry)) {
            Files.copy(tar, copy, StandardCopyOption.REPLACE_EXISTING);
            written = entry.getLastModifiedTime();
            return true;
          }
        }
        return false;
      } catch (FileSystemException unreadable) {
        throw unreadable;
      } catch (IOException noTar) {
        return false;
      }
    }

    private void advance() throws IOException {
      String line = lines.readLine();
      next = line == null ? null : Line.parse(line);
    }

    boolean isOlderThan(Keys other) {
      return written.compareTo(other.written) < 0;
    }

    /** The next key; empty after the last one. */
    Optional<Line> read() throws IOException {
      Optional<Line> line = Optional.ofNullable(next);
      if (line.isPresent()) {
        advance();
      }
      return line;
    }

    /** The ETag that a key had; empty if the backup does not have the key. */
    Optional<String> etag(Key key) throws IOException {
      while (next != null && next.key.compareTo(key) < 0) {
        advance();
      }
      return Optional.ofNullable(next).filter(line -> line.key.equals(key)).map(Line::etag);
    }

    @Override
    public void close() throws IOException {
      lines.close();
      Files.deleteIfExists(copy);
    }
  }
}
