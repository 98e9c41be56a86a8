package io.kittenfs.commands.snapshots;

import com.google.common.hash.HashCode;
import com.google.common.io.ByteSource;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.commands.restic.Blob;
import io.kittenfs.commands.restic.Inspection;
import io.kittenfs.commands.restic.Lock;
import io.kittenfs.commands.restic.MemoryTarget;
import io.kittenfs.commands.restic.Node;
import io.kittenfs.commands.restic.Repository;
import io.kittenfs.commands.restic.RepositoryOpener;
import io.kittenfs.commands.restic.Session;
import io.kittenfs.commands.restic.Snapshots;
import io.kittenfs.commands.restic.Storage;
import io.kittenfs.commands.restic.Surroundings;
import io.kittenfs.commands.restic.TreeWriter;
import io.kittenfs.commands.snapshots.BackupSnapshot.Facts;
import io.kittenfs.commands.snapshots.BackupSnapshot.Kind;
import io.kittenfs.commands.snapshots.SnapshotHistory.Observations;
import io.kittenfs.tasks.VirtualScheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** A target in memory and virtual time, in which tests make snapshots without a store. */
public final class BackupWorld {
  public static final String PASSWORD = "correct horse";
  public static final String STORE = "ours";

  private static final String OBJECTS = "objects/";

  public final MemoryTarget target = new MemoryTarget();
  public final VirtualScheduler scheduler = new VirtualScheduler();
  public final Surroundings around;
  private Instant origin = Instant.parse("2030-01-10T03:00:00Z");
  private long tempFileCount;

  /** Null until it is needed. */
  private Repository direct;

  /**
   * @param packBytes the size at which a pack is full
   */
  public BackupWorld(Path directory, long seed, int packBytes) throws IOException {
    Path work = Files.createTempDirectory(directory, "work");
    around =
        new Surroundings(
            () -> Files.createFile(work.resolve(Long.toString(tempFileCount++))),
            this::now,
            new Random(seed),
            scheduler,
            "server",
            packBytes,
            2);
  }

  public Instant now() {
    return origin.plusNanos(scheduler.nanoTime());
  }

  /** Sets the wall clock, while the steady one goes on. */
  public void moveClock(Duration jump) {
    origin = origin.plus(jump);
  }

  public void passDays(int days) {
    scheduler.pass(Duration.ofDays(days));
  }

  /** Opens the repository, or makes it. */
  public Repository open(Storage storage, String host) throws IOException {
    RepositoryOpener opener = new RepositoryOpener(storage, PASSWORD, around.withHost(host));
    Repository found = opener.open().orElse(null);
    return found == null ? opener.create() : found;
  }

  /** The repository for a new process of the server. */
  public BackupRepository server(MemoryTarget.Network network) throws IOException {
    return new BackupRepository(open(target.connect(network), around.host()), "serve");
  }

  /** The repository on another machine, whose requests never fail. */
  public Repository direct() throws IOException {
    if (direct == null) {
      direct = open(target.connect(MemoryTarget.Network.PERFECT), "laptop");
    }
    return direct;
  }

  public SnapshotHistory history() throws IOException {
    return SnapshotHistory.of(new Snapshots(direct()).list());
  }

  /** The objects among the files of a snapshot. */
  public static Map<String, String> objectsIn(Inspection inspection, HashCode tree)
      throws IOException {
    Map<String, String> objects = new TreeMap<>();
    inspection
        .filesOf(tree)
        .forEach((path, text) -> {
          if (path.startsWith(OBJECTS)) {
            objects.put(path.substring(OBJECTS.length()), text);
          }
        });
    return objects;
  }

  /**
   * A snapshot that a test wants.
   *
   * @param packsToRead the paths of the packs that are read back first
   */
  public record Order(
      Map<String, String> objects,
      String store,
      Kind kind,
      boolean isComplete,
      Observations seen,
      Set<String> packsToRead) {
    /** A complete snapshot by the server of {@link #STORE}. */
    public static Order of(Map<String, String> objects) {
      return new Order(
          Map.copyOf(objects), STORE, Kind.SCHEDULED, true, Observations.NONE, Set.of());
    }

    public Order withStore(String other) {
      return new Order(objects, other, kind, isComplete, seen, packsToRead);
    }

    public Order withKind(Kind other) {
      return new Order(objects, store, other, isComplete, seen, packsToRead);
    }

    public Order withIsComplete(boolean other) {
      return new Order(objects, store, kind, other, seen, packsToRead);
    }

    public Order withSeen(Observations other) {
      return new Order(objects, store, kind, isComplete, other, packsToRead);
    }

    public Order withPacksToRead(Set<String> other) {
      return new Order(objects, store, kind, isComplete, seen, other);
    }

    private boolean reads(HashCode pack) {
      return packsToRead.stream().anyMatch(path -> path.endsWith(pack.toString()));
    }
  }

  /** Makes a snapshot with the steps of {@code SnapshotRun}, which needs a store. */
  @CanIgnoreReturnValue
  public BackupSnapshot backUp(BackupRepository repository, Order order) throws IOException {
    Instant start = now();
    try (Lock lock = repository.lock(false)) {
      Set<HashCode> damaged = BackupRepository.damagedPacks(repository.history());
      try (Session session = repository.session(true)) {
        session.check(pack -> order.reads(pack) || damaged.contains(pack));
        HashCode tree = write(session, order.objects(), TreeWriter.DEFAULT_MAX_TREE_BYTES);
        session.commit();
        Facts facts =
            new Facts(
                order.store(),
                order.kind(),
                order.isComplete(),
                order.objects().size(),
                order.objects().values().stream().mapToLong(String::length).sum(),
                session.writer().addedBytes(),
                session.damagedPacks());
        return repository.add(facts, start, tree, order.seen(), lock);
      }
    }
  }

  /** Adds a snapshot without KittenFS's tags, as restic would. */
  public void addForeignSnapshot(Map<String, String> objects) throws IOException {
    try (Lock _ = Lock.take(direct(), "restic", false);
        Session session = Session.open(direct(), true)) {
      session.check(_ -> true);
      HashCode tree = write(session, objects, TreeWriter.DEFAULT_MAX_TREE_BYTES);
      session.commit();
      var _ = new Snapshots(direct()).save(now().minus(Duration.ofDays(900)), tree, List.of());
    }
  }

  /** Stores objects and their trees. As in a real snapshot, each root differs from all others. */
  public HashCode write(Session session, Map<String, String> objects, long maxTreeBytes)
      throws IOException {
    Map<String, String> files = new TreeMap<>(TreeWriter.PATH_ORDER);
    files.put("manifest", Long.toString(around.random().nextLong()));
    objects.forEach((key, text) -> files.put(OBJECTS + key, text));
    try (TreeWriter trees = new TreeWriter(session.writer(), around.tempFiles(), maxTreeBytes)) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        byte[] bytes = file.getValue().getBytes(StandardCharsets.UTF_8);
        List<String> chunks =
            List.of(session.writer().add(Blob.Type.DATA, ByteSource.wrap(bytes)).toString());
        trees.add(
            file.getKey(),
            name -> Node.ofFile(name, Instant.EPOCH, bytes.length, chunks, List.of()));
      }
      return trees.finish();
    }
  }
}
