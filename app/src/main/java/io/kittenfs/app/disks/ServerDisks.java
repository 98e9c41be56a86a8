package io.kittenfs.app.disks;

import io.kittenfs.app.home.Home;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.FileSystems;
import io.kittenfs.files.Mount;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.cluster.DiskFault;
import io.kittenfs.worker.disk.DiskHealth;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The directories of {@code kittenfs serve}, each of which is a disk with its own worker. Any disk
 * may be missing, so each has a copy of the secret and the certificates, and a {@link DiskList}.
 * One disk, the home, has the master's data; if that disk is lost, the master learns the cluster
 * from the workers again. A disk that hangs delays a method only until a timeout.
 */
public final class ServerDisks {
  private final Scheduler scheduler;
  private final DiskTasks tasks;
  private final Consumer<String> warnings;
  private final Path home;
  private final Supplier<UUID> newId;

  /** The directories that could be examined in time. */
  private final List<FoundDisk> found;

  /**
   * The disks on the command line that once had data, but did not respond or are not mounted. Their
   * workers start when they return.
   */
  private final List<DiskList.Entry> absentDisks = new ArrayList<>();

  private Optional<DiskSet> diskSet = Optional.empty();

  /**
   * The decision which directories to use. Empty for a single directory that was never served
   * together with others.
   */
  private final Optional<DiskChoice> choice;

  /** The directories that are used, by the number of their disk. */
  private final NavigableMap<Integer, Path> usedDirectoriesByNumber = new TreeMap<>();

  /**
   * Examines the directories, and leaves them as they are.
   *
   * @throws KittenException if they cannot be used together
   * @throws IOException if none takes writes
   */
  public ServerDisks(
      List<Path> given,
      Supplier<UUID> newId,
      DiskTasks tasks,
      Scheduler scheduler,
      Consumer<String> warnings)
      throws IOException {
    this.newId = newId;
    this.scheduler = scheduler;
    this.warnings = warnings;
    this.tasks = tasks;
    List<Path> paths = given.stream().map(path -> path.toAbsolutePath().normalize()).toList();
    if (paths.size() == 1 && !Files.exists(paths.get(0).resolve(DiskList.FILE))) {
      this.choice = Optional.empty();
      this.home = given.get(0);
      usedDirectoriesByNumber.put(0, home);
      this.found = List.of();
      if (Files.isDirectory(home.resolve("worker"))) {
        requireWritable(paths.get(0));
      }
      return;
    }
    requireSeparate(paths);
    this.found = List.copyOf(tasks.runOnEach(paths, "is not used", this::examine).values());
    if (found.size() < paths.size() && found.stream().allMatch(FoundDisk::isEmpty)) {
      throw KittenException.invalid(
          "No directory that can be used has data, so nothing was started.");
    }
    DiskChoice chosen = DiskChoice.of(found, newId);
    chosen.warnings().forEach(warnings);
    chosen
        .used()
        .forEach(entry -> usedDirectoriesByNumber.put(entry.number(), Path.of(entry.path())));
    this.choice = Optional.of(chosen);
    this.home = Path.of(chosen.home().path());
    requireWritable(home);
    for (DiskList.Entry entry : chosen.missing()) {
      if (paths.contains(Path.of(entry.path()))
          && !usedDirectoriesByNumber.containsValue(Path.of(entry.path()))) {
        absentDisks.add(entry);
      } else {
        warnings.accept(DiskSet.faultOfDiskNotOnCommandLine(entry).text());
      }
    }
    warnOfSharedFileSystems();
  }

  /** The disks that the list in a directory names. Empty if it cannot be read. */
  public static List<Path> disksListedIn(Path directory) {
    try {
      return DiskList.read(directory).stream()
          .flatMap(list -> list.disks().stream())
          .map(entry -> Path.of(entry.path()))
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private Optional<DiskFault> tryWrite(Path directory, int bytes) {
    Path data = FoundDisk.nearestExistingPath(directory.resolve("worker"));
    return data.startsWith(directory)
        ? new DiskHealth(FileSystems.OF_SYSTEM, scheduler::nanoTime, () -> {})
            .tryWrite(data, bytes)
            .map(fault ->
                new DiskFault(null, directory.toString(), fault.cause(), fault.detail(), false))
        : Optional.empty();
  }

  private void requireWritable(Path directory) throws IOException {
    Optional<DiskFault> fault =
        tryWrite(directory, DiskHealth.MIN_FREE_BYTES)
            .filter(it -> it.cause() != DiskFault.Cause.REFUSED);
    if (fault.isPresent()) {
      throw new IOException(
          fault.get().text()
              + " "
              + fault.get().remedy()
              + " Or add the directory of another disk to the command; the objects then move there.");
    }
  }

  private static void requireSeparate(List<Path> paths) {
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
    FoundDisk disk = FoundDisk.at(directory);
    return tryWrite(directory, DiskHealth.FREE_BYTES_TO_OPEN_DATABASES).isPresent()
        ? disk.unwritable()
        : disk;
  }

  private void warnOfSharedFileSystems() {
    Map<String, Path> seen = new HashMap<>();
    for (FoundDisk disk : found) {
      Path other =
          usedDirectoriesByNumber.containsValue(disk.path())
              ? seen.put(disk.fileSystem(), disk.path())
              : null;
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

  /**
   * The directories that should run a worker, by the number of their disk: those in use, and those
   * whose disk is expected to return.
   */
  public SortedMap<Integer, Path> directoriesForWorkers() {
    SortedMap<Integer, Path> all = usedDirectoriesByNumber();
    absentDisks.forEach(entry -> all.put(entry.number(), Path.of(entry.path())));
    return all;
  }

  /**
   * Refuses a new store on a network file system. An existing one only gets a warning, because its
   * data must stay within reach.
   *
   * @param mounts finds the mount of an existing path
   * @throws KittenException with a message for the user
   */
  public void checkFileSystems(Function<Path, Optional<Mount>> mounts) throws IOException {
    Map<Path, Optional<Mount>> mountsByDirectory =
        tasks.runOnEach(
            List.copyOf(usedDirectoriesByNumber.values()),
            "has an unknown file system",
            directory -> mounts.apply(FoundDisk.nearestExistingPath(directory.toAbsolutePath())));
    for (Map.Entry<Path, Optional<Mount>> disk : mountsByDirectory.entrySet()) {
      String type = disk.getValue().map(Mount::type).orElse("");
      Optional<String> risk = NetworkFileSystems.warning(disk.getKey().toAbsolutePath(), type);
      if (risk.isPresent() && areNew() && !NetworkFileSystems.mayBeSharedFolder(type)) {
        throw KittenException.invalid(
            risk.get() + " No store was created." + importHint(disk.getKey().toAbsolutePath()));
      }
      risk.ifPresent(warnings);
    }
  }

  /** The step for a store that would lie beside MinIO's files; empty for any other. */
  private static String importHint(Path store) {
    return Files.isDirectory(store.resolveSibling(".minio.sys"))
        ? " To import MinIO's data, run kittenfs serve --minio LOCAL_DIR --restore %s"
            .formatted(store.getParent())
        : "";
  }

  /** Whether no directory has, or had, a store. */
  public boolean areNew() throws IOException {
    return new Home(home).isNew()
        && found.stream().allMatch(FoundDisk::isEmpty)
        && choice.stream().allMatch(it -> it.missing().isEmpty());
  }

  /** The id of the store that the directories had at the start; empty if they had none. */
  public Optional<UUID> storeId() throws IOException {
    if (areSeveral()) {
      return found.stream().flatMap(disk -> disk.cluster().stream()).findAny();
    }
    for (Home.Node worker : new Home(home).workers(0)) {
      Optional<UUID> id =
          WorkerIdentity.readSaved(worker.data()).map(saved -> saved.view().cluster());
      if (id.isPresent()) {
        return id;
      }
    }
    return Optional.empty();
  }

  /** Whether a worker on one of several disks belongs to a cluster. */
  public boolean haveJoined() {
    return found.stream().anyMatch(disk -> disk.cluster().isPresent());
  }

  /** The directories that are there now, by the number of their disk, which never changes. */
  public SortedMap<Integer, Path> usedDirectoriesByNumber() {
    return new TreeMap<>(usedDirectoriesByNumber);
  }

  /** Whether the server has, or had, more than one directory. */
  public boolean areSeveral() {
    return choice.isPresent();
  }

  /**
   * Restores the secret in the home directory from the other disks if it is missing or truncated.
   * An empty home directory also gets their certificates.
   */
  public void restoreProtection() throws IOException {
    boolean isHomeEmpty =
        found.stream()
            .anyMatch(disk -> disk.path().equals(home) && disk.isEmpty() && !disk.hasSecret());
    List<Path> others =
        found.stream()
            .filter(FoundDisk::hasSecret)
            .map(FoundDisk::path)
            .filter(usedDirectoriesByNumber::containsValue)
            .toList();
    Map<Path, SharedFiles> files =
        tasks.runOnEach(others, "has a secret that cannot be read", SharedFiles::new);
    for (SharedFiles theirs : files.values()) {
      if (isHomeEmpty) {
        theirs.copyTo(home);
      } else {
        theirs.repairSecretOf(home);
      }
    }
    if (files.size() < others.size() && new Home(home).protectionFacts().isEmpty()) {
      throw new IOException("The secret of this store cannot be read, so nothing was started.");
    }
  }

  /**
   * Copies the secret and the certificates to each new disk. A disk to which they cannot be written
   * is not used, because a server could later start from it without authentication or TLS.
   */
  public void prepare() throws IOException {
    if (choice.isEmpty()) {
      return;
    }
    if (choice.get().isHomeNew()) {
      DiskSet.moveMasterDirectoryAside(home);
    }
    SharedFiles shared = new SharedFiles(home);
    List<Path> fresh =
        found.stream()
            .filter(FoundDisk::isEmpty)
            .map(FoundDisk::path)
            .filter(usedDirectoriesByNumber::containsValue)
            .toList();
    Map<Path, Boolean> ready =
        tasks.runOnEach(
            fresh,
            "is not used",
            directory -> {
              shared.copyTo(directory);
              return true;
            });
    usedDirectoriesByNumber
        .values()
        .removeIf(path -> fresh.contains(path) && !ready.containsKey(path) && !path.equals(home));
    diskSet =
        Optional.of(
            new DiskSet(
                choice.get(),
                Stream.concat(
                        choice.get().used().stream()
                            .filter(entry -> usedDirectoriesByNumber.containsKey(entry.number())),
                        absentDisks.stream())
                    .toList(),
                shared,
                newId));
  }

  /**
   * The disks for the running server, after {@link #prepare}; empty unless {@link #areSeveral} is
   * true.
   */
  public Optional<DiskSet> diskSet() {
    return diskSet;
  }

  /** The other directories of the same server, according to the list in this directory. */
  static List<Path> otherDisksListedIn(Path directory) throws IOException {
    return DiskList.read(directory).stream()
        .flatMap(list -> list.disks().stream().filter(entry -> !entry.id().equals(list.self())))
        .map(entry -> Path.of(entry.path()))
        .toList();
  }
}
