package io.kittenfs.commands.selection;

import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.PartFile;
import io.kittenfs.model.InternalKeys;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * Finds the files below a folder that can become objects, in no order. It follows links to files,
 * but not to folders, and leaves out the files in which commands keep their own state. Names are
 * relative to the folder, and those of folders end in a slash unless they are empty.
 */
public record LocalFiles(Predicate<String> isExcluded, Visitor visitor) {
  /** Receives what is found. */
  public interface Visitor {
    void file(Path path, String name) throws IOException;

    /** Receives a folder after all that is in it. */
    default void folder(String name) {}

    /** Receives what cannot be read, or cannot become an object. */
    void failure(Path path, String name, IOException failure);
  }

  public void walk(Path root) {
    walk(root, "");
  }

  private void walk(Path folder, String name) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        visit(file, name + file.getFileName());
      }
      visitor.folder(name);
    } catch (IOException e) {
      visitor.failure(folder, name, e);
    } catch (DirectoryIteratorException e) {
      visitor.failure(folder, name, e.getCause());
    }
  }

  private void visit(Path file, String name) {
    boolean isFolder = Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS);
    if (isExcluded.test(isFolder ? name + "/" : name)) {
      return;
    }
    try {
      if (!file.getFileSystem().getPath(file.toString()).equals(file)) {
        throw new CommandFailure("the name is not valid UTF-8; skipped. Rename it.");
      } else if (isFolder) {
        walk(file, name + "/");
      } else if (!Files.isRegularFile(file)) {
        throw new CommandFailure("neither a file nor a folder; skipped");
      } else if (!PartFile.isPartFile(file) && !file.endsWith(InternalKeys.MIRROR_STATE_NAME)) {
        visitor.file(file, name);
      }
    } catch (IOException e) {
      visitor.failure(file, name, e);
    }
  }
}
