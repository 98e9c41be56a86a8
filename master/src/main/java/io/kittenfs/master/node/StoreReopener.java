package io.kittenfs.master.node;

import io.kittenfs.files.FileSystems;
import io.kittenfs.files.PinnedDirectory;
import io.kittenfs.machine.Machine;
import io.kittenfs.master.registry.Registry;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.TaskQueue;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the store of a master again once its disk works again, or another one is mounted in its
 * place.
 */
public final class StoreReopener implements Closeable {
  private static final Logger LOGGER = LoggerFactory.getLogger(StoreReopener.class);
  private static final Duration INTERVAL = Duration.ofSeconds(3);

  private final MasterNode node;
  private final Path dataDirectory;
  private final FileSystems fileSystems;
  private final Job job;

  // Only the job uses these two fields.
  private PinnedDirectory openedDirectory;
  private boolean needsReopening;

  public StoreReopener(MasterNode node, Path dataDirectory, Machine machine) throws IOException {
    this.node = node;
    this.dataDirectory = dataDirectory;
    this.fileSystems = machine.fileSystems();
    this.openedDirectory = new PinnedDirectory(dataDirectory);
    this.job = new TaskQueue(machine.scheduler(), "master-disk").newJob(INTERVAL, this::step);
  }

  public void start() {
    job.start(INTERVAL);
  }

  private Duration step() {
    needsReopening |=
        node.withStoreIfOpen(store -> store.registry().hasFailed() || !openedDirectory.isInPlace())
            .orElse(false);
    if (needsReopening && Files.isDirectory(dataDirectory.resolve("registry"))) {
      try {
        fileSystems.tryWrite(dataDirectory, (int) Registry.MIN_FREE_BYTES);
        node.close();
        node.open();
        openedDirectory = new PinnedDirectory(dataDirectory);
        needsReopening = false;
        LOGGER.info("The store in {} is open again", dataDirectory);
      } catch (IOException e) {
        LOGGER.debug("The store in {} cannot be opened yet", dataDirectory, e);
      }
    }
    return INTERVAL;
  }

  @Override
  public void close() {
    job.close();
  }
}
