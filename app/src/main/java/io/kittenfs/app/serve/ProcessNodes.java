package io.kittenfs.app.serve;

import com.google.common.io.Closer;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.cluster.LocalWorkers;
import io.kittenfs.kv.LocalKeys;
import io.kittenfs.machine.SystemMachine;
import io.kittenfs.master.MasterServer;
import io.kittenfs.worker.WorkerServer;
import io.kittenfs.worker.WorkerSettings;
import java.io.Closeable;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Consumer;

/** The nodes that run in this process. Each uses the stores of all its workers directly. */
public final class ProcessNodes implements Closeable {
  private final InstantSource clock;
  private final LocalWorkers<LocalKeys> local;

  /** Closed first: the workers report their stop. */
  private final Closer registrations = Closer.create();

  /** Then the master finishes its requests. */
  private final Closer master = Closer.create();

  /** Closed last, because those requests use their stores. */
  private final Closer workers = Closer.create();

  /**
   * @param local gets the workers while they run
   */
  public ProcessNodes(InstantSource clock, LocalWorkers<LocalKeys> local) {
    this.clock = clock;
    this.local = local;
  }

  /** Starts the master. */
  public MasterServer startMaster(MasterServer.Settings settings) throws IOException {
    return master.register(MasterServer.start(settings, clock, new SystemMachine(), local));
  }

  /**
   * Starts a worker.
   *
   * @param mustStop gets a message for the operator when the master says that it must stop
   */
  @CanIgnoreReturnValue
  public WorkerServer startWorker(WorkerSettings settings, Consumer<String> mustStop)
      throws IOException {
    WorkerServer worker = workers.register(WorkerServer.start(settings, clock, mustStop, local));
    registrations.register(worker::deregister);
    return worker;
  }

  @Override
  public void close() throws IOException {
    try (workers;
        master) {
      registrations.close();
    }
  }
}
