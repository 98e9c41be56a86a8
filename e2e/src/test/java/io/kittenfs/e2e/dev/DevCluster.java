package io.kittenfs.e2e.dev;

import static org.awaitility.Awaitility.await;

import com.google.common.io.Closer;
import io.kittenfs.access.ClusterSecret;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.e2e.cluster.SlotCounts;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.fixture.SideBySide;
import io.kittenfs.http.Reply;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.log.Fsync;
import io.kittenfs.master.MasterServer;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.master.membership.Liveness;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.standby.JoinSettings;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.simulation.clients.Elections;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * A master and workers in one Java process: real servers on loopback, each with its LevelDB in a
 * directory. A breakpoint stops all of them, and they start much faster than processes. Tests of
 * the death, memory, command line or log of a node still need processes.
 *
 * <p>Faults of the network, and whatever waits for timeouts, belong in the simulation.
 *
 * <p>By default, nothing is synced, because no power is lost. Thread-safe, except for adding
 * workers.
 */
public final class DevCluster implements AutoCloseable {
  /** How long a member is away before it is replaced, in clusters that replace members soon. */
  public static final Duration REPLACED_AFTER = Liveness.DOWN_AFTER;

  private static final Duration REPLACE_AFTER = MasterSettings.REPLACE_AFTER;

  /**
   * Half of the three seconds without new workers after which the master assigns the first slots.
   * If the whole time passed at once, the master would treat each worker as suspect.
   */
  private static final Duration NOBODY_COMES = Duration.ofMillis(1_500);

  /** Between two checks of the slots by the master. */
  private static final Duration PAUSE = Duration.ofMillis(50);

  /** So long that the archives of earlier releases still have their deleted values. */
  private static final Duration KEEP_DELETED = Duration.ofDays(3650);

  private static final int DEFAULT_WORKERS = 3;
  private static final int DEFAULT_PORT = 3000;

  private final Path directory;
  private final InstantSource clock;
  private final IntSupplier ports;
  private final Optional<ClusterSecret> secret;
  private final DevNode master;

  /** May be changed before the start. */
  private MasterSettings masterSettings;

  /** The first worker, if it shares a server with the master; set before the start. */
  private Optional<WorkerSetup> besideMaster = Optional.empty();

  private final List<DevNode> workers = new CopyOnWriteArrayList<>();

  /** How far the clock of the master is ahead of that of the workers. */
  private final AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);

  private DevCluster(
      Path directory, InstantSource clock, IntSupplier ports, int replicas, Duration replaceAfter) {
    this(directory, clock, ports, replicas, replaceAfter, Optional.empty(), KEEP_DELETED);
  }

  private DevCluster(
      Path directory,
      InstantSource clock,
      IntSupplier ports,
      int replicas,
      Duration replaceAfter,
      Optional<ClusterSecret> secret,
      Duration keepDeleted) {
    this.secret = secret;
    this.directory = directory;
    this.clock = clock;
    this.ports = ports;
    this.masterSettings = masterAt(ports.getAsInt(), replicas, replaceAfter, keepDeleted);
    this.master = new DevNode(masterSettings.http().port(), this::startMaster);
  }

  /**
   * Starts a master and workers, and waits until every node knows an owner of every slot.
   *
   * @param directory for their data
   * @param workers number of workers; their indices start at 0
   */
  public static DevCluster start(Path directory, int workers) {
    return start(directory, workers, InstantSource.system());
  }

  /** As {@link #start(Path, int)}, with a change to each worker. */
  public static DevCluster start(Path directory, int workers, UnaryOperator<WorkerSetup> change) {
    return start(
        new DevCluster(directory, InstantSource.system(), LeasedPorts::next, 1, REPLACE_AFTER),
        workers,
        change);
  }

  /** As {@link #start(Path, int)}, with this clock for all nodes. */
  public static DevCluster start(Path directory, int workers, InstantSource clock) {
    return start(directory, workers, clock, LeasedPorts::next);
  }

  /**
   * As {@link #start(Path, int, InstantSource)}, with ports from this source, the master's first.
   */
  static DevCluster start(Path directory, int workers, InstantSource clock, IntSupplier ports) {
    return start(
        new DevCluster(directory, clock, ports, 1, REPLACE_AFTER), workers, usual -> usual);
  }

  /**
   * Starts a master and workers with three copies of every value. Writes are synced, as replicated
   * groups require.
   */
  public static DevCluster startWithThreeCopies(Path directory, int workers) {
    return startWithThreeCopies(directory, workers, usual -> usual);
  }

  /**
   * As {@link #startWithThreeCopies(Path, int)}.
   *
   * @param change configures each worker, in the order of their indices
   */
  public static DevCluster startWithThreeCopies(
      Path directory, int workers, UnaryOperator<WorkerSetup> change) {
    return startWithThreeCopies(directory, workers, change, REPLACE_AFTER);
  }

  /**
   * As {@link #startWithThreeCopies(Path, int)}, but members that are away are replaced after
   * {@link #REPLACED_AFTER}.
   */
  public static DevCluster startReplacing(Path directory, int workers) {
    return startWithThreeCopies(directory, workers, usual -> usual, REPLACED_AFTER);
  }

  /**
   * Starts two machines as {@code kittenfs serve} does: the master and worker 0 share one server,
   * and stop together.
   */
  static DevCluster startServers(Path directory, Optional<ClusterSecret> secret) {
    DevCluster cluster =
        new DevCluster(
            directory,
            InstantSource.system(),
            LeasedPorts::next,
            1,
            REPLACE_AFTER,
            secret,
            KEEP_DELETED);
    cluster.besideMaster = Optional.of(cluster.nextWorker());
    return start(cluster, 2, usual -> usual);
  }

  /** Starts a master and workers that require a token or {@link GuardedRoutes#SECRET}. */
  public static DevCluster startGuarded(Path directory, int workers) {
    return startGuarded(directory, workers, InstantSource.system(), KEEP_DELETED);
  }

  /** The same with this clock for all nodes, and this time for undo. */
  public static DevCluster startGuarded(
      Path directory, int workers, InstantSource clock, Duration keepDeleted) {
    DevCluster cluster =
        new DevCluster(
            directory,
            clock,
            LeasedPorts::next,
            1,
            REPLACE_AFTER,
            Optional.of(GuardedRoutes.CLUSTER),
            keepDeleted);
    return start(cluster, workers, usual -> usual);
  }

  private static DevCluster startWithThreeCopies(
      Path directory, int workers, UnaryOperator<WorkerSetup> change, Duration replaceAfter) {
    DevCluster cluster =
        new DevCluster(directory, InstantSource.system(), LeasedPorts::next, 3, replaceAfter);
    return start(cluster, workers, setup -> change.apply(setup.synced()));
  }

  /**
   * Starts a master and workers with the data of an earlier cluster, without waiting. The workers
   * keep their indices.
   *
   * @param directory has {@code master}, {@code worker-0} and so on
   * @param change configures the master
   */
  public static DevCluster open(Path directory, int workers, UnaryOperator<MasterSettings> change) {
    DevCluster cluster =
        new DevCluster(directory, InstantSource.system(), LeasedPorts::next, 1, REPLACE_AFTER);
    cluster.masterSettings = change.apply(cluster.masterSettings);
    try {
      cluster.master.start();
      for (int i = 0; i < workers; i++) {
        cluster.startWorker(WorkerSetup::synced);
      }
      return cluster;
    } catch (RuntimeException | Error e) {
      try (cluster) {
        throw e;
      }
    }
  }

  private static DevCluster start(
      DevCluster cluster, int workers, UnaryOperator<WorkerSetup> change) {
    try {
      // The clock is right when all workers are there. By then, the master has waited long enough.
      cluster.ahead.set(NOBODY_COMES.multipliedBy(-2));
      cluster.master.start();
      for (int i = 0; i < workers; i++) {
        cluster.addWorker(change);
      }
      cluster.awaitHeartbeats();
      cluster.ahead.set(NOBODY_COMES.negated());
      cluster.awaitHeartbeats();
      cluster.ahead.set(Duration.ZERO);
      if (workers > 0) {
        cluster.awaitSpread(workers);
        // Workers take their assigned slots with a later heartbeat.
        await("all slots are taken")
            .until(() -> cluster.master.send("POST", "/rebalance?dry_run=true").status() == 200);
      }
      return cluster;
    } catch (RuntimeException | Error e) {
      try (cluster) {
        throw e;
      }
    }
  }

  /**
   * Starts a cluster for the debugger, and runs until the process is stopped.
   *
   * @param arguments number of workers, 3 by default, and a directory for their data, by default a
   *     new one
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    int workers = arguments.length > 0 ? Integer.parseInt(arguments[0]) : DEFAULT_WORKERS;
    Path directory =
        arguments.length > 1
            ? Path.of(arguments[1]).toAbsolutePath()
            : Files.createTempDirectory("kittenfs-dev-");
    // A debugger may stop the start for a long time.
    Awaitility.setDefaultTimeout(Duration.ofDays(1));
    DevCluster cluster = start(directory, workers, InstantSource.system(), portsFrom(DEFAULT_PORT));
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "shutdown"));
    System.out.println(cluster.welcome());
    new CountDownLatch(1).await();
  }

  /** The ports from this one on. A port that is in use is replaced by another. */
  static IntSupplier portsFrom(int first) {
    AtomicInteger next = new AtomicInteger(first);
    return () -> {
      int port = next.getAndIncrement();
      try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return free.getLocalPort();
      } catch (IOException e) {
        return LeasedPorts.next();
      }
    };
  }

  private String welcome() {
    StringBuilder text = new StringBuilder("\nmaster    " + master.url() + "\n");
    for (int i = 0; i < workers.size(); i++) {
      text.append("worker ").append(i).append("  ").append(worker(i).url()).append('\n');
    }
    String last = workers.isEmpty() ? master.url() : worker(workers.size() - 1).url();
    return text.append(
            """
            data in   %s

            curl -X PUT -d value=happy %s/kv/mood
            curl %s/kv/mood
            curl %s/explain/mood
            curl %s/workers

            Ctrl-C stops them all.
            """
                .formatted(directory, master.url(), last, last, master.url()))
        .toString();
  }

  private MasterSettings masterAt(
      int port, int replicas, Duration replaceAfter, Duration keepDeleted) {
    return new MasterSettings(
        LoopbackSettings.at(port).withSecret(secret),
        directory.resolve("master"),
        TestEngine.choice(),
        Fsync.OFF,
        0,
        MasterTimes.DEFAULT.withGrace(Duration.ZERO).withPause(PAUSE),
        false,
        true,
        replaceAfter,
        replicas == 1 ? OptionalInt.empty() : OptionalInt.of(replicas),
        SlotTable.SLOTS,
        keepDeleted,
        JoinSettings.NONE,
        BackupReports.NONE);
  }

  private Closeable startMaster(Consumer<String> mustStop) throws IOException {
    InstantSource own = () -> clock.instant().plus(ahead.get());
    return besideMaster.isPresent()
        ? besideMaster.get().clockedBy(own).startWith(masterSettings, mustStop)
        : MasterServer.start(masterSettings, own);
  }

  /** Starts another worker with an empty directory, and waits until it has the next index. */
  public DevNode addWorker() {
    return addWorker(usual -> usual);
  }

  /** Applies a change to one worker only. */
  public static UnaryOperator<WorkerSetup> only(int worker, UnaryOperator<WorkerSetup> change) {
    return setup -> setup.data().endsWith("worker-" + worker) ? change.apply(setup) : setup;
  }

  /**
   * Starts another worker with an empty directory, and waits until it has the next index.
   *
   * @param change configures the worker
   */
  public DevNode addWorker(UnaryOperator<WorkerSetup> change) {
    DevNode worker = startWorker(change);
    int index = workers.indexOf(worker);
    await("worker " + index + " has its index")
        .pollInterval(Duration.ofMillis(10))
        .until(() -> worker.index() == index);
    return worker;
  }

  private DevNode startWorker(UnaryOperator<WorkerSetup> change) {
    DevNode worker;
    if (workers.isEmpty() && besideMaster.isPresent()) {
      worker = new DevNode(besideMaster.get().port(), mustStop -> master.start()::stop);
    } else {
      WorkerSetup setup = change.apply(nextWorker());
      worker = new DevNode(setup.port(), setup::start);
    }
    workers.add(worker.start());
    return worker;
  }

  private WorkerSetup nextWorker() {
    return WorkerSetup.usual(
            directory.resolve("worker-" + workers.size()),
            ports.getAsInt(),
            NodeUrl.parse(master.url()),
            LeasedPorts.next(),
            clock)
        .guardedBy(secret);
  }

  /** The master. */
  public DevNode master() {
    return master;
  }

  /** The worker with this index. */
  public DevNode worker(int index) {
    return workers.get(index);
  }

  /** The workers, by index, and then the master. */
  public List<DevNode> nodes() {
    List<DevNode> nodes = new ArrayList<>(workers);
    nodes.add(master);
    return nodes;
  }

  /** Sends a request for a key with three copies, and repeats it only after {@link Elections}. */
  public Reply acrossElections(Supplier<Reply> request) {
    return new Elections(() -> master.send("GET", "/groups").json()).send(request, Reply::status);
  }

  /**
   * Whether the slots are spread evenly over this number of workers, in the maps of all running
   * nodes.
   */
  public boolean isSpreadOver(int size) {
    return nodes().stream()
        .filter(DevNode::isRunning)
        .map(node -> SlotCounts.of(node.send("GET", "/map").json()))
        .allMatch(counts -> counts.areSpreadOver(size));
  }

  /** Waits until {@link #isSpreadOver}. */
  public void awaitSpread(int size) {
    await("slots are spread evenly over " + size + " workers")
        .pollInterval(Duration.ofMillis(20))
        .until(() -> isSpreadOver(size));
  }

  /**
   * Waits until the master treats these workers, which do not run, as down. Its clock advances by a
   * second whenever it has heartbeats from all others, so that those stay up. Not for clusters that
   * replace members soon, because a copy that is being opened would seem to be away for long. Nor
   * for tests of {@code /problems}: the clocks of the others do not advance, so for some seconds
   * they report that these workers answer.
   */
  public void awaitDown(int... indices) {
    await("workers " + Arrays.toString(indices) + " are down")
        .until(() -> {
          if (IntStream.of(indices).allMatch(index -> is(index, "down"))) {
            return true;
          }
          if (areHeard()) {
            ahead.updateAndGet(before -> before.plusSeconds(1));
          }
          return false;
        });
  }

  /**
   * Advances the clock of the master, by a second whenever it has heartbeats from all running
   * workers. To the master, copies that are missing or being opened are away for all of this time.
   */
  public void letPass(Duration time) {
    for (long second = 0; second < time.toSeconds(); second++) {
      await("the master has heartbeats from all running workers").until(this::areHeard);
      ahead.updateAndGet(before -> before.plusSeconds(1));
    }
  }

  /** Waits until the master has received another heartbeat from each worker. */
  private void awaitHeartbeats() {
    Instant now = clock.instant().plus(ahead.get());
    for (int worker = 0; worker < workers.size(); worker++) {
      String target = "/workers/" + worker;
      await("a heartbeat of worker " + worker)
          .pollInterval(Duration.ofMillis(20))
          .until(() -> {
            String seen = master.send("GET", target).json().path("last_seen").asText();
            return !seen.isEmpty() && !Instant.parse(seen).isBefore(now);
          });
    }
  }

  /** Whether the master has recent heartbeats from all running workers. */
  private boolean areHeard() {
    return IntStream.range(0, workers.size())
        .filter(index -> worker(index).isRunning())
        .allMatch(index -> is(index, "up"));
  }

  private boolean is(int worker, String state) {
    return master.send("GET", "/workers/" + worker).json().path("state").asText().equals(state);
  }

  /**
   * Stops the workers in parallel, because each tries to hand over its leadership and waits for its
   * logs to close, even if the others do not run.
   */
  private void stopWorkers() {
    SideBySide.forEach(workers, DevNode::stop);
  }

  /** Stops all nodes. */
  @Override
  public void close() {
    Closer parts = Closer.create();
    parts.register(master::stop);
    parts.register(this::stopWorkers);
    try {
      parts.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
