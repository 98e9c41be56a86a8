package io.kittenfs.app.cp;

import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.RemoteKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the keys that {@code cp} downloads, and their files. */
public record DownloadPlan(RemoteKeys keys, FailureLog failures) {
  /**
   * @param source a key or a folder
   * @param to the target as the user wrote it, because a final slash means a folder
   * @param isExcluded takes a key
   */
  List<Download> of(String source, String to, Path target, Predicate<String> isExcluded)
      throws IOException {
    List<RemoteKeys.Entry> found = find(keys, source);
    // A key can have a value and also be the folder of other keys.
    boolean isFile =
        found.size() == 1 && found.get(0).key().equals(source) && !Download.isFolder(found.get(0));
    found.removeIf(entry -> isExcluded.test(entry.key()));
    if (isFile
        && !found.isEmpty()
        && !to.endsWith("/")
        && !to.endsWith(target.getFileSystem().getSeparator())
        && !Files.isDirectory(target)) {
      return List.of(
          new Download(
              keys, found.get(0), Optional.empty(), target, Optional.empty(), new Leftovers()));
    }
    Optional<Path> root = isFile ? Optional.empty() : Optional.of(target);
    TargetFolder folder = new TargetFolder(target);
    Leftovers leftovers = new Leftovers();
    Map<Path, Download> downloads = new LinkedHashMap<>();
    for (RemoteKeys.Entry entry : found) {
      Path file = file(entry, source, target, folder).orElse(null);
      if (file == null) {
        failures.add("kv:" + entry.key(), "cannot be a file below " + target);
      } else if (downloads.containsKey(file)) {
        failures.add(
            "kv:" + entry.key(),
            "will not overwrite " + file + ", which is copied from " + downloads.get(file).name());
      } else {
        downloads.put(file, new Download(keys, entry, root, file, Optional.of(folder), leftovers));
      }
    }
    return List.copyOf(downloads.values());
  }

  /** The key itself, and all below it; at least one. */
  static List<RemoteKeys.Entry> find(RemoteKeys keys, String source) throws IOException {
    List<RemoteKeys.Entry> found = new ArrayList<>();
    keys.walk(source, found::add);
    if (found.isEmpty()) {
      throw CommandFailure.nothingUnder(source);
    }
    return found;
  }

  /** Empty if the key cannot be a path. */
  private static Optional<Path> file(
      RemoteKeys.Entry entry, String source, Path target, TargetFolder folder) {
    String name =
        entry
            .key()
            .substring(
                entry.key().equals(source)
                    ? source.lastIndexOf('/') + 1
                    : RemoteKeys.folder(source).length());
    if (Download.isFolder(entry)) {
      return name.isEmpty()
          ? Optional.of(target)
          : folder.place(name.substring(0, name.length() - 1));
    }
    return folder.place(name);
  }
}
