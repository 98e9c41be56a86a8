package io.kittenfs.commands.targets;

import com.google.common.collect.Range;
import com.google.common.io.ByteSink;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import io.kittenfs.commands.NodeDirectories;
import io.kittenfs.commands.restic.Storage;
import io.kittenfs.files.Directories;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * A repository in a directory. A disk that is not mounted looks like an empty directory, so a
 * missing file counts as missing, and a file is written, only while the repository is there.
 */
public final class DirectoryStorage implements Storage {
  private final Path root;
  private final IntConsumer pace;

  /**
   * @param pace see {@link PacedStream}
   */
  public DirectoryStorage(Path root, IntConsumer pace) {
    this.root = root.toAbsolutePath().normalize();
    this.pace = pace;
  }

  @Override
  public void prepare() throws IOException {
    NodeDirectories.requireOutside(root);
    Optional<Path> mountPoint = Fstab.of(root.getFileSystem()).unmountedPointOf(root);
    if (mountPoint.isPresent()) {
      throw new IOException(
          "%s is not mounted, so no repository was made in %s.".formatted(mountPoint.get(), root));
    }
    if (!Files.isDirectory(root) && !Files.isDirectory(root.getParent())) {
      throw new IOException(
          "%s is missing, so no repository was made in it. Mount its disk, or create it."
              .formatted(root.getParent()));
    }
    Directories.create(root);
  }

  private void requireRepository(String path) throws IOException {
    if (!path.equals(CONFIG) && !path.startsWith(KEYS) && !Files.exists(root.resolve(CONFIG))) {
      throw new IOException("The repository in " + root + " is gone. Is its disk mounted?");
    }
  }

  @Override
  public void list(String folder, Visitor visitor) throws IOException {
    List<Path> entries;
    try (Stream<Path> all = Files.list(root.resolve(folder))) {
      entries = all.sorted().toList();
    } catch (NoSuchFileException e) {
      entries = List.of();
    }
    for (Path entry : entries) {
      String path = folder + "/" + entry.getFileName();
      Optional<BasicFileAttributes> attributes = attributesOf(entry);
      if (attributes.filter(BasicFileAttributes::isDirectory).isPresent()) {
        list(path, visitor);
      } else if (attributes.isPresent()) {
        visitor.visit(path, attributes.get().size());
      }
    }
    requireRepository(folder);
  }

  /** Empty for a file that was deleted after it was listed. */
  private static Optional<BasicFileAttributes> attributesOf(Path file) throws IOException {
    try {
      return Optional.of(Files.readAttributes(file, BasicFileAttributes.class));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  @Override
  public void read(String path, Optional<Range> range, ByteSink sink) throws IOException {
    ByteSource file = MoreFiles.asByteSource(root.resolve(path));
    try (InputStream in =
        range.map(part -> file.slice(part.offset(), part.length())).orElse(file).openStream()) {
      sink.writeFrom(new PacedStream(in, pace));
    } catch (NoSuchFileException e) {
      requireRepository(path);
      throw e;
    }
  }

  @Override
  public void write(String path, ByteSource content) throws IOException {
    requireRepository(path);
    if (!Files.isWritable(root)) {
      throw new AccessDeniedException(root.toString());
    }
    Path file = root.resolve(path);
    Path unfinished = root.resolve(UNFINISHED_PREFIX + UUID.randomUUID());
    createFolder(unfinished.getParent());
    createFolder(file.getParent());
    try (FileChannel channel =
            FileChannel.open(unfinished, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        InputStream in = content.openStream()) {
      new PacedStream(in, pace).transferTo(Channels.newOutputStream(channel));
      channel.force(true);
    } catch (IOException | RuntimeException e) {
      try (Closeable _ = () -> Files.deleteIfExists(unfinished)) {
        throw e;
      }
    }
    giveToOwner(unfinished);
    Directories.moveInto(unfinished, file);
  }

  /** A command that runs with sudo must leave nothing that the server cannot use. */
  private void giveToOwner(Path path) throws IOException {
    PosixFileAttributeView view =
        Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    try {
      if (view != null && !view.getOwner().equals(Files.getOwner(root))) {
        view.setOwner(Files.getOwner(root));
      }
    } catch (FileSystemException e) {
      // Only root may give files away.
    }
  }

  private void createFolder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      if (!folder.getParent().equals(root)) {
        createFolder(folder.getParent());
      }
      Directories.requireExisting(root);
      Directories.create(folder);
      giveToOwner(folder);
    }
  }

  @Override
  public void delete(String path) throws IOException {
    Path file = root.resolve(path);
    try {
      if (Files.deleteIfExists(file)) {
        Directories.sync(file.getParent());
      }
    } catch (FileSystemException e) {
      // Java has no type for "operation not permitted" and "read-only file system".
      if (Files.isWritable(file.getParent())
          && !(e instanceof AccessDeniedException)
          && !"Operation not permitted".equals(e.getReason())) {
        throw e;
      }
      throw new AccessDeniedException(file.toString());
    }
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return root.toString();
  }
}
