package io.kittenfs.commands.cp;

import com.google.common.base.Strings;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.SortedSpool;
import io.kittenfs.commands.selection.KeyLookup;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.selection.LocalFiles;
import io.kittenfs.commands.selection.Selection;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Finds the files that {@code cp} uploads, and their keys. Not thread-safe. */
final class UploadPlan implements Closeable {

  private final RemoteKeys keys;
  private final Selection selection;
  private final FailureLog failures;
  private final List<Source> sources = new ArrayList<>();
  private final SortedSpool<FileToUpload> foundFiles = newSpoolSortedByKey();
  private final SortedSpool<FileToUpload> plannedFiles = newSpoolSortedByKey();

  /**
   * The common prefix of the keys of all files that the user has named; null while there are none.
   */
  private String commonKeyPrefixOfNamedFiles;

  /**
   * A file or folder that the user has named.
   *
   * @param top the prefix for the files of a folder; empty for a file
   */
  private record Source(Path path, Optional<String> top) {}

  /**
   * @param source its position among the sources
   * @param there what the cluster has under the key; null for nothing, or a damaged value
   */
  private record FileToUpload(String key, int source, long size, RemoteKeys.JsonEntry there) {}

  UploadPlan(RemoteKeys keys, Selection selection, FailureLog failures) {
    this.selection = selection;
    this.keys = keys;
    this.failures = failures;
  }

  private static SortedSpool<FileToUpload> newSpoolSortedByKey() {
    return new SortedSpool<>(
        FileToUpload.class, Comparator.comparing(FileToUpload::key, KeyLookup.ORDER));
  }

  /** Adds a file or folder that the user has named. It may also be a link, a pipe or a device. */
  void add(Path source, String targetKeyOrFolder) throws IOException {
    if (!Files.exists(source)) {
      throw new CommandFailure(source + " does not exist.", CommandFailure.NOT_FOUND);
    }
    if (Files.isDirectory(source)) {
      sources.add(new Source(source, Optional.of(RemoteKeys.folder(targetKeyOrFolder))));
      addFolder(source, RemoteKeys.folder(targetKeyOrFolder));
    } else if (!selection.excludes(source.getFileName().toString())) {
      String key =
          targetKeyOrFolder.equals(RemoteKeys.folder(targetKeyOrFolder))
              ? targetKeyOrFolder + source.getFileName()
              : targetKeyOrFolder;
      commonKeyPrefixOfNamedFiles =
          commonKeyPrefixOfNamedFiles == null
              ? key
              : Strings.commonPrefix(commonKeyPrefixOfNamedFiles, key);
      sources.add(new Source(source, Optional.empty()));
      addFile(source, key);
    }
  }

  private void addFolder(Path folder, String keyPrefix) {
    LocalFiles.Visitor visitor =
        new LocalFiles.Visitor() {
          @Override
          public void file(Path path, String name) {
            addFile(path, keyPrefix + name);
          }

          @Override
          public void failure(Path path, String name, IOException failure) {
            failures.add(path.toString(), failure);
          }
        };
    new LocalFiles(selection::excludes, visitor).walk(folder);
  }

  private void addFile(Path file, String key) {
    try {
      foundFiles.add(new FileToUpload(key, sources.size() - 1, Files.size(file), null));
    } catch (IOException e) {
      failures.add(file.toString(), e);
    }
  }

  /**
   * The uploads in the order of their keys, after comparing them with the cluster. A token that may
   * only write uploads without comparing. Call this once.
   */
  Sequence<Upload> uploads() throws IOException {
    // The files are sorted by key, so those of one folder are adjacent, and only the two most
    // recent listings need to be kept.
    LoadingCache<String, KeyLookup> lookups =
        CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumSize(2)
            .build(CacheLoader.from(new KeyVersions(keys)::lookUpPresent));
    AtomicReference<FileToUpload> last = new AtomicReference<>();
    foundFiles.forEach(file -> {
      if (last.get() != null && last.get().key().equals(file.key())) {
        refuseDuplicateKey(last.get(), file);
        return;
      }
      last.set(file);
      String prefix = sources.get(file.source()).top().orElse(commonKeyPrefixOfNamedFiles);
      Optional<RemoteKeys.JsonEntry> there =
          lookups
              .getUnchecked(prefix)
              .findIfAllowed(file.key())
              .filter(it -> !it.damaged())
              .map(it -> RemoteKeys.entry(it).toJsonEntry());
      plannedFiles.add(
          new FileToUpload(file.key(), file.source(), file.size(), there.orElse(null)));
    });
    return plannedFiles.map(file ->
        new Upload(
            keys,
            path(file),
            file.key(),
            file.size(),
            file.there() == null ? null : file.there().entry()));
  }

  private void refuseDuplicateKey(FileToUpload first, FileToUpload second) {
    try {
      if (!Files.isSameFile(path(first), path(second))) {
        throw new CommandFailure(
            "will not overwrite kv:" + first.key() + ", which is copied from " + path(first));
      }
    } catch (IOException e) {
      failures.add(path(second).toString(), e);
    }
  }

  private Path path(FileToUpload file) {
    Source source = sources.get(file.source());
    return source
        .top()
        .map(top -> source.path().resolve(file.key().substring(top.length())))
        .orElse(source.path());
  }

  @Override
  public void close() throws IOException {
    try (plannedFiles) {
      foundFiles.close();
    }
  }
}
