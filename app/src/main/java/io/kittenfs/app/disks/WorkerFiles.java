package io.kittenfs.app.disks;

import com.google.common.collect.Streams;
import io.kittenfs.app.home.Home;
import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Passes orders to the workers of this machine as files in their data directories. Such orders need
 * access to the disk, so no HTTP request can give them.
 */
public final class WorkerFiles {
  private WorkerFiles() {}

  /**
   * Finds the data directories of the workers that belong to a directory. Throws a usage error if
   * there are none.
   */
  static List<Path> find(Path directory, CommandLine command) throws IOException {
    List<Path> workers =
        Streams.concat(
                Stream.of(directory),
                new Home(directory).workers(0).stream().map(Home.Node::data),
                ServerDisks.otherDisksListedIn(directory).stream()
                    .map(disk -> disk.resolve("worker")))
            .filter(data -> Files.exists(data.resolve("identity.json")))
            .distinct()
            .toList();
    if (workers.isEmpty()) {
      throw new CommandLine.ParameterException(
          command,
          directory
              + " has no data of KittenFS, or this user may not read it. Name the directory of"
              + " kittenfs serve.");
    }
    return workers;
  }

  /** Writes a file for a worker, in one step. */
  public static void write(Path file, String content) throws IOException {
    // Commands for several disks of one server may run at once.
    Path next = Files.createTempFile(file.getParent(), file.getFileName().toString(), ".next");
    SyncedFile.write(next, content);
    // With sudo, the worker runs as another user, whom the umask may keep from reading the file.
    next.toFile().setReadable(true, /* ownerOnly= */ false);
    Directories.moveInto(next, file);
  }
}
