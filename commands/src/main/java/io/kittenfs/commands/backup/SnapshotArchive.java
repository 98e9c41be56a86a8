package io.kittenfs.commands.backup;

import com.google.common.hash.HashCode;
import com.google.common.io.Closer;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.TempFiles;
import io.kittenfs.commands.restic.BlobReader;
import io.kittenfs.commands.restic.DamageException;
import io.kittenfs.commands.restic.Node;
import io.kittenfs.commands.restic.TreeWriter;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A snapshot as a backup. Its root has:
 *
 * <ul>
 *   <li>{@code objects}: each present object, as a file with its name;
 *   <li>{@code history}: for each key a folder with its former values and deletions, by their ids;
 *   <li>{@code unsaved}: an empty file for each object that could not be read;
 *   <li>{@code manifest.json}, and perhaps the store's {@code secret}.
 * </ul>
 *
 * <p>The lists of keys are made from the attributes of those files, so a snapshot has no file that
 * changes with every object, and a few objects can be read without the trees of the others.
 */
final class SnapshotArchive implements Archive {
  static final String OBJECTS = "objects";
  static final String HISTORY = "history";
  static final String UNSAVED = "unsaved";
  static final String MANIFEST = "manifest.json";
  static final String SECRET = "secret";

  private final BackupSnapshot snapshot;
  private final BlobReader blobs;
  private final Closer spools = Closer.create();
  private final Map<Section, SavedFiles> sections = new EnumMap<>(Section.class);
  private Optional<Manifest> manifest = Optional.empty();

  /**
   * What to read of a snapshot.
   *
   * @param keyOrFolder empty text for all objects
   * @param isWanted selects among the files in the folders that are read
   * @param damagedFolders gets the path of each folder whose tree cannot be read
   */
  record Scope(
      String keyOrFolder, Predicate<SavedFile> isWanted, Consumer<String> damagedFolders) {}

  private SnapshotArchive(BackupSnapshot snapshot, BlobReader blobs, TempFiles tempFiles) {
    this.snapshot = snapshot;
    this.blobs = blobs;
    for (Section part : Section.values()) {
      sections.put(part, spools.register(new SavedFiles(part, tempFiles)));
    }
  }

  /** Reads all of a snapshot but its values. */
  static SnapshotArchive read(
      BackupSnapshot snapshot, BlobReader blobs, TempFiles tempFiles, Scope scope)
      throws IOException {
    SnapshotArchive archive = new SnapshotArchive(snapshot, blobs, tempFiles);
    try {
      archive.readRoot(scope);
      return archive;
    } catch (IOException | RuntimeException e) {
      try (archive) {
        throw e;
      }
    }
  }

  private void readRoot(Scope scope) throws IOException {
    String named = scope.keyOrFolder();
    List<String> names =
        named.isEmpty()
            ? List.of()
            : FileNames.namesOf(
                named.endsWith("/") ? named.substring(0, named.length() - 1) : named);
    try {
      blobs.forEachNode(
          snapshot.tree(),
          node -> {
            if (node.tree().isPresent()) {
              Section part = node.hasName(HISTORY) ? Section.HISTORY : Section.PRESENT;
              new Walk(sections.get(part), scope).read(node.tree().get(), "/" + node.name(), names);
            }
          });
      Optional<byte[]> json = readRootFile(snapshot, blobs, MANIFEST);
      if (json.isPresent()) {
        manifest = Manifest.read(json.get(), Manifest.digest(json.get()));
      }
    } catch (DamageException e) {
      scope.damagedFolders().accept("/");
    }
  }

  /** Collects the files below a tree. */
  private final class Walk {
    private final SavedFiles found;
    private final Scope scope;

    Walk(SavedFiles found, Scope scope) {
      this.found = found;
      this.scope = scope;
    }

    /**
     * @param names lead to the only folder below this one that is wanted; none for all
     */
    void read(HashCode tree, String path, List<String> names) throws IOException {
      try {
        blobs.forEachNode(tree, node -> visit(node, path, names));
      } catch (DamageException e) {
        scope.damagedFolders().accept(path);
      }
    }

    private void visit(Node node, String path, List<String> names) throws IOException {
      Optional<HashCode> tree = node.tree();
      if (tree.isEmpty()) {
        if (names.size() <= 1) {
          add(node);
        }
      } else if (node.attribute(TreeWriter.CONTINUATION).isPresent()) {
        read(tree.get(), path, names);
      } else if (names.isEmpty() || node.hasName(names.getFirst())) {
        read(tree.get(), path + "/" + node.name(), names.stream().skip(1).toList());
      }
    }

    private void add(Node node) throws IOException {
      byte[] json =
          node.attribute(SavedFile.ATTRIBUTE)
              .orElseThrow(() -> new DamageException("a file has lost its attribute"));
      SavedFile file =
          new SavedFile(
              SavedFile.JSON.readValue(json, SavedFile.Details.class),
              Objects.requireNonNullElse(node.size(), 0L),
              node.chunks());
      if (scope.isWanted().test(file)) {
        found.add(file);
      }
    }
  }

  /** The secret of the store; empty if the snapshot has none. */
  static Optional<String> secretIn(BackupSnapshot snapshot, BlobReader blobs) throws IOException {
    return readRootFile(snapshot, blobs, SECRET)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8).strip());
  }

  private static Optional<byte[]> readRootFile(
      BackupSnapshot snapshot, BlobReader blobs, String name) throws IOException {
    List<Node> root = new ArrayList<>();
    blobs.forEachNode(snapshot.tree(), root::add);
    Optional<Node> file = root.stream().filter(node -> node.hasName(name)).findAny();
    return file.isPresent()
        ? Optional.of(blobs.contentOf(file.get().chunks()).read())
        : Optional.empty();
  }

  SavedFiles files(Section part) {
    return sections.get(part);
  }

  @Override
  public Optional<Manifest> manifest() {
    return manifest;
  }

  @Override
  public Instant writtenAt() {
    return snapshot.time();
  }

  @Override
  public boolean hasValues() {
    return true;
  }

  @Override
  public KeyList.Reader openKeyList(Section part) throws IOException {
    return files(part).openKeyList();
  }

  @Override
  public List<ValueReader> openValueReaders(Section part, Closer closer) throws IOException {
    return List.of(closer.register(new FileReader(files(part).open())));
  }

  @Override
  public String toString() {
    return "snapshot " + snapshot.name();
  }

  @Override
  public void close() throws IOException {
    spools.close();
  }

  private final class FileReader implements ValueReader {
    private final SavedFiles.Cursor cursor;
    private Optional<SavedFile> found = Optional.empty();

    FileReader(SavedFiles.Cursor cursor) {
      this.cursor = cursor;
    }

    @Override
    public Archive archive() {
      return SnapshotArchive.this;
    }

    @Override
    public boolean find(KeyLine wanted) {
      found = cursor.find(wanted);
      return found.isPresent();
    }

    @Override
    public SavedValue read(KeyLine line) throws IOException {
      try {
        return SavedValue.read(line, content());
      } catch (DamageException e) {
        throw new CommandFailure(e.getMessage());
      }
    }

    @Override
    public void check() throws IOException {
      try {
        SavedValue.check(content());
      } catch (DamageException e) {
        throw new CommandFailure(e.getMessage());
      }
    }

    private SavedValue.Content content() throws IOException {
      SavedFile file = found.orElseThrow();
      return new SavedValue.Content(
          file.details().fields(),
          file.details().digest(),
          file.size(),
          blobs.contentOf(file.chunks()).openStream());
    }

    @Override
    public void close() throws IOException {
      cursor.close();
    }
  }
}
