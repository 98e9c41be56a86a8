package io.kittenfs.worker;

import io.kittenfs.cluster.LocalWorkers;
import io.kittenfs.machine.Machine;
import io.kittenfs.worker.groups.storage.ConsensusLibrary;
import io.kittenfs.worker.moves.MoveObserver;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Starts a worker on a simulated machine, for tests in other packages. */
public final class WorkerOnMachine {
  private WorkerOnMachine() {}

  /** As {@link WorkerServer#start}, with the usual timeouts. */
  public static WorkerServer start(
      WorkerSettings settings,
      InstantSource clock,
      Consumer<String> mustStop,
      Machine machine,
      LongSupplier usableBytes,
      ConsensusLibrary consensus)
      throws IOException {
    return WorkerServer.start(
        settings,
        clock,
        mustStop,
        new WorkerMachine(
            machine,
            consensus,
            directory -> usableBytes.getAsLong(),
            MoveObserver.NONE,
            new LocalWorkers<>()));
  }
}
