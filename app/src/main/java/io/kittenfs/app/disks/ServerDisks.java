package io.kittenfs.app.disks;

import com.google.common.base.Throwables;
import com.google.common.collect.Maps;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.PrivateFile;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The directories of {@code kittenfs serve}, each of which is a disk with its own worker. Any of
 * them may be missing, so each has the secret, the certificates and a {@link DiskList}. One has the
 * master's data; without it, the master learns the cluster from the workers. No method waits long
 * for one disk.
 */
public final class ServerDisks {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Scheduler scheduler;
  private final Consumer<String> warnings;
  private final Path home;

  /** Empty for a single directory that never had others beside it. */
  private final Optional<DiskChoice> choice;

  /** The directories that are used, by the number of their disk. */
  private final SortedMap<Integer, Path> used = new TreeMap<>();

  private interface Task<T> {
    T at(Path directory) throws IOException;
  }

  /**
   * Examines the directories, and changes nothing.
   *
   * @throws KittenException if they cannot be used together
   */
  public ServerDisks(
      List<Path> given, Supplier<UUID> newId, Scheduler scheduler, Consumer<String> warnings) {
    this.scheduler = scheduler;
    this.warnings = warnings;
    List<Path> paths = given.stream().map(path -> path.toAbsolutePath().normalize()).toList();
    if (paths.size() == 1 && !Files.exists(paths.get(0).resolve(DiskList.FILE))) {
      this.choice = Optional.empty();
      this.home = given.get(0);
      used.put(0, home);
      NetworkFileSystems.warning(paths.get(0)).ifPresent(warnings);
      return;
    }
    requireApart(paths);
    List<FoundDisk> found = List.copyOf(atEach(paths, "is not used", this::examine).values());
    if (found.size() < paths.size() && found.stream().allMatch(FoundDisk::isEmpty)) {
      throw KittenException.invalid(
          "No directory that can be used has data, so nothing was started.");
    }
    DiskChoice chosen = DiskChoice.of(found, newId);
    chosen.warnings().forEach(warnings);
    chosen.used().forEach(entry -> used.put(entry.number(), Path.of(entry.path())));
    this.choice = Optional.of(chosen);
    this.home = Path.of(chosen.home().path());
    warnOfSharedFileSystems(found);
  }

  private static void requireApart(List<Path> paths) {
    for (int one = 0; one < paths.size(); one++) {
      for (int other = 0; other < paths.size(); other++) {
        if (one != other && paths.get(one).startsWith(paths.get(other))) {
          throw KittenException.invalid(
              "%s is, or lies in, %s. Name each disk once, and none within another."
                  .formatted(paths.get(one), paths.get(other)));
        }
      }
    }
  }

  private FoundDisk examine(Path directory) throws IOException {
    Home home = new Home(directory);
    if (home.workers(0).get(0).data().startsWith(home.data())) {
      throw KittenException.invalid(
          directory
              + " is the home of kittenfs up, which cannot be served with other directories.");
    }
    NetworkFileSystems.warning(directory).ifPresent(warnings);
    return FoundDisk.at(directory);
  }

  private void warnOfSharedFileSystems(List<FoundDisk> found) {
    Map<String, Path> seen = new HashMap<>();
    for (FoundDisk disk : found) {
      Path other =
          used.containsValue(disk.path()) ? seen.put(disk.fileSystem(), disk.path()) : null;
      if (other != null) {
        warnings.accept(
            "%s and %s are on one file system, so they fill and fail together. Is a disk not mounted?"
                .formatted(other, disk.path()));
      }
    }
  }

  /** The directory with the master's data, the secret and the certificates. */
  public Path home() {
    return home;
  }

  /** The directories that get a worker, by the number of their disk, which never changes. */
  public SortedMap<Integer, Path> used() {
    return new TreeMap<>(used);
  }

  /** Whether the server has, or had, more than one directory. */
  public boolean areSeveral() {
    return choice.isPresent();
  }

  /**
   * Gives each disk the secret and the certificates. One that cannot take them is not used, since
   * it could later start without protection.
   */
  public void prepare() throws IOException {
    if (choice.isEmpty()) {
      return;
    }
    Path master = home.resolve("master");
    if (choice.get().isHomeNew() && Files.exists(master)) {
      // It is from an earlier time, and would bring deleted tokens back.
      Files.move(master, Files.createTempDirectory(home, "former-master-").resolve("master"));
    }
    List<Path> ready =
        List.copyOf(atEach(List.copyOf(used.values()), "is not used", this::protect).keySet());
    used.values().removeIf(path -> !ready.contains(path) && !path.equals(home));
  }

  private boolean protect(Path directory) throws IOException {
    Home from = new Home(home);
    List<Path> files = new ArrayList<>(List.of(from.secret(), from.tokensRequired()));
    if (Files.isDirectory(from.tls())) {
      try (Stream<Path> certificates = Files.list(from.tls())) {
        certificates.filter(Files::isRegularFile).forEach(files::add);
      }
    }
    Directories.create(directory);
    for (Path file : files) {
      Optional<byte[]> content = SyncedFile.read(file);
      Path copy = directory.resolve(home.relativize(file));
      if (content.isPresent()
          && !Arrays.equals(content.get(), SyncedFile.read(copy).orElse(null))) {
        PrivateFile.write(copy, content.get());
      }
    }
    return true;
  }

  /**
   * Records the disks in each directory, now and again when their workers have their indices. Call
   * it when the workers have locked their directories.
   */
  public void save() {
    if (choice.isPresent()) {
      DiskChoice chosen = choice.get();
      write(chosen, chosen.used(), chosen.generation() + 1);
      scheduler.threads("disk-list").execute(() -> saveIndices(chosen));
    }
  }

  private void saveIndices(DiskChoice chosen) {
    List<DiskList.Entry> known = chosen.used();
    for (long generation = chosen.generation() + 2;
        known.stream()
            .anyMatch(entry -> entry.worker() == null && used.containsKey(entry.number())); ) {
      scheduler.sleepUninterruptibly(POLL_INTERVAL);
      List<DiskList.Entry> now = known.stream().map(ServerDisks::withIndex).toList();
      if (!now.equals(known)) {
        write(chosen, now, generation++);
      }
      known = now;
    }
  }

  private static DiskList.Entry withIndex(DiskList.Entry entry) {
    try {
      Integer index =
          entry.worker() != null
              ? entry.worker()
              : WorkerIdentity.saved(Path.of(entry.path(), "worker"))
                  .map(WorkerIdentity.Saved::index)
                  .orElse(null);
      return new DiskList.Entry(entry.id(), entry.number(), entry.path(), index);
    } catch (IOException e) {
      // Its worker reports the cause.
      return entry;
    }
  }

  private void write(DiskChoice chosen, List<DiskList.Entry> entries, long generation) {
    List<DiskList.Entry> all = Stream.concat(entries.stream(), chosen.missing().stream()).toList();
    Map<Path, DiskList.Entry> byPath = Maps.uniqueIndex(entries, entry -> Path.of(entry.path()));
    Map<Path, Boolean> unused =
        atEach(
            List.copyOf(used.values()),
            "may not show later which disks are missing",
            directory -> {
              UUID self = byPath.get(directory).id();
              new DiskList(chosen.server(), self, generation, chosen.home().id(), all)
                  .write(directory);
              return Files.deleteIfExists(directory.resolve(ReplaceDisk.MARKER));
            });
  }

  /** The directories of the server that has this one, as far as it knows. */
  static List<Path> around(Path directory) throws IOException {
    return DiskList.read(directory).stream()
        .flatMap(list -> list.disks().stream().filter(entry -> !entry.id().equals(list.self())))
        .map(entry -> Path.of(entry.path()))
        .toList();
  }

  /** Runs a task for all directories at once, and warns of those at which it fails or hangs. */
  private <T> Map<Path, T> atEach(List<Path> directories, String effect, Task<T> task) {
    Map<Path, CompletableFuture<T>> running =
        Maps.toMap(
            directories,
            directory ->
                CompletableFuture.supplyAsync(
                    () -> run(task, directory), scheduler.threads("disk")));
    boolean unused =
        scheduler.awaitUninterruptibly(
            CompletableFuture.allOf(running.values().toArray(CompletableFuture<?>[]::new)),
            TIMEOUT);
    Map<Path, T> results = new LinkedHashMap<>();
    running.forEach(
        (directory, result) -> {
          try {
            if (result.isDone()) {
              results.put(directory, result.join());
            } else {
              warnings.accept(directory + " " + effect + ": its disk does not answer.");
            }
          } catch (CompletionException e) {
            if (!(e.getCause() instanceof UncheckedIOException failure)) {
              Throwables.throwIfUnchecked(e.getCause());
              throw e;
            }
            warnings.accept(directory + " " + effect + ": " + why(failure.getCause()) + ".");
          }
        });
    return results;
  }

  private static String why(IOException failure) {
    return failure instanceof FileSystemException ofFile
        ? Directories.why(ofFile)
        : failure.getMessage();
  }

  private static <T> T run(Task<T> task, Path directory) {
    try {
      return task.at(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
