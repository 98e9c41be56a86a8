package io.kittenfs.store.transfer;

import io.kittenfs.files.Directories;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.blob.IncomingBlobs;
import io.kittenfs.store.database.StoreDatabases;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/**
 * Replaces the damaged database of a store with that of another copy. Large values that are here
 * stay. Used by one thread at a time.
 */
public final class StoreResync {
  private final Path directory;
  private final StoreDatabases databases;
  private final SpaceGuard space;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final Scheduler scheduler;

  /**
   * @param directory the directory of the store
   * @param random thread-safe
   */
  public StoreResync(
      Path directory,
      Engine engine,
      SpaceGuard space,
      InstantSource clock,
      RandomGenerator random,
      Scheduler scheduler) {
    this.scheduler = scheduler;
    this.directory = directory;
    this.databases = new StoreDatabases(directory, engine);
    this.space = space;
    this.clock = clock;
    this.random = random;
  }

  /**
   * Prevents the store from being opened until it was resynced. A store that is open keeps running;
   * close it.
   *
   * @param why the reason, in words
   * @throws IOException when this could not be recorded durably
   */
  public void quarantine(String why) throws IOException {
    databases.quarantineLive(why);
  }

  /**
   * Starts to replace this store with another copy of it, while the store is not open. The caller
   * closes the install.
   */
  public SnapshotInstall startInstall() throws IOException {
    Directories.requireExisting(directory.getParent());
    Directories.create(directory);
    BlobFiles files = new BlobFiles(directory.resolve("blobs"));
    files.open();
    databases.removeOthers();
    IncomingBlobs values = new IncomingBlobs(files, space::check, clock, random, scheduler);
    return new SnapshotInstall(
        databases,
        files,
        space,
        values,
        (next, check) -> {
          check.run();
          databases.switchTo(next);
        },
        () -> {});
  }
}
