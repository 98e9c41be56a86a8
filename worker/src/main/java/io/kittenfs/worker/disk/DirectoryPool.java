package io.kittenfs.worker.disk;

import io.kittenfs.files.Directories;
import io.kittenfs.files.DirectoryLock;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A directory whose subdirectories {@code worker-0}, {@code worker-1}, … belong to one worker each,
 * for workers that share a volume and are all started with the same flags. Each worker takes the
 * first one that no running worker has locked, so restarted workers find the existing directories
 * again. A new one is created only when all others are locked; if two workers try the same one, the
 * second goes on to the next. Directories of workers that were removed from their cluster are
 * skipped.
 *
 * @param path the pool; created when missing
 */
public record DirectoryPool(Path path) implements DataDirectory {
  // Without leading zeros, so that no two names are the same number.
  private static final Pattern MEMBER_DIRECTORY_NAME =
      Pattern.compile("worker-(0|[1-9][0-9]{0,8})");

  @Override
  public DirectoryLock lock() throws IOException {
    try {
      Directories.create(path.toAbsolutePath());
      return lockFirstFree();
    } catch (FileSystemException e) {
      throw Directories.unusableError("The data pool", path, "--data-pool", e);
    }
  }

  @Override
  public List<Path> all() throws IOException {
    return List.copyOf(members().values());
  }

  private DirectoryLock lockFirstFree() throws IOException {
    NavigableMap<Integer, Path> members = members();
    for (Path member : members.values()) {
      if (WorkerIdentity.wasRemoved(member)) {
        continue;
      }
      Optional<DirectoryLock> lock = DirectoryLock.tryAcquire(member);
      if (lock.isPresent()) {
        return lock.get();
      }
    }
    int number = members.isEmpty() ? 0 : members.lastKey() + 1;
    while (true) {
      Optional<DirectoryLock> lock = DirectoryLock.tryAcquire(path.resolve("worker-" + number));
      if (lock.isPresent()) {
        return lock.get();
      }
      // Another worker that is starting was faster.
      number++;
    }
  }

  private NavigableMap<Integer, Path> members() throws IOException {
    NavigableMap<Integer, Path> members = new TreeMap<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
      for (Path entry : entries) {
        Matcher name = MEMBER_DIRECTORY_NAME.matcher(entry.getFileName().toString());
        if (name.matches()) {
          members.put(Integer.valueOf(name.group(1)), entry);
        }
      }
    }
    return members;
  }
}
