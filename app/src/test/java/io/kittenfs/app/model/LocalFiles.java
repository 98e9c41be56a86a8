package io.kittenfs.app.model;

import com.google.common.base.Joiner;
import com.google.common.collect.Maps;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.TreeMap;

/** The files of the user's machine, in memory. Names are relative to the working directory. */
final class LocalFiles implements Closeable {
  /** The only folder of a disk that can be unplugged. Its mount point stays. */
  static final String DISK = "mnt/disk";

  private static final int BLOCK_BYTES = 512;

  /** The rules for names of a system. */
  enum Rules {
    LINUX,
    MAC,
    WINDOWS;

    private Configuration.Builder configuration() {
      return switch (this) {
        case LINUX -> Configuration.unix().toBuilder().setAttributeViews("posix");
        case MAC -> Configuration.osX().toBuilder().setAttributeViews("posix");
        case WINDOWS -> Configuration.windows().toBuilder();
      };
    }
  }

  private final FileSystem system;
  private final Path top;

  /** Outside the working directory. */
  private final Path unplugged;

  private final Path filler;

  LocalFiles(Rules rules) throws IOException {
    system =
        Jimfs.newFileSystem(
            rules.configuration().setBlockSize(BLOCK_BYTES).setMaxSize(1 << 20).build());
    top = system.getPath("").toAbsolutePath();
    unplugged = top.resolveSibling("unplugged");
    filler = top.resolveSibling("filler");
    Files.createDirectories(path(DISK));
  }

  FileSystem system() {
    return system;
  }

  Path path(String name) {
    return top.resolve(name);
  }

  void write(String name, String content) throws IOException {
    MoreFiles.createParentDirectories(path(name));
    Files.writeString(path(name), content);
  }

  /** The content of each file. A command may be running. */
  Map<String, byte[]> read() throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    Files.walkFileTree(
        top,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            try {
              files.put(Joiner.on('/').join(top.relativize(file)), Files.readAllBytes(file));
            } catch (NoSuchFileException e) {
              // It was renamed meanwhile.
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE;
          }
        });
    return files;
  }

  String text(String name) throws IOException {
    return Files.exists(path(name)) ? Files.readString(path(name), StandardCharsets.UTF_8) : "";
  }

  /** Replaces the disk by one with those of these files that lie on it. */
  void replaceDisk(Map<String, byte[]> files) throws IOException {
    Path other = Files.createTempDirectory(top.getParent(), "disk");
    for (Map.Entry<String, byte[]> file :
        Maps.filterKeys(files, name -> name.startsWith(DISK + "/")).entrySet()) {
      Path place = other.resolve(file.getKey().substring(DISK.length() + 1));
      MoreFiles.createParentDirectories(place);
      Files.write(place, file.getValue());
    }
    Files.move(path(DISK), other.resolveSibling(other.getFileName() + "-old"));
    Files.move(other, path(DISK));
  }

  void unplug() throws IOException {
    Files.move(path(DISK), unplugged);
  }

  /** Takes all free space but so many blocks. */
  void fill(int freeBlocks) throws IOException {
    long free = Files.getFileStore(top).getUnallocatedSpace();
    Files.write(filler, new byte[(int) Math.max(0, free - (long) freeBlocks * BLOCK_BYTES)]);
  }

  /** Frees the space and plugs the disk in, which hides what was written to its mount point. */
  void heal() throws IOException {
    Files.deleteIfExists(filler);
    if (Files.exists(unplugged)) {
      if (Files.exists(path(DISK))) {
        MoreFiles.deleteRecursively(path(DISK), RecursiveDeleteOption.ALLOW_INSECURE);
      }
      Files.move(unplugged, path(DISK));
    }
  }

  @Override
  public void close() throws IOException {
    system.close();
  }
}
