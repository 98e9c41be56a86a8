package io.kittenfs.worker;

import io.kittenfs.machine.Machine;
import io.kittenfs.worker.groups.ConsensusLibrary;
import io.kittenfs.worker.groups.CopyTimes;
import io.kittenfs.worker.moves.MoveObserver;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Starts a worker on a simulated machine, for tests in other packages. */
public final class WorkerOnMachine {
  private WorkerOnMachine() {}

  /** As {@link WorkerServer#start}, with the usual timeouts and a disk that is never full. */
  public static WorkerServer start(
      WorkerSettings settings,
      InstantSource clock,
      Consumer<String> mustStop,
      Machine machine,
      ConsensusLibrary consensus)
      throws IOException {
    return WorkerServer.start(
        settings,
        clock,
        mustStop,
        new WorkerMachine(
            machine,
            consensus,
            directory -> Long.MAX_VALUE,
            machine.scheduler()::nanoTime,
            CopyTimes.USUAL,
            MoveObserver.NONE));
  }
}
