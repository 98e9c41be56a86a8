package io.kittenfs.worker;

import io.kittenfs.client.routed.Jitter;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.worker.groups.CopyTimes;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * The network, disk, clock, threads and randomness that a worker uses, and its timeouts. Tests
 * replace them.
 *
 * @param network maps the address of another node to the one to connect to
 * @param usableBytes returns the free bytes on the disk of a directory
 * @param nanoTime clock for retries in replicated groups, as {@link System#nanoTime}
 * @param copyTimes timeouts of its copies of replicated groups
 * @param jitter of the pauses between attempts and heartbeats
 */
record WorkerMachine(
    UnaryOperator<InetSocketAddress> network,
    ToLongFunction<Path> usableBytes,
    LongSupplier nanoTime,
    CopyTimes copyTimes,
    Jitter jitter,
    Scheduler scheduler) {
  /** The real machine. */
  static WorkerMachine ofSystem() {
    return new WorkerMachine(
        UnaryOperator.identity(),
        directory -> directory.toFile().getUsableSpace(),
        System::nanoTime,
        CopyTimes.USUAL,
        new Jitter(new Random()),
        new SystemScheduler());
  }
}
