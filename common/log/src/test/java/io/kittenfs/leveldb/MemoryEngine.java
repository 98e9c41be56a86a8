package io.kittenfs.leveldb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Databases without a disk, and a switch for their power. It models what is synced, and what
 * LevelDB recovers of the rest after a loss of power, after LevelDB's source:
 *
 * <ul>
 *   <li>A write goes to the newest log. If that is full, the write begins another one; the log
 *       before the last is in a table by then, and therefore durable.
 *   <li>A synced write syncs only the newest log. {@code sync()} syncs all.
 *   <li>A loss of power takes unsynced writes of each log separately, see {@link Loss}. The older
 *       log loses nothing if its table was finished.
 *   <li>Recovery reads the logs in order. From the first unreadable byte it skips to the next
 *       block, and continues with the first batch that begins there.
 * </ul>
 *
 * <p>Like LevelDB's directories, it leaves the sync of older logs to {@link Database}, and uses
 * {@link BatchOrder} to cut logs. Values in files are not part of it. Thread-safe.
 */
public final class MemoryEngine implements Engine {
  private final Sizes sizes;
  private final Map<Path, MemoryDatabase> databases = new HashMap<>();
  private final List<MemoryDatabase.Cut> cut = new ArrayList<>();
  private long stepsLeft = Long.MAX_VALUE;
  private Runnable atTheCut = () -> {};

  /**
   * The sizes of a simulated LevelDB. Smaller than the real ones, so that few writes fill it.
   *
   * @param log the bytes after which a write begins another log
   * @param block the bytes after which the reader of a log finds a beginning again
   * @param page the bytes that reach the disk together
   */
  public record Sizes(int log, int block, int page) {
    /** The sizes of LevelDB in Java. */
    static final Sizes LEVELDB = new Sizes(4 << 20, 32 << 10, 4 << 10);
  }

  /** How a loss of power affects the unsynced part of a log. */
  public enum Loss {
    /** A number of writes from the beginning stay. */
    WHOLE_WRITES,
    /** Any of the pages stay; the others are zero. */
    PAGES
  }

  /** An empty engine with the power on. */
  public MemoryEngine(Sizes sizes) {
    this.sizes = sizes;
  }

  @Override
  public String name() {
    return "memory";
  }

  @Override
  public synchronized EngineDatabase open(Path directory) throws IOException {
    MemoryDatabase database =
        databases.computeIfAbsent(directory, path -> new MemoryDatabase(this, sizes));
    database.open();
    return database;
  }

  /**
   * Cuts the power after this many writes and syncs of logs have reached the system. Later ones
   * still work, but only until {@link #loseUnsynced}.
   *
   * @param then runs at that moment
   */
  public synchronized void cutPowerAfter(long steps, Runnable then) {
    stepsLeft = steps;
    atTheCut = then;
  }

  /** Copies all databases, which are closed, to an empty engine. */
  public synchronized void copyTo(MemoryEngine other) {
    databases.forEach((path, database) -> other.databases.put(path, database.copyFor(other)));
  }

  /** Whether the power is cut. */
  public synchronized boolean isPowerCut() {
    return !cut.isEmpty();
  }

  /** Cuts the power now, unless it is cut already. */
  public synchronized void cutPower() {
    if (cut.isEmpty()) {
      databases.values().forEach(database -> cut.add(database.cut()));
      atTheCut.run();
    }
  }

  /**
   * Returns to the moment when the power was cut, without what was lost, and with the power on
   * again. No database is open.
   */
  public synchronized void loseUnsynced(RandomGenerator random, Loss loss) {
    cutPower();
    cut.forEach(atCut -> atCut.restart(random, loss));
    cut.clear();
    stepsLeft = Long.MAX_VALUE;
    atTheCut = () -> {};
  }

  /**
   * Counts a write or a sync of a log that has reached the system. Call this only under the lock of
   * this engine.
   */
  void step() {
    stepsLeft--;
    if (stepsLeft == 0) {
      cutPower();
    }
  }

  /** How often a write has begun another log, in all databases. */
  public synchronized long newLogs() {
    return databases.values().stream().mapToLong(MemoryDatabase::newLogs).sum();
  }
}
