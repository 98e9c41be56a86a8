package io.kittenfs.app.mirror;

import com.google.common.base.Joiner;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.cp.Download;
import io.kittenfs.app.cp.DownloadPlan;
import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;

/** A copy in a folder. Of the stored fields, it keeps only the time of modification. */
record FolderTarget(Path root) implements MirrorTarget {
  /** Null for a name that no file can have. */
  private Path file(String name) {
    return name.isEmpty()
        ? root
        : DownloadPlan.place(
            root, name.endsWith("/") ? name.substring(0, name.length() - 1) : name);
  }

  @Override
  public boolean copy(RemoteKeys source, RemoteKeys.Entry entry, String name) throws IOException {
    Path file = file(name);
    if (file == null || (entry.key().endsWith("/") && !Download.isFolder(entry))) {
      throw new CommandFailure("cannot be a file below " + root);
    }
    boolean isCopied = new Download(source, entry, Optional.of(root), file).run();
    if (Files.isRegularFile(file)) {
      Files.setLastModifiedTime(file, FileTime.from(entry.times().modified().orElseThrow()));
      try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
        written.force(true);
      }
    }
    for (Path folder = file.getParent();
        folder != null && folder.startsWith(root);
        folder = folder.getParent()) {
      Directories.sync(folder);
    }
    return isCopied;
  }

  /** Also removes folders that become empty, since a key may take their name. */
  @Override
  public synchronized boolean delete(String name) throws IOException {
    Path file = file(name);
    if (file == null
        || file.equals(root)
        || !Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        || Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) != name.endsWith("/")
        || !file.getParent().toRealPath().startsWith(root.toRealPath())) {
      return false;
    }
    Path left = file;
    try {
      do {
        Files.delete(left);
        left = left.getParent();
      } while (!left.equals(root) && !Files.isSymbolicLink(left));
    } catch (DirectoryNotEmptyException e) {
      // It stays, with those above it.
    }
    Directories.sync(left);
    return !left.equals(file);
  }

  @Override
  public void list(Names names) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      for (Iterator<Path> files = all.filter(Files::isRegularFile).iterator(); files.hasNext(); ) {
        names.accept(Joiner.on('/').join(root.relativize(files.next())));
      }
    }
  }

  @Override
  public Optional<byte[]> readState() throws IOException {
    return SyncedFile.read(root.resolve(MirrorState.NAME));
  }

  @Override
  public void writeState(byte[] state) throws IOException {
    SyncedFile.replace(root.resolve(MirrorState.NAME), state);
  }
}
