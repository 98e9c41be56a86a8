package io.kittenfs.commands.cp;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import com.google.common.util.concurrent.Striped;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.NodeDirectories;
import io.kittenfs.commands.PartFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.regex.Pattern;

/**
 * A folder whose files have the names of keys, letter for letter. It refuses a name that its file
 * system would change, or confuse with that of another file. Thread-safe.
 */
public final class TargetFolder {
  private static final Pattern SPECIAL_ON_WINDOWS =
      Pattern.compile(
          "(?is)(CON|PRN|AUX|NUL|CONIN\\$|CONOUT\\$|(COM|LPT)[0-9¹²³]) *(\\..*)?|.*[. ]");

  /** Writes a file, and returns whether that was needed. */
  public interface FileWrite {
    boolean run() throws IOException;
  }

  private final Path root;
  private final Striped<Lock> locks = Striped.lock(1024);
  private boolean hasCreatedRoot;

  public TargetFolder(Path root) {
    this.root = root;
  }

  /** The file with this relative name; empty if no file can have it. */
  public Optional<Path> fileFor(String relativePath) {
    Path file = root;
    for (String part : Splitter.on('/').split(relativePath)) {
      if (!isFileName(part)) {
        return Optional.empty();
      }
      file = file.resolve(part);
    }
    return Optional.of(file);
  }

  private boolean isFileName(String pathSegment) {
    boolean isWindows = root.getFileSystem().getSeparator().equals("\\");
    if (List.of("", ".", "..").contains(pathSegment)
        || (isWindows && SPECIAL_ON_WINDOWS.matcher(pathSegment).matches())) {
      return false;
    }
    try {
      Path name = root.getFileSystem().getPath(pathSegment);
      return name.getRoot() == null
          && name.getNameCount() == 1
          && name.toString().equals(pathSegment)
          && !PartFile.isPartFile(name);
    } catch (InvalidPathException e) {
      return false;
    }
  }

  /** Whether a result of {@link #fileFor} exists under exactly that name. */
  public boolean has(Path file) throws IOException {
    for (Path part = file; !isRoot(part); part = part.getParent()) {
      if (!Files.exists(part, LinkOption.NOFOLLOW_LINKS) || !hasExactName(part)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Creates the folders between the root and a result of {@link #fileFor}, and runs the write.
   * Writes of names that may mean the same file never run at the same time.
   */
  public boolean write(Path file, FileWrite write) throws IOException {
    Lock lock = locks.get(foldedFileName(file.toString()));
    lock.lock();
    try {
      NodeDirectories.requireOutside(file);
      if (!isRoot(file)) {
        create(file.getParent());
        requireNoNameCollision(file);
      }
      boolean isWritten = write.run();
      // On Linux, exFAT drops a final dot without an error.
      if (isWritten && !isRoot(file) && file.toString().endsWith(".") && !hasExactName(file)) {
        Files.delete(file);
        throw new CommandFailure("cannot be a file below " + root);
      }
      return isWritten;
    } finally {
      lock.unlock();
    }
  }

  /** Creates the root at the first call only. If it is missing later, its disk was unmounted. */
  synchronized void createRootOnce() throws IOException {
    // Some versions of Java fail in createDirectories for a link to a folder.
    if (!hasCreatedRoot && !Files.isDirectory(root)) {
      Files.createDirectories(root);
    }
    hasCreatedRoot = true;
  }

  /** Creates a folder and those above it, but never the root, whose disk may be unmounted. */
  public void create(Path folder) throws IOException {
    if (isRoot(folder)) {
      return;
    }
    create(folder.getParent());
    try {
      if (!Files.isDirectory(folder)) {
        Files.createDirectory(folder);
      }
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(folder)) {
        throw e;
      }
    }
    requireNoNameCollision(folder);
  }

  private boolean isRoot(Path path) {
    return path == null || path.equals(root);
  }

  /** A text that is the same for all names that a file system may treat as equal. */
  static String foldedFileName(String name) {
    return CharMatcher.anyOf(". ")
        .removeFrom(Normalizer.normalize(name, Normalizer.Form.NFD))
        .toUpperCase(Locale.ROOT)
        .toLowerCase(Locale.ROOT);
  }

  private static void requireNoNameCollision(Path file) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !hasExactName(file)) {
      throw new CommandFailure(
          "the file system takes " + file + " for another name, which is there already");
    }
  }

  /** Whether the folder of an existing file lists it under this name. */
  private static boolean hasExactName(Path file) throws IOException {
    String name = file.getFileName().toString();
    if (Files.isSymbolicLink(file)) {
      return isInParentListing(file);
    }
    if (!realName(file).equals(name)) {
      return false;
    }
    // On Linux, the real path in exFAT or CIFS repeats the given spelling, so try other spellings.
    for (String other :
        List.of(
            name.toUpperCase(Locale.ROOT),
            name.toLowerCase(Locale.ROOT),
            Normalizer.normalize(name, Normalizer.Form.NFC),
            Normalizer.normalize(name, Normalizer.Form.NFD),
            CharMatcher.anyOf(". ").trimTrailingFrom(name))) {
      if (!other.equals(name) && !other.isEmpty()) {
        Path twin = file.resolveSibling(other);
        if (Files.exists(twin) && !realName(twin).equals(name) && Files.isSameFile(twin, file)) {
          return isInParentListing(file);
        }
      }
    }
    return true;
  }

  private static String realName(Path file) throws IOException {
    return String.valueOf(file.toRealPath().getFileName());
  }

  private static boolean isInParentListing(Path file) throws IOException {
    String name = file.getFileName().toString();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(file.toAbsolutePath().getParent())) {
      return Streams.stream(all).anyMatch(it -> it.getFileName().toString().equals(name));
    }
  }
}
