package io.kittenfs.worker;

import io.kittenfs.cluster.LocalWorkers;
import io.kittenfs.machine.Machine;
import io.kittenfs.machine.SystemMachine;
import io.kittenfs.worker.groups.storage.ConsensusLibrary;
import io.kittenfs.worker.moves.MoveObserver;
import java.nio.file.Path;
import java.util.function.ToLongFunction;

/**
 * The machine of a worker, with what only workers need of it. Tests replace its parts.
 *
 * @param usableBytes returns the free bytes on the disk of a directory
 * @param observer receives the steps of moves from this worker
 * @param local the workers in its process, to which it adds itself
 */
public record WorkerMachine(
    Machine base,
    ConsensusLibrary consensus,
    ToLongFunction<Path> usableBytes,
    MoveObserver observer,
    LocalWorkers local) {
  /** The real machine, without workers yet. */
  public static WorkerMachine ofSystem() {
    return ofSystem(MoveObserver.NONE);
  }

  static WorkerMachine ofSystem(MoveObserver observer) {
    return new WorkerMachine(
        new SystemMachine(),
        ConsensusLibrary.RATIS,
        directory -> directory.toFile().getUsableSpace(),
        observer,
        new LocalWorkers());
  }
}
