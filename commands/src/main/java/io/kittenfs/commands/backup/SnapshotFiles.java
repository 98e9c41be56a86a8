package io.kittenfs.commands.backup;

import com.google.common.collect.PeekingIterator;
import com.google.common.hash.HashCode;
import com.google.common.io.Closer;
import io.kittenfs.commands.SortedSpool;
import io.kittenfs.commands.TempFiles;
import io.kittenfs.commands.restic.Node;
import io.kittenfs.commands.restic.TreeWriter;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Sorts the files of a snapshot by their paths, and gives each a path of its own. Not thread-safe.
 */
final class SnapshotFiles implements Closeable {
  /** The attribute with the exact name of an object whose file has another one. */
  static final String NAME_ATTRIBUTE = "user.kittenfs.key";

  private final TempFiles tempFiles;
  private SortedSpool<Entry> files;

  /**
   * A file of the snapshot.
   *
   * @param key empty text for a file that is no object
   * @param isRenamed whether the path does not show the key exactly
   * @param details the JSON of {@link SavedFile.Details}
   */
  @RecordBuilder
  record Entry(
      String path,
      Instant time,
      long size,
      List<String> chunks,
      String key,
      boolean isRenamed,
      String details)
      implements SnapshotFilesEntryBuilder.With {
    Node toNode(String name) {
      List<Node.Attribute> attributes = new ArrayList<>();
      if (!key.isEmpty()) {
        attributes.add(
            new Node.Attribute(SavedFile.ATTRIBUTE, details.getBytes(StandardCharsets.UTF_8)));
      }
      if (isRenamed) {
        attributes.add(new Node.Attribute(NAME_ATTRIBUTE, key.getBytes(StandardCharsets.UTF_8)));
      }
      return Node.ofFile(name, time, size, chunks, attributes);
    }
  }

  SnapshotFiles(TempFiles tempFiles) {
    this.tempFiles = tempFiles;
    this.files = newSpool();
  }

  /** Of the files with one path, that with the exact name comes last, and keeps the path. */
  private SortedSpool<Entry> newSpool() {
    return new SortedSpool<>(
        Entry.class,
        Comparator.comparing(Entry::path, TreeWriter.PATH_ORDER)
            .thenComparing(it -> !it.isRenamed()),
        entry -> SavedFile.weightOf(entry.chunks()),
        tempFiles);
  }

  void add(Entry file) {
    files.add(file);
  }

  /** Writes the trees, and returns the id of the root. */
  HashCode writeTo(TreeWriter trees) throws IOException {
    while (forEach((_, _) -> {})) {
      SortedSpool<Entry> renamed = newSpool();
      try (SortedSpool<Entry> _ = files) {
        var _ = forEach((file, clashes) -> renamed.add(clashes ? rename(file) : file));
      } finally {
        files = renamed;
      }
    }
    files.forEach(file -> trees.add(file.path(), file::toNode));
    return trees.finish();
  }

  private static Entry rename(Entry file) {
    return file.withPath(FileNames.another(file.path(), file.key())).withIsRenamed(true);
  }

  /**
   * Passes each file on, with whether the next one has its path, or needs it for a folder. Returns
   * whether that is so for any.
   */
  private boolean forEach(BiConsumer<Entry, Boolean> visitor) throws IOException {
    boolean hasClash = false;
    try (Closer closer = Closer.create()) {
      for (PeekingIterator<Entry> rest = files.iterator(closer); rest.hasNext(); ) {
        Entry file = rest.next();
        boolean clashes =
            rest.hasNext() && (rest.peek().path() + "/").startsWith(file.path() + "/");
        visitor.accept(file, clashes);
        hasClash |= clashes;
      }
    }
    return hasClash;
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
