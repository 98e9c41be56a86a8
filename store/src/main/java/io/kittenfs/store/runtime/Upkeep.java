package io.kittenfs.store.runtime;

import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.IOException;
import java.time.Duration;

/**
 * Runs the background jobs of a store. Each has its own queue, because a verification takes hours
 * and a fetch minutes; none holds a thread while it pauses.
 *
 * @param pause the time between two runs while a job has work, or fails
 */
public record Upkeep(Scheduler scheduler, Duration pause) {
  private static final int REST = 10;

  /** One run of a job. */
  @FunctionalInterface
  public interface Step {
    /** Returns whether the job may rest for ten pauses, or until it is woken. */
    boolean run() throws IOException;
  }

  /** Creates a job without starting it. Its step should return early once it is closed. */
  public Job job(String name, Step step) {
    return new TaskQueue(scheduler, name)
        .job(pause, () -> step.run() ? pause.multipliedBy(REST) : pause);
  }
}
