package io.kittenfs.commands.backup;

import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Spool;
import io.kittenfs.commands.StandardOutput;
import io.kittenfs.model.Key;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * A backup file. It is a tar file with runs of values, followed by a {@link Manifest} and by lists
 * of all keys, including those whose values are in an earlier backup. A run has the values that one
 * pass over the keys has saved, in the order of their keys. Extended headers hold each key and its
 * fields; the name of a value's entry has no meaning. The file may be packed with gzip. Earlier
 * releases read the first run and the last entry. Not thread-safe.
 */
final class Archive implements Closeable {
  static final String MANIFEST = "kittenfs-manifest";

  /** Prefix of the extended headers that hold the metadata of a value. */
  static final String HEADER_PREFIX = "KITTENFS.";

  static final String KEY_HEADER = HEADER_PREFIX + "key";
  static final String ETAG_HEADER = HEADER_PREFIX + "etag";
  static final String EXPIRES_HEADER = HEADER_PREFIX + "expires";
  static final String DIGEST_HEADER = HEADER_PREFIX + "digest";

  /**
   * The header with the version id of a value in {@link Section#HISTORY}. The versions of a key are
   * sorted by id, the newest first.
   */
  static final String VERSION_HEADER = HEADER_PREFIX + "version";

  /**
   * The header that names the run of a value: see {@link Section#run}. Omitted in the first run.
   */
  static final String RUN_HEADER = HEADER_PREFIX + "run";

  static final String FIRST_RUN = "1";

  private final String name;
  private final Closer spools = Closer.create();
  private final Set<String> runNames = new LinkedHashSet<>();
  private final Map<Section, KeyList> lists = new EnumMap<>(Section.class);
  private Path file;
  private FileTime writtenAt;
  private Optional<Manifest> manifest = Optional.of(Manifest.OF_EARLIER_RELEASE);

  private Archive(String name) {
    this.name = name;
    Stream.of(Section.values())
        .forEach(part -> lists.put(part, spools.register(new KeyList(name))));
  }

  /** The time in a header field, which may be null. */
  static Optional<Instant> httpDate(String text) {
    return Optional.ofNullable(text)
        .map(it -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(it, Instant::from));
  }

  /**
   * Reads all of a backup but its values.
   *
   * @param path of a file or a pipe; a dash for standard input
   * @throws CommandFailure if it has no list, because it was cut off or is something else
   */
  static Archive read(Path path, InputStream standardInput) throws IOException {
    boolean isPiped = path.toString().equals(StandardOutput.NAME);
    Archive archive = new Archive(isPiped ? "standard input" : path.toString());
    try {
      Path file = isPiped ? Spool.of(standardInput) : Spool.rereadable(path);
      if (!file.equals(path)) {
        archive.spools.register(() -> Files.deleteIfExists(file));
      }
      archive.scan(file);
      return archive;
    } catch (IOException | RuntimeException e) {
      try (archive) {
        throw e;
      }
    }
  }

  private void scan(Path archiveFile) throws IOException {
    file = archiveFile;
    String why = "its end is missing";
    try (TarArchiveInputStream tar = open()) {
      for (TarArchiveEntry entry = next(tar); entry != null; entry = next(tar)) {
        if (entry.getExtraPaxHeader(KEY_HEADER) != null) {
          runNames.add(runOf(entry));
        } else if (entry.getName().equals(MANIFEST)) {
          manifest = Manifest.read(tar.readAllBytes(), entry.getExtraPaxHeader(DIGEST_HEADER));
        } else if (entry.getName().equals(Section.HELD.keyListEntryName())) {
          lists.get(Section.HELD).addAll(tar);
        } else if (entry.getName().equals(Section.HISTORY.keyListEntryName())) {
          lists.get(Section.HISTORY).addAll(tar);
        } else if (entry.getName().equals(Section.PRESENT.keyListEntryName())) {
          lists.get(Section.PRESENT).addAll(tar);
          writtenAt = entry.getLastModifiedTime();
          return;
        }
      }
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) {
      why = CommandFailure.of(e).getMessage();
    }
    throw new CommandFailure(name + " is not a complete backup, plain or packed with gzip: " + why);
  }

  private TarArchiveInputStream open() throws IOException {
    byte[] start = MoreFiles.asByteSource(file).slice(0, 2).read();
    InputStream bytes = new BufferedInputStream(Files.newInputStream(file));
    return new TarArchiveInputStream(
        GzipCompressorInputStream.matches(start, start.length) ? new GZIPInputStream(bytes) : bytes,
        "UTF-8");
  }

  /** The next entry, or null. */
  private static TarArchiveEntry next(TarArchiveInputStream tar) throws IOException {
    TarArchiveEntry entry = tar.getNextEntry();
    if (entry != null && entry.getExtraPaxHeader(KEY_HEADER) != null) {
      // A key may contain a NUL after a slash. The tar reader would cut the name off there, take
      // the entry for a directory, and read its value as further entries. So use a harmless name.
      entry.setName("value");
    }
    return entry;
  }

  private static String runOf(TarArchiveEntry value) {
    return Objects.requireNonNullElse(value.getExtraPaxHeader(RUN_HEADER), FIRST_RUN);
  }

  boolean isOlderThan(Archive other) {
    return writtenAt.compareTo(other.writtenAt) < 0;
  }

  /** The manifest; empty if it is damaged. */
  Optional<Manifest> manifest() {
    return manifest;
  }

  boolean hasValues() {
    return !runNames.isEmpty();
  }

  /** Opens a reader for each run of values that belongs to this section of the backup. */
  List<ValueReader> openValueReaders(Section part, Closer closer) throws IOException {
    List<ValueReader> opened = new ArrayList<>();
    for (String run : runNames) {
      if (Section.ofRun(run) == part) {
        opened.add(closer.register(new ValueReader(run)));
      }
    }
    return opened;
  }

  /** Opens the list of the keys in this section of the backup. */
  KeyList.Reader openKeyList(Section part) throws IOException {
    return lists.get(part).open();
  }

  @Override
  public String toString() {
    return name;
  }

  @Override
  public void close() throws IOException {
    spools.close();
  }

  /** A run of values. Look them up in ascending order of their keys. Not thread-safe. */
  final class ValueReader implements Closeable {
    private final String run;
    private final TarArchiveInputStream tar;
    private TarArchiveEntry entry;

    private ValueReader(String run) throws IOException {
      this.run = run;
      tar = open();
      entry = next(tar);
    }

    Archive archive() {
      return Archive.this;
    }

    /** Moves to the value of the wanted key and version, and returns whether this run has it. */
    boolean find(KeyLine wanted) throws IOException {
      for (; entry != null; entry = next(tar)) {
        String key = entry.getExtraPaxHeader(KEY_HEADER);
        int order =
            key == null || !runOf(entry).equals(run) ? -1 : Key.of(key).compareTo(wanted.key());
        if (order == 0 && entry.getExtraPaxHeader(VERSION_HEADER) != null) {
          order = wanted.id().compareTo(entry.getExtraPaxHeader(VERSION_HEADER));
        }
        if (order >= 0) {
          return order == 0 && wanted.etag().equals(entry.getExtraPaxHeader(ETAG_HEADER));
        }
      }
      return false;
    }

    /** Reads the value that was found. */
    SavedValue read(KeyLine line) throws IOException {
      return SavedValue.read(line, entry, tar);
    }

    /**
     * Verifies the value that was found, without keeping its bytes. Fails in the same cases as
     * {@link #read}.
     */
    void check() throws IOException {
      SavedValue.check(entry, tar);
    }

    @Override
    public void close() throws IOException {
      tar.close();
    }
  }
}
