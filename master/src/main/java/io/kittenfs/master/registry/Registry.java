package io.kittenfs.master.registry;

import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.log.CommandLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The master's store. Changes are commands in a log; the state is read as a {@link
 * RegistrySnapshot}. Safe for use by many threads.
 */
public final class Registry {
  /**
   * The free bytes that changes need. They are small, and they are the way out of a full disk, so
   * they may use the space that {@code --min-free} keeps from values.
   */
  public static final long MIN_FREE = 4 << 20;

  private final Database database;
  private final CommandLog log;
  private final SpaceGuard space;
  private final RegistryRows format;
  private final Runnable changed;
  private Map<byte[], byte[]> rows;
  private volatile RegistrySnapshot snapshot;

  /**
   * A registry over its open database and log, both closed by their owner.
   *
   * @param space refuses changes while the disk is nearly full
   * @param changed called after each change, on the thread that made it; must return at once
   */
  public Registry(Database database, CommandLog log, SpaceGuard space, Runnable changed) {
    this.database = database;
    this.log = log;
    this.space = space;
    this.format = new RegistryRows();
    this.changed = changed;
    read();
  }

  /** Opens the database of a registry, as {@link Database#open} does. */
  public static Database openDatabase(Path directory, Engine engine) throws IOException {
    return Database.open(directory, engine, RegistryRows.residentFamilies());
  }

  /**
   * The database returns the same rows until one changes, so concurrent changes share a reading.
   */
  private synchronized void read() {
    Map<byte[], byte[]> now = database.residentRows();
    if (now != rows) {
      rows = now;
      snapshot = format.read(now);
    }
  }

  /** The current state; the same object until something changes. */
  public RegistrySnapshot snapshot() {
    return snapshot;
  }

  /**
   * The outcome of a registration that would change nothing now; empty when it would change
   * something.
   *
   * @throws KittenException when the registration is refused
   */
  public Optional<RegisterOutcome> knows(Register registration) {
    RegistrySnapshot now = snapshot;
    RegistryCommand.Applied<RegisterOutcome> applied = registration.applyTo(now);
    return applied.state() == now ? Optional.of(applied.answer()) : Optional.empty();
  }

  /**
   * Applies a command. When this returns, {@link #snapshot} includes the change.
   *
   * @throws KittenException when the command is refused; DISK_FULL while the disk is nearly full
   */
  public <R> R change(RegistryCommand<R> command) {
    if (command.needsSpace()) {
      space.check(0);
    }
    R answer = log.submitAndWait(command);
    read();
    changed.run();
    return answer;
  }

  /** Saves figures, also while the disk is nearly full; no snapshot shows them. */
  public void save(Map<Integer, SavedFigures> figures) {
    log.submitAndWait(new RecordFigures(figures));
  }

  /** Reads the figures that were saved last, by index. */
  public Map<Integer, SavedFigures> savedFigures() {
    return format.figures(database);
  }
}
