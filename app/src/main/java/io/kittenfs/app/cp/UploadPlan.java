package io.kittenfs.app.cp;

import com.google.common.io.MoreFiles;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.client.Selection;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.InternalKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the files that {@code cp} uploads, and their keys. Not thread-safe. */
final class UploadPlan {
  private final RemoteKeys keys;
  private final Selection selection;
  private final FailureLog failures;
  private final Map<String, RemoteKeys.Entry> there = new HashMap<>();

  /** By key. */
  private final Map<String, Upload> uploads = new LinkedHashMap<>();

  UploadPlan(RemoteKeys keys, Selection selection, FailureLog failures) {
    this.selection = selection;
    this.keys = keys;
    this.failures = failures;
  }

  List<Upload> uploads() {
    return List.copyOf(uploads.values());
  }

  /** Adds what the user has named. That may be a link, a pipe or a device, too. */
  void add(Path source, String target) throws IOException {
    if (!Files.exists(source)) {
      throw new CommandFailure(source + " does not exist.", CommandFailure.NOT_FOUND);
    }
    if (Files.isDirectory(source)) {
      list(RemoteKeys.folder(target));
      addFolder(source, RemoteKeys.folder(target), "");
    } else if (!selection.excludes(source.getFileName().toString())) {
      String key =
          target.equals(RemoteKeys.folder(target)) ? target + source.getFileName() : target;
      list(key);
      addFile(source, key);
    }
  }

  private void list(String prefix) throws IOException {
    try {
      keys.list(prefix, entry -> there.put(entry.key(), entry));
    } catch (CommandFailure e) {
      // A token that may only write uploads without comparing.
      if (!e.is(ErrorCode.FORBIDDEN)) {
        throw e;
      }
    }
  }

  /**
   * Adds the files of a folder, but not those in which commands keep their own state.
   *
   * @param top the prefix for the folder that the user has named
   * @param below the path from there to this folder, with a final slash unless it is empty
   */
  private void addFolder(Path folder, String top, String below) {
    try {
      for (Path file : MoreFiles.listFiles(folder)) {
        String name = below + file.getFileName();
        boolean isFolder = Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS);
        if (selection.excludes(isFolder ? name + "/" : name)) {
          continue;
        }
        if (!file.getFileSystem().getPath(file.toString()).equals(file)) {
          failures.add(file.toString(), "the name is not valid UTF-8; skipped. Rename it.");
        } else if (isFolder) {
          addFolder(file, top, name + "/");
        } else if (!Files.isRegularFile(file)) {
          failures.add(file.toString(), "neither a file nor a folder; skipped");
        } else if (!TargetFile.isUnfinished(file) && !file.endsWith(InternalKeys.MIRROR_STATE)) {
          addFile(file, top + name);
        }
      }
    } catch (IOException e) {
      failures.add(folder.toString(), e);
    }
  }

  private void addFile(Path file, String key) {
    try {
      Upload first =
          uploads.putIfAbsent(key, new Upload(keys, file, key, Files.size(file), there.get(key)));
      if (first != null && !Files.isSameFile(first.file(), file)) {
        failures.add(
            file.toString(),
            "will not overwrite kv:" + key + ", which is copied from " + first.file());
      }
    } catch (IOException e) {
      failures.add(file.toString(), e);
    }
  }
}
