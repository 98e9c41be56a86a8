package io.kittenfs.raft.ratis;

import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.raft.ratis.SegmentFiles.Segment;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.statemachine.StateMachine;

/**
 * Makes a truncation of the log atomic and durable. When a new leader replaces entries, Ratis
 * deletes files, cuts one and renames it, and syncs none of these steps. A crash between them
 * leaves what looks like damage, and a file that a power loss brings back can look like a part of
 * the new log.
 *
 * <p>So an empty file {@code truncation.NUMBER.INDEX} records the intent before the first step. It
 * is removed when all steps are synced, and before Ratis writes another entry. Thread-safe.
 */
final class DurableTruncations implements StateMachine.DataApi {
  private static final String PREFIX = "truncation.";

  private final Path directory;
  private final SegmentFiles files;

  /** Several truncations at one index can wait in the queue of Ratis. */
  private final AtomicLong count = new AtomicLong();

  /**
   * @param directory the directory of the group
   */
  DurableTruncations(Path directory) {
    this.directory = directory;
    this.files = new SegmentFiles(directory);
  }

  /** Ratis calls this before it queues the steps. */
  @Override
  public CompletableFuture<Void> truncate(long firstRemovedIndex) {
    Path intent = directory.resolve(PREFIX + count.incrementAndGet() + "." + firstRemovedIndex);
    try {
      SyncedFile.write(intent, "");
      Directories.sync(directory);
      return new SyncWhenAwaited(intent);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Ratis has no callback for the end of a truncation. But the thread that writes the log calls
   * {@link #get()} after the last step, and before its next task.
   */
  private final class SyncWhenAwaited extends CompletableFuture<Void> {
    private final Path intent;

    SyncWhenAwaited(Path intent) {
      this.intent = intent;
    }

    @Override
    public Void get() throws InterruptedException, ExecutionException {
      try {
        files.syncEnd();
        forget(intent);
        complete(null);
      } catch (IOException | RuntimeException e) {
        completeExceptionally(e);
      }
      return super.get();
    }
  }

  /**
   * Finishes the truncations that a crash has interrupted. Call this before the log is opened.
   *
   * @param appliedIndex the Ratis index of the database's last entry
   */
  void finishInterrupted(long appliedIndex) throws IOException {
    for (Path intent : intents()) {
      String name = intent.getFileName().toString();
      long firstRemovedIndex = Long.parseLong(name.substring(name.lastIndexOf('.') + 1));
      // Otherwise the log has gone on past the intent, and a cut would remove applied entries.
      if (appliedIndex < firstRemovedIndex) {
        removeFrom(firstRemovedIndex);
      }
      forget(intent);
    }
  }

  private void removeFrom(long index) throws IOException {
    files.remove(files.segments().stream().filter(it -> it.start() >= index).toList());
    Optional<Segment> last = files.last();
    if (last.isPresent()) {
      files.cutBefore(last.get(), index);
    }
  }

  private List<Path> intents() throws IOException {
    List<Path> intents = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, PREFIX + "*")) {
        found.forEach(intents::add);
      }
    }
    return intents;
  }

  private void forget(Path intent) throws IOException {
    Files.delete(intent);
    Directories.sync(directory);
  }
}
