package io.kittenfs.commands.backup;

import com.google.common.io.Closer;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Progress;
import io.kittenfs.commands.Spool;
import io.kittenfs.commands.StandardOutput;
import io.kittenfs.commands.StoredFields;
import io.kittenfs.commands.legacy.OldBackups;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.wrapped.ProgressBarWrappedInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/**
 * A backup file. It is a tar file with runs of values, followed by a {@link Manifest} and by lists
 * of all keys, including those whose values are in an earlier backup. A run has the values that one
 * pass over the keys has saved, in the order of their keys. Extended headers hold each key and its
 * fields; the name of a value's entry has no meaning. The file may be packed with gzip. Not
 * thread-safe.
 */
final class TarArchive implements Archive {
  static final String MANIFEST = "kittenfs-manifest";

  /** Prefix of the extended headers that hold the metadata of a value. */
  static final String HEADER_PREFIX = "KITTENFS.";

  static final String KEY_HEADER = HEADER_PREFIX + "key";
  static final String ETAG_HEADER = HEADER_PREFIX + "etag";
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

  /** A backup has at most nine. Each needs a reader of its own. */
  private static final int MAX_RUNS = 32;

  /** More than the limits of all tokens and settings together. */
  private static final int MAX_MANIFEST_BYTES = 12 << 20;

  private final String name;
  private final Closer spools = Closer.create();
  private final Set<String> runNames = new LinkedHashSet<>();
  private final Map<Section, KeyList> lists = new EnumMap<>(Section.class);
  private Path file;
  private FileTime writtenAt;
  private Optional<Manifest> manifest =
      Optional.of(Manifest.unknown(OldBackups.OMISSION_WITHOUT_MANIFEST));

  private TarArchive(String name) {
    this.name = name;
    Stream.of(Section.values())
        .forEach(part -> lists.put(part, spools.register(new KeyList(name, Spool::create))));
  }

  /**
   * Reads all of a backup but its values.
   *
   * @param path of a file or a pipe; a dash for standard input
   * @throws CommandFailure if it has no list, because it was cut off or is something else
   */
  static TarArchive read(Path path, InputStream standardInput) throws IOException {
    boolean isPiped = path.toString().equals(StandardOutput.NAME);
    TarArchive archive = new TarArchive(isPiped ? "standard input" : path.toString());
    try {
      if (!isPiped && Files.isDirectory(path)) {
        throw new CommandFailure(
            path
                + " is a folder, but a backup is a file. For a repository, write --from before it.");
      }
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
    String why;
    try (ProgressBar progress = Progress.ofBytes("read", Files.size(file));
        TarReader tar =
            new TarReader(
                new ProgressBarWrappedInputStream(Files.newInputStream(file), progress))) {
      for (TarArchiveEntry entry = tar.next(); entry != null; entry = tar.next()) {
        if (entry.getExtraPaxHeader(KEY_HEADER) != null) {
          addRun(runOf(entry));
        } else if (entry.getName().equals(MANIFEST)) {
          manifest = readManifest(entry, tar.content());
        } else if (entry.getName().equals(Section.HELD.keyListEntryName())) {
          lists.get(Section.HELD).addAll(tar.content());
        } else if (entry.getName().equals(Section.HISTORY.keyListEntryName())) {
          lists.get(Section.HISTORY).addAll(tar.content());
        } else if (entry.getName().equals(Section.PRESENT.keyListEntryName())) {
          lists.get(Section.PRESENT).addAll(tar.content());
          writtenAt = entry.getLastModifiedTime();
          return;
        }
      }
      why = hasValues() ? "its end is missing" : "it has no objects of KittenFS";
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) {
      why = CommandFailure.of(e).getMessage();
    }
    throw new CommandFailure(name + " is not a complete backup, plain or packed with gzip: " + why);
  }

  private void addRun(String run) throws CommandFailure {
    runNames.add(run);
    if (runNames.size() > MAX_RUNS) {
      throw new CommandFailure("the header of an entry is damaged");
    }
  }

  private static Optional<Manifest> readManifest(TarArchiveEntry entry, InputStream content)
      throws IOException {
    if (entry.getSize() > MAX_MANIFEST_BYTES) {
      throw new CommandFailure("its manifest is damaged");
    }
    return Manifest.read(content.readAllBytes(), entry.getExtraPaxHeader(DIGEST_HEADER));
  }

  private static String runOf(TarArchiveEntry value) {
    return Objects.requireNonNullElse(value.getExtraPaxHeader(RUN_HEADER), FIRST_RUN);
  }

  @Override
  public Instant writtenAt() {
    return writtenAt.toInstant();
  }

  @Override
  public Optional<Manifest> manifest() {
    return manifest;
  }

  @Override
  public boolean hasValues() {
    return !runNames.isEmpty();
  }

  @Override
  public List<ValueReader> openValueReaders(Section part, Closer closer) throws IOException {
    List<ValueReader> opened = new ArrayList<>();
    for (String run : runNames) {
      if (Section.ofRun(run) == part) {
        opened.add(closer.register(new RunReader(run)));
      }
    }
    return opened;
  }

  @Override
  public KeyList.Reader openKeyList(Section part) throws IOException {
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

  private final class RunReader implements ValueReader {
    private final String run;
    private final TarReader tar;
    private TarArchiveEntry entry;

    private RunReader(String run) throws IOException {
      this.run = run;
      tar = new TarReader(Files.newInputStream(file));
      entry = tar.next();
    }

    @Override
    public Archive archive() {
      return TarArchive.this;
    }

    @Override
    public boolean find(KeyLine wanted) throws IOException {
      for (; entry != null; entry = tar.next()) {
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

    @Override
    public SavedValue read(KeyLine line) throws IOException {
      return SavedValue.read(line.withTimes(OldBackups.times(line.times(), entry)), content());
    }

    private SavedValue.Content content() {
      return new SavedValue.Content(
          StoredFields.read(name -> entry.getExtraPaxHeader(HEADER_PREFIX + name)),
          entry.getExtraPaxHeader(DIGEST_HEADER),
          entry.getSize(),
          tar.content());
    }

    @Override
    public void check() throws IOException {
      SavedValue.check(content());
    }

    @Override
    public void close() throws IOException {
      tar.close();
    }
  }
}
