package io.kittenfs.app.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.MoreFiles;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.client.Spool;
import io.kittenfs.app.client.StandardOutput;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.GivenTimes;
import io.kittenfs.model.Key;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * A backup: a tar file with the values in the order of their keys, followed by a list of all keys,
 * including those whose values are in an earlier backup. Extended headers hold each key and its
 * fields; the name of an entry has no meaning. It may be packed with gzip. Immutable.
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

  private final String name;
  private final Path file;
  private final Path list;
  private final FileTime written;

  private Archive(String name, Path file, Path list, FileTime written) {
    this.name = name;
    this.file = file;
    this.list = list;
    this.written = written;
  }

  /**
   * A key in the list.
   *
   * @param etag the version of its value; empty text if the value could not be read
   * @param times as they were when the list was written: an expiry can change without the version.
   *     Empty in backups that have only the header {@link #EXPIRES}
   */
  record Line(Key key, String etag, GivenTimes times) {
    static Line ofUnsaved(Key key) {
      return new Line(key, "", GivenTimes.NONE);
    }

    boolean isSaved() {
      return !etag.isEmpty();
    }

    String json() throws IOException {
      ObjectNode line = JSON.createObjectNode().put("key", key.text()).put("etag", etag);
      times.modified().ifPresent(time -> line.put("modified_at", time.toString()));
      times.expires().ifPresent(time -> line.put("expires_at", time.toString()));
      return JSON.writeValueAsString(line);
    }

    private static Line parse(String text) throws IOException {
      JsonNode line = JSON.readTree(text);
      return new Line(
          Key.of(line.path("key").asText()), line.path("etag").asText(), RemoteKeys.times(line));
    }
  }

  /** The time in a header field, which may be null. */
  static Optional<Instant> httpDate(String text) {
    return Optional.ofNullable(text)
        .map(it -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(it, Instant::from));
  }

  /**
   * Reads the list of a backup.
   *
   * @param path of a file or a pipe; a dash for standard input
   * @throws CommandFailure if it has no list, because it was cut off or is something else
   */
  static Archive read(Path path) throws IOException {
    boolean isPiped = path.toString().equals(StandardOutput.NAME);
    String name = isPiped ? "standard input" : path.toString();
    Path file = isPiped ? Spool.of(System.in) : Spool.rereadable(path);
    String why = "its end is missing";
    try (TarArchiveInputStream tar = open(file)) {
      for (TarArchiveEntry entry = next(tar); entry != null; entry = next(tar)) {
        if (entry.getExtraPaxHeader(KEY) == null && entry.getName().equals(LIST)) {
          return new Archive(name, file, Spool.of(tar), entry.getLastModifiedTime());
        }
      }
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) {
      why = CommandFailure.of(e).getMessage();
    }
    throw new CommandFailure(name + " is not a complete backup, plain or packed with gzip: " + why);
  }

  private static TarArchiveInputStream open(Path file) throws IOException {
    byte[] start = MoreFiles.asByteSource(file).slice(0, 2).read();
    InputStream bytes = new BufferedInputStream(Files.newInputStream(file));
    return new TarArchiveInputStream(
        GzipCompressorInputStream.matches(start, start.length) ? new GZIPInputStream(bytes) : bytes,
        "UTF-8");
  }

  /** The next entry, or null. */
  private static TarArchiveEntry next(TarArchiveInputStream tar) throws IOException {
    TarArchiveEntry entry = tar.getNextEntry();
    if (entry != null && entry.getExtraPaxHeader(KEY) != null) {
      // A name that a NUL cuts off after a slash would be a folder, and its value further entries.
      entry.setName("value");
    }
    return entry;
  }

  boolean isOlderThan(Archive other) {
    return written.compareTo(other.written) < 0;
  }

  /** Opens its values. */
  Values values() throws IOException {
    return new Values();
  }

  /** Opens its list. */
  Keys keys() throws IOException {
    return new Keys();
  }

  @Override
  public String toString() {
    return name;
  }

  /** The values in a backup. Look them up in ascending order of their keys. Not thread-safe. */
  final class Values implements Closeable {
    private final TarArchiveInputStream tar;
    private TarArchiveEntry entry;

    private Values() throws IOException {
      tar = open(file);
      entry = next(tar);
    }

    /** Moves to the value that a key had in this version; returns whether the backup has it. */
    boolean find(Line wanted) throws IOException {
      for (; entry != null; entry = next(tar)) {
        String key = entry.getExtraPaxHeader(KEY);
        int order = key == null ? -1 : Key.of(key).compareTo(wanted.key);
        if (order >= 0) {
          return order == 0 && wanted.etag.equals(entry.getExtraPaxHeader(ETAG));
        }
      }
      return false;
    }

    /** Reads the value that was found. */
    SavedValue read(Line line) throws IOException {
      return SavedValue.read(line, entry, tar);
    }

    @Override
    public void close() throws IOException {
      tar.close();
    }
  }

  /** The list of keys in a backup. Look keys up in ascending order. Not thread-safe. */
  final class Keys implements Closeable {
    private final BufferedReader lines;
    private Line next;

    private Keys() throws IOException {
      lines = Files.newBufferedReader(list);
      advance();
    }

    private void advance() throws IOException {
      try {
        String line = lines.readLine();
        next = line == null ? null : Line.parse(line);
      } catch (CharacterCodingException
          | JsonProcessingException
          | DateTimeParseException
          | KittenException e) {
        throw new CommandFailure("The list of keys in " + name + " is damaged.");
      }
    }

    /** The next key; empty after the last one. */
    Optional<Line> read() throws IOException {
      Optional<Line> line = Optional.ofNullable(next);
      if (line.isPresent()) {
        advance();
      }
      return line;
    }

    /** Whether the backup, or one before it, has this version of a key. */
    boolean has(Line wanted) throws IOException {
      while (next != null && next.key.compareTo(wanted.key) < 0) {
        advance();
      }
      return next != null
          && next.isSaved()
          && next.key.equals(wanted.key)
          && next.etag.equals(wanted.etag);
    }

    @Override
    public void close() throws IOException {
      lines.close();
    }
  }
}
