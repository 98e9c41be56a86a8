package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.files.FileSystems;
import io.kittenfs.files.TrialWrite;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.leveldb.Changes;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.EngineDatabase;
import io.kittenfs.leveldb.EngineIterator;
import io.kittenfs.leveldb.ForwardingDatabase;
import io.kittenfs.leveldb.MemoryEngine;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The disk of a host. Its databases are in memory, and lose unsynced writes with the power. Other
 * files are real, and lose nothing.
 */
final class SimulatedDisk implements FileSystems {
  /** The {@code --min-free} of workers, in bytes. */
  static final long MIN_FREE = 1_000;

  /** The file that says which database a directory has; it moves with the directory. */
  private static final String NAME = "DATABASE";

  private final Path parent;
  private final MemoryEngine memory = new MemoryEngine(new MemoryEngine.Sizes(64 << 10, 4096, 512));
  private final Set<EngineDatabase> open = new LinkedHashSet<>();
  private int databases;
  private OptionalLong left = OptionalLong.empty();
  private int processes;
  private long size = Long.MAX_VALUE;
  private long total = 1L << 40;
  private Duration writeDelay = Duration.ZERO;

  private Optional<Fault> fault = Optional.empty();

  /** The error for new files, while the open databases can still write. */
  private Optional<IOException> fileError = Optional.empty();

  /** The process that has opened it last. */
  private SimulatedProcess user;

  /**
   * How a disk goes bad. Its databases and the checks of its worker notice that; other files only
   * an unmount.
   */
  enum Fault {
    FULL(TrialWrite.NO_SPACE_MESSAGE),
    NO_INODES(TrialWrite.NO_SPACE_MESSAGE),
    READ_ONLY("Read-only file system"),
    READ_ERROR("Input/output error"),
    UNMOUNTED(null),
    FROZEN(null);

    /** Null if writes do not fail. */
    private final String error;

    Fault(String error) {
      this.error = error;
    }

    boolean failsWrites() {
      return error != null;
    }
  }

  /**
   * @param parent of the data directory
   */
  SimulatedDisk(Path parent) {
    this.parent = parent;
  }

  /** The data directory of the present process, or of the next one. */
  Path data() {
    return parent.resolve("start-" + processes);
  }

  /** Makes it a disk of this size in bytes, without other files. */
  void format(long bytes) {
    total = bytes;
    resize(bytes);
  }

  @Override
  public long totalBytes(Path directory) {
    return total;
  }

  @Override
  public long freeBytes(Path directory) {
    return has(Fault.FULL) ? 0 : usableBytes();
  }

  @Override
  public String fileSystemName(Path directory) {
    return parent.getFileName().toString();
  }

  /** Lets other files take all but this many bytes. Only the files of large values take space. */
  void resize(long bytes) {
    left = OptionalLong.empty();
    size = bytes;
  }

  /** Stalls the whole process for this long after each write, because writers may not wait here. */
  void delayWrites(Duration delay) {
    writeDelay = delay;
  }

  /** Keeps exactly this many bytes free, whatever is removed. */
  void leave(long bytes) {
    left = OptionalLong.of(bytes);
  }

  /** Leaves no free byte. */
  void fill() {
    resize(0);
  }

  /** Begins a fault, which lasts until {@link #repair} or the end of the process. */
  void cause(Fault kind) {
    repair();
    fault = Optional.of(kind);
    if (kind == Fault.UNMOUNTED) {
      move(data(), parent.resolve("unmounted"));
    }
  }

  /** Fails new files with an error until {@link #repair}. The open databases go on. */
  void refuseFiles(String error) {
    refuseFiles(new IOException(error));
  }

  /** The same with this failure. */
  void refuseFiles(IOException failure) {
    fileError = Optional.of(failure);
  }

  void repair() {
    fileError = Optional.empty();
    if (has(Fault.UNMOUNTED)) {
      assertThat(data()).as("what was written to the mount point").doesNotExist();
      move(parent.resolve("unmounted"), data());
    }
    fault = Optional.empty();
  }

  private static void move(Path from, Path to) {
    try {
      Files.move(from, to);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean has(Fault kind) {
    return fault.equals(Optional.of(kind));
  }

  private void requireWritable() throws IOException {
    if (fault.isPresent() && fault.get().failsWrites()) {
      throw new IOException(fault.get().error);
    }
  }

  @Override
  public void tryWrite(Path directory, int bytes) throws IOException {
    tryOpen(directory);
  }

  @Override
  public void tryOpen(Path file) throws IOException {
    while (has(Fault.FROZEN)) {
      user.sleepUninterruptibly(Duration.ofMillis(100));
    }
    if (has(Fault.FULL)) {
      throw new TrialWrite.FullException(null);
    }
    if (fileError.isPresent()) {
      throw fileError.get();
    }
    requireWritable();
  }

  /** Ends the limit on its size. */
  void enlarge() {
    resize(Long.MAX_VALUE);
  }

  /** Copies everything to an empty disk, as of this moment. The logs of groups are not on it. */
  void copyTo(SimulatedDisk backup) {
    try (Stream<Path> files = Files.walk(data())) {
      Files.createDirectories(backup.parent);
      for (Path file : files.toList()) {
        Files.copy(file, backup.data().resolve(data().relativize(file)));
      }
      memory.copyTo(backup.memory);
      backup.databases = databases;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The directory of the copy of a group. */
  Path copy(int group) {
    return data().resolve("cluster/" + group);
  }

  long usableBytes() {
    if (left.isPresent()) {
      return left.getAsLong();
    }
    return size == Long.MAX_VALUE || size == 0 ? size : size - FilesBelow.blobBytes(data());
  }

  /** The engine of one process, which fails once that has crashed. */
  Engine engineOf(SimulatedProcess process) {
    user = process;
    return new Engine() {
      @Override
      public String name() {
        return memory.name();
      }

      @Override
      public EngineDatabase open(Path directory) throws IOException {
        process.requireAlive();
        requireWritable();
        if (!Files.exists(directory.resolve(NAME))) {
          Files.writeString(directory.resolve(NAME), Integer.toString(databases++));
        }
        EngineDatabase database = memory.open(Path.of(Files.readString(directory.resolve(NAME))));
        open.add(database);
        return new OfProcess(database, process);
      }
    };
  }

  private final class OfProcess extends ForwardingDatabase {
    private final EngineDatabase database;
    private final SimulatedProcess process;

    OfProcess(EngineDatabase database, SimulatedProcess process) {
      super(database);
      this.database = database;
      this.process = process;
    }

    @Override
    public boolean write(Changes writes, boolean sync) throws IOException {
      process.requireAlive();
      requireWritable();
      if (!writeDelay.isZero()) {
        process.freeze(writeDelay);
      }
      process.costs().wrote(this);
      return super.write(writes, sync);
    }

    @Override
    public byte[] get(byte[] key) {
      if (has(Fault.READ_ERROR)) {
        throw new UncheckedIOException(new IOException(Fault.READ_ERROR.error));
      }
      process.costs().readRow();
      return super.get(key);
    }

    @Override
    public EngineIterator iterator() {
      return new CountedIterator(super.iterator(), process.costs());
    }

    @Override
    public void sync() throws IOException {
      process.requireAlive();
      super.sync();
    }

    /** Adding up all rows for each heartbeat would take a tenth of the time. */
    @Override
    public long diskBytes() {
      return 0;
    }

    @Override
    public void close() throws IOException {
      process.requireAlive();
      super.close();
      open.remove(database);
    }
  }

  private record CountedIterator(EngineIterator rows, CostMeter costs) implements EngineIterator {

    @Override
    public void seek(byte[] key) {
      rows.seek(key);
    }

    @Override
    public Map.Entry<byte[], byte[]> next() {
      costs.readRow();
      return rows.next();
    }

    @Override
    public Map.Entry<byte[], byte[]> peek() {
      costs.readRow();
      return rows.peek();
    }

    @Override
    public void close() {
      rows.close();
    }
  }

  /**
   * Cuts the power in the middle of one of the next writes, unless it is cut before.
   *
   * @param crash ends the process at that moment
   */
  void cutPowerSoon(Random random, Runnable crash) {
    memory.cutPowerAfter(
        random.nextInt(1, 8),
        () -> {
          crash.run();
          throw new Simulator.Crash();
        });
  }

  /**
   * Keeps what a crashed process has left. The directory moves, so that the {@code finally} blocks
   * of that process change nothing.
   */
  void afterCrash(boolean losesPower, Random random) {
    repair();
    try {
      memory.cutPowerAfter(Long.MAX_VALUE, () -> {});
      if (losesPower) {
        memory.loseUnsynced(
            random,
            random.nextBoolean() ? MemoryEngine.Loss.PAGES : MemoryEngine.Loss.WHOLE_WRITES);
      } else {
        for (EngineDatabase database : open) {
          database.close();
        }
      }
      open.clear();
      Path before = data();
      processes++;
      if (Files.exists(before)) {
        Files.deleteIfExists(Files.move(before, data()).resolve("LOCK"));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The files in the cache of a worker, by name. */
  List<Path> cachedFiles() {
    return Stream.ofNullable(data().resolve("cache").toFile().listFiles())
        .flatMap(Stream::of)
        .map(File::toPath)
        .sorted()
        .toList();
  }
}
