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
  private final Path data;
  private final FileSystems fileSystems;
  private final Job job;

  // Only the job uses these two fields.
  private PinnedDirectory opened;
  private boolean needsReopening;

  public StoreReopener(MasterNode node, Path data, Machine machine) throws IOException {
    this.node = node;
    this.data = data;
    this.fileSystems = machine.fileSystems();
    this.opened = new PinnedDirectory(data);
    this.job = new TaskQueue(machine.scheduler(), "master-disk").job(INTERVAL, this::step);
  }

  public void start() {
    job.start(INTERVAL);
  }

  private Duration step() {
    needsReopening |=
        node.withStoreIfOpen(store -> store.registry().hasFailed() || !opened.isInPlace())
            .orElse(false);
    if (needsReopening && Files.isDirectory(data.resolve("registry"))) {
      try {
        fileSystems.tryWrite(data, (int) Registry.MIN_FREE);
        node.close();
        node.open();
        opened = new PinnedDirectory(data);
        needsReopening = false;
        LOGGER.info("The store in {} is open again", data);
      } catch (IOException e) {
        LOGGER.debug("The store in {} cannot be opened yet", data, e);
      }
    }
    return INTERVAL;
  }

  @Override
  public void close() {
    job.close();
  }
}
