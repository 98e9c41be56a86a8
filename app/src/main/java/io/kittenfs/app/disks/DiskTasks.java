package io.kittenfs.app.disks;

import com.google.common.base.Throwables;
import com.google.common.collect.Maps;
import io.kittenfs.files.Directories;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Works on several disks at the start of a server, so that one that hangs delays it only once. Used
 * by one thread.
 */
public final class DiskTasks {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Scheduler scheduler;
  private final Consumer<String> warnings;
  private final List<Path> hanging = new ArrayList<>();

  /** The work for one disk. */
  public interface DiskTask<T> {
    T at(Path directory) throws IOException;
  }

  public DiskTasks(Scheduler scheduler, Consumer<String> warnings) {
    this.scheduler = scheduler;
    this.warnings = warnings;
  }

  /**
   * Runs a task for all directories at once, and warns of each directory for which it fails or
   * hangs. Directories on a disk that has hung before are left out.
   */
  public <T> Map<Path, T> runOnEach(
      List<Path> directories, String effectOfFailure, DiskTask<T> task) {
    Map<Path, CompletableFuture<T>> running =
        Maps.toMap(
            directories.stream().filter(directory -> !hasHung(directory)).toList(),
            directory ->
                CompletableFuture.supplyAsync(
                    () -> run(task, directory), scheduler.threads("disk")));
    boolean _ =
        scheduler.awaitUninterruptibly(
            CompletableFuture.allOf(running.values().toArray(CompletableFuture<?>[]::new)),
            TIMEOUT);
    Map<Path, T> results = new LinkedHashMap<>();
    running.forEach((directory, result) -> {
      try {
        if (result.isDone()) {
          results.put(directory, result.join());
        } else {
          hanging.add(directory.toAbsolutePath().normalize());
          warnings.accept(directory + " " + effectOfFailure + ": its disk does not answer.");
        }
      } catch (CompletionException e) {
        if (!(e.getCause() instanceof UncheckedIOException failure)) {
          Throwables.throwIfUnchecked(e.getCause());
          throw e;
        }
        warnings.accept(
            directory + " " + effectOfFailure + ": " + describeFailure(failure.getCause()) + ".");
      }
    });
    return results;
  }

  private boolean hasHung(Path directory) {
    return hanging.stream().anyMatch(directory.toAbsolutePath().normalize()::startsWith);
  }

  private static String describeFailure(IOException failure) {
    return failure instanceof FileSystemException ofFile
        ? Directories.describeFailure(ofFile)
        : failure.getMessage();
  }

  private static <T> T run(DiskTask<T> task, Path directory) {
    try {
      return task.at(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
