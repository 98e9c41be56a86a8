package io.kittenfs.tasks;

import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotLeaderException;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the failures of background work, for which no caller waits. */
public final class TaskFailures {
  private static final Logger LOGGER = LoggerFactory.getLogger(TaskFailures.class);

  private TaskFailures() {}

  /** Work that may fail. */
  @FunctionalInterface
  public interface Task {
    /** Does the work. */
    void run() throws IOException;
  }

  /** Runs a task and throws nothing, not even errors: later tasks must still run. */
  public static void runAndLogFailure(Task task) {
    try {
      task.run();
    } catch (NotLeaderException e) {
      // Leadership can be lost at any time.
      LOGGER.debug("Task {} ended because this node does not lead", name());
    } catch (KittenException | IOException e) {
      LOGGER.warn("Task {} failed: {}", name(), e.toString());
    } catch (RuntimeException | Error e) {
      LOGGER.error("Task {} failed", name(), e);
    }
  }

  private static String name() {
    return Thread.currentThread().getName();
  }
}
