package io.kittenfs.master.membership;

import java.time.Duration;
import java.util.OptionalInt;

/**
 * How long a master waits for workers to report or join. All times but the pause are measured with
 * the master's clock.
 *
 * @param grace how long a master that knows no worker waits for existing ones to report, before it
 *     assigns new indices
 * @param noNewWorker how long the master waits after the last new worker joined before it assigns
 *     the slots for the first time
 * @param noNewMember how long the master waits after the last new worker joined before it creates
 *     the first replicated groups, which a later worker cannot join at once
 * @param pause the time between two steps of the master while something is in progress
 * @param founders how many workers start a new cluster together, if that is known. Once they are
 *     all there, the master waits for no others.
 */
public record MasterTimes(
    Duration grace,
    Duration noNewWorker,
    Duration noNewMember,
    Duration pause,
    OptionalInt founders) {
  /** The times of every master that is started from the command line. */
  public static final MasterTimes DEFAULT =
      new MasterTimes(
          Duration.ofSeconds(3),
          Duration.ofSeconds(1),
          Duration.ofSeconds(3),
          Duration.ofMillis(200),
          OptionalInt.empty());

  /** The times of a master whose workers start together with it, so that it waits for no others. */
  public static final MasterTimes ONE_MACHINE =
      new MasterTimes(
          DEFAULT.grace,
          Duration.ZERO,
          DEFAULT.noNewMember,
          Duration.ofMillis(50),
          OptionalInt.empty());

  /** A copy with another {@link #grace}. */
  public MasterTimes withGrace(Duration newGracePeriod) {
    return new MasterTimes(newGracePeriod, noNewWorker, noNewMember, pause, founders);
  }

  /** A copy with another {@link #pause}. */
  public MasterTimes withPause(Duration newJobPause) {
    return new MasterTimes(grace, noNewWorker, noNewMember, newJobPause, founders);
  }

  /** A copy for a new cluster that starts with this many workers. */
  public MasterTimes withInitialWorkerCount(int workers) {
    return new MasterTimes(grace, noNewWorker, noNewMember, pause, OptionalInt.of(workers));
  }

  /** Whether this many new workers are all that the cluster starts with. */
  public boolean reachesInitialWorkerCount(int workerCount) {
    return founders.isPresent() && workerCount >= founders.getAsInt();
  }
}
