package io.kittenfs.store.runtime;

import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.IOException;
import java.time.Duration;

/**
 * Runs the background jobs of a store. Each job has its own queue, because a verification takes
 * hours and fetching files from other copies takes minutes. No job holds a thread while it pauses.
 *
 * @param pause the time between two runs while a job has work, or fails
 */
public record Upkeep(Scheduler scheduler, Duration pause) {
  private static final int IDLE_PAUSE_FACTOR = 10;

  /** One run of a job. */
  @FunctionalInterface
  public interface JobStep {
    /**
     * Runs the job once. Returns true if it has no work left; the next run then comes after ten
     * times the usual pause, or when the job is woken.
     */
    boolean run() throws IOException;
  }

  /** Creates a job without starting it. Its step should return early once it is closed. */
  public Job job(String name, JobStep step) {
    return new TaskQueue(scheduler, name)
        .newJob(pause, () -> step.run() ? pause.multipliedBy(IDLE_PAUSE_FACTOR) : pause);
  }
}
