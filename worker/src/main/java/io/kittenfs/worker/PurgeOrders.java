package io.kittenfs.worker;

import io.kittenfs.files.SyncedFile;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.wire.WireJson;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the orders of {@code kittenfs purge-token} from a file in the data directory, which no
 * request can write. The file is renamed while its order runs, and then replaced by the result.
 */
public final class PurgeOrders implements Closeable {
  /** The file with a {@link TokenPurge.Order}. */
  public static final String ORDER_FILE = "purge-order";

  /** The name of the order's file while the worker runs it. */
  public static final String RUNNING_FILE = "purge-running";

  /** The file with the {@link TokenPurge.Result}. */
  public static final String RESULT_FILE = "purge-result";

  private static final Logger LOGGER = LoggerFactory.getLogger(PurgeOrders.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private final Path dataDirectory;
  private final TokenPurge purge;
  private final Job job;

  PurgeOrders(Path dataDirectory, TokenPurge purge, Scheduler scheduler) {
    this.dataDirectory = dataDirectory;
    this.purge = purge;
    this.job = new TaskQueue(scheduler, "purge-orders").newJob(POLL_INTERVAL, this::run);
  }

  /**
   * Starts to watch for orders. An order from before this start is dropped, because the {@code
   * kittenfs purge-token} process that wrote it may have ended long ago.
   */
  void start() throws IOException {
    Files.deleteIfExists(dataDirectory.resolve(ORDER_FILE));
    Files.deleteIfExists(dataDirectory.resolve(RUNNING_FILE));
    job.start(POLL_INTERVAL);
  }

  private Duration run() throws IOException {
    if (!Files.exists(dataDirectory.resolve(ORDER_FILE))) {
      return POLL_INTERVAL;
    }
    Path running =
        Files.move(
            dataDirectory.resolve(ORDER_FILE),
            dataDirectory.resolve(RUNNING_FILE),
            StandardCopyOption.ATOMIC_MOVE);
    try {
      TokenPurge.Order order = WireJson.read(Files.readAllBytes(running), TokenPurge.Order.class);
      TokenPurge.Result result = purge.run(order, job::isClosed);
      if (!order.dryRun()) {
        LOGGER.warn(
            "The operator has purged what was stored since {}: {}",
            order.since(),
            WireJson.text(result));
      }
      SyncedFile.replace(dataDirectory.resolve(RESULT_FILE), WireJson.write(result));
    } finally {
      Files.deleteIfExists(running);
    }
    return POLL_INTERVAL;
  }

  @Override
  public void close() {
    job.close();
  }
}
