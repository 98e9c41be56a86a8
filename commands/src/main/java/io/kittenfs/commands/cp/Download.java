package io.kittenfs.commands.cp;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.NodeDirectories;
import io.kittenfs.commands.RemoteKeys;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The download of one value.
 *
 * @param root the file must be inside this directory, even if links lead elsewhere; empty for a
 *     file that the user has named
 * @param folder the folder whose files are named after keys; empty if the user has chosen the name
 *     of the file
 */
public record Download(
    RemoteKeys keys,
    RemoteKeys.Entry entry,
    Optional<Path> root,
    Path file,
    Optional<TargetFolder> folder,
    Leftovers leftovers)
    implements Transfers.Transfer {
  @Override
  public String name() {
    return "kv:" + entry.key();
  }

  @Override
  public long size() {
    return entry.size();
  }

  /** Whether a key marks a folder, as S3 programs do. */
  public static boolean isFolder(RemoteKeys.Entry entry) {
    return entry.key().endsWith("/") && entry.size() == 0;
  }

  /** Writes a value, and compares its digest at the end. */
  public static void write(RemoteKeys keys, Call getCall, OutputStream out) throws IOException {
    try (Value answer = keys.send(getCall)) {
      RemoteKeys.copy(answer, out);
    }
  }

  @Override
  public boolean isNeeded() throws IOException {
    return !exists();
  }

  @Override
  public boolean run() throws IOException {
    NodeDirectories.requireOutside(file);
    if (folder.isEmpty()) {
      createFolder(file.toAbsolutePath().getParent());
      return store();
    }
    folder.get().createRootOnce();
    if (root.isPresent()) {
      requireInside(root.get());
    }
    return folder.get().write(file, this::store);
  }

  private boolean store() throws IOException {
    if (!isFolder(entry)) {
      leftovers.removePartFilesBeside(file);
    }
    if (hasValue(file, entry)) {
      return false;
    }
    if (isFolder(entry)) {
      createFolder(file);
    } else {
      TargetFile.write(file, out -> write(keys, entry.call("GET"), out));
    }
    return true;
  }

  /**
   * Whether the target file already exists under its exact name and has the content of the value.
   */
  boolean exists() throws IOException {
    return (folder.isEmpty() || folder.get().has(file)) && hasValue(file, entry);
  }

  /** Whether a file has the value of a key, or is the folder that it marks. */
  public static boolean hasValue(Path file, RemoteKeys.Entry entry) throws IOException {
    return isFolder(entry)
        ? Files.isDirectory(file)
        : Files.isRegularFile(file)
            && Files.size(file) == entry.size()
            && MoreFiles.asByteSource(file)
                .hash(Hashing.sha256())
                .toString()
                .equals(entry.digest());
  }

  private void requireInside(Path targetDirectory) throws IOException {
    Path existing = file.toAbsolutePath();
    while (!Files.exists(existing)) {
      existing = existing.getParent();
    }
    if (!existing.toRealPath().startsWith(targetDirectory.toRealPath())) {
      throw new CommandFailure("a link leads out of " + targetDirectory + "; skipped");
    }
  }

  /**
   * Creates a folder unless it exists. Some versions of Java fail in {@code createDirectories} for
   * a link to a folder.
   */
  private static void createFolder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder);
    }
  }
}
