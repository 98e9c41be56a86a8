import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.cluster.Jitter;
import io.kittenfs.machine.SystemMachine;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.wire.cluster.MoveOrder;
import io.kittenfs.wire.cluster.SlotReport;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.worker.registration.MasterChoice;
import io.kittenfs.worker.registration.Registration;
import io.kittenfs.worker.registration.RegistrationHooks;
import io.kittenfs.worker.registration.WorkerClock;
import io.kittenfs.worker.registration.WorkerIdentity;
import io.kittenfs.worker.registration.WorkerReport;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Simulates the workers of a large cluster for one master. Registration and heartbeats are those of
 * real workers; instead of a store there is a list of slots, and slots move at once. Arguments: port
 * of the master, number of workers, and a directory. Prints "ready" when all workers have an index
 * and all slots an owner. For each line of input it then adds a worker, and prints how many seconds
 * it took until all others knew of it. Runs with the worker's jar as its class path.
 */
public final class ManyWorkers {
  private static final Map<Integer, Simulated> BY_INDEX = new ConcurrentSkipListMap<>();

  private final NodeUrl master;
  private final Path directory;
  private int started;

  private ManyWorkers(NodeUrl master, Path directory) {
    this.master = master;
    this.directory = directory;
  }

  /** The identity of a worker, and its slots with their epochs. */
  private static final class Simulated {
    private final WorkerIdentity identity;
    private final Map<Integer, Long> slots = new TreeMap<>();

    Simulated(WorkerIdentity identity) {
      this.identity = identity;
    }

    synchronized WorkerReport report() {
      List<SlotRange> owned =
          slots.entrySet().stream()
              .map(slot -> new SlotRange(slot.getKey(), slot.getKey(), slot.getValue()))
              .toList();
      return new WorkerReport(
          new SlotReport(SlotRange.joined(owned), null, null, null, null), null, null, List.of(), null, null, null, null, null, null);
    }

    void follow(HeartbeatReply reply) {
      BY_INDEX.put(reply.index(), this);
      reply.assignments().stream().flatMap(SlotRange::singleSlotRanges).forEach(this::take);
      for (MoveOrder order : reply.orders()) {
        Simulated next = BY_INDEX.get(order.to());
        Long epoch = next == null ? null : give(order.slot());
        if (epoch != null) {
          next.take(new SlotRange(order.slot(), order.slot(), epoch + 1));
        }
      }
    }

    private synchronized void take(SlotRange slot) {
      slots.merge(slot.from(), slot.epoch(), Math::max);
    }

    private synchronized Long give(int slot) {
      return slots.remove(slot);
    }

    synchronized int count() {
      return slots.size();
    }
  }

  public static void main(String[] arguments) throws Exception {
    ManyWorkers workers =
        new ManyWorkers(
            NodeUrl.parse("http://127.0.0.1:" + arguments[0]), Path.of(arguments[2]));
    int count = Integer.parseInt(arguments[1]);
    for (int i = 0; i < count; i++) {
      workers.start();
    }
    while (BY_INDEX.size() < count
        || BY_INDEX.values().stream().mapToInt(Simulated::count).sum() < 1024) {
      Thread.sleep(100);
    }
    System.out.println("ready");
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    while (in.readLine() != null) {
      long begin = System.nanoTime();
      workers.start();
      int known = workers.started;
      while (BY_INDEX.values().stream()
          .anyMatch(worker -> worker.identity.view().members().size() < known)) {
        Thread.sleep(10);
      }
      System.out.printf("%.2f%n", (System.nanoTime() - begin) / 1e9);
    }
    System.exit(0);
  }

  private void start() throws IOException {
    int number = started++;
    Path own = Files.createDirectories(directory.resolve("simulated-" + number));
    WorkerClock clock = new WorkerClock(InstantSource.system(), System::nanoTime);
    Simulated worker =
        new Simulated(WorkerIdentity.start(own, "none", clock, UUID::randomUUID));
    // No server listens there: requests from the master to workers are not measured.
    NodeUrl url = NodeUrl.parse("http://127.0." + number / 250 + "." + (1 + number % 250) + ":9");
    NodeClient client =
        new NodeClient(
            worker.identity::cluster,
            Optional.empty(),
            new SystemMachine().connect(new NodeTls(TlsFiles.NONE)),
            new SystemScheduler());
    new Registration(
            worker.identity,
            client,
            new MasterChoice(List.of(master), worker.identity, client, new LocalWorkers()),
            new RegistrationHooks(
                () -> url,
                () -> new UsageStats(0, 0, 1_000_000, 1_000_000, 100_000_000),
                worker::report,
                worker::follow,
                System.err::println),
            Registration.HeartbeatTiming.every(Duration.ofSeconds(1), new Jitter(new Random())),
            clock,
            new SystemScheduler())
        .start();
  }
}
