package io.kittenfs.master;

import io.kittenfs.access.ClusterSecret;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.log.Fsync;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.standby.JoinSettings;
import io.kittenfs.model.cluster.SlotTable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A real master on a free port, which can be restarted on the same or another directory. As a JUnit
 * extension it runs during each test.
 */
final class MasterFixture implements AutoCloseable, BeforeEachCallback, AfterEachCallback {
  /** Short, so that tests do not wait long for the master's next step. */
  private static final Duration PAUSE = Duration.ofMillis(10);

  /** The time for several steps of the master. */
  static final Duration SEVERAL_POLLS = PAUSE.multipliedBy(10);

  private final Supplier<Path> data;
  private final InstantSource clock;
  private MasterTimes times;
  private final boolean autoRebalance;
  private boolean newCluster;
  private Optional<ClusterSecret> secret = Optional.empty();
  private OptionalInt replicas = OptionalInt.empty();
  private Duration replaceAfter = MasterSettings.REPLACE_AFTER;
  private MasterServer server;

  /** Starts a master without a grace period. */
  MasterFixture(Path data) {
    this(data, InstantSource.system(), Duration.ZERO);
  }

  /** Creates a master that runs during each test, on a directory that exists by then. */
  MasterFixture(Supplier<Path> data) {
    this(data, InstantSource.system(), Duration.ZERO);
  }

  MasterFixture(Supplier<Path> data, InstantSource clock, Duration graceTime) {
    this(data, clock, graceTime, true);
  }

  MasterFixture(
      Supplier<Path> data, InstantSource clock, Duration graceTime, boolean autoRebalance) {
    this.data = data;
    this.clock = clock;
    this.times = MasterTimes.DEFAULT.withGrace(graceTime).withPause(PAUSE);
    this.autoRebalance = autoRebalance;
  }

  MasterFixture(Path data, InstantSource clock, Duration graceTime) {
    this(data, clock, graceTime, true);
  }

  MasterFixture(Path data, InstantSource clock, Duration graceTime, boolean autoRebalance) {
    this(() -> data, clock, graceTime, autoRebalance);
    start();
  }

  /** Sets {@code --new-cluster} for the next start. */
  MasterFixture ofNewCluster() {
    newCluster = true;
    return this;
  }

  /** The same, for a new cluster that starts with this many workers. */
  MasterFixture foundedBy(int workers) {
    times = times.withInitialWorkerCount(workers);
    return this;
  }

  /**
   * Sets a cluster secret for the next start. Requests then need a token or {@link
   * GuardedRoutes#SECRET}.
   */
  MasterFixture guarded() {
    secret = Optional.of(GuardedRoutes.CLUSTER);
    return this;
  }

  /** Sets the number of copies of a new cluster for the next start. */
  MasterFixture keeping(int copies) {
    replicas = OptionalInt.of(copies);
    return this;
  }

  /** Sets for the next start how long members may be silent until they are replaced. */
  MasterFixture replacingAfter(Duration silence) {
    replaceAfter = silence;
    return this;
  }

  private void start() {
    server = start(data.get());
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    start();
  }

  @Override
  public void afterEach(ExtensionContext test) {
    close();
  }

  private MasterServer start(Path data) {
    HttpSettings settings = LoopbackSettings.anyPort().withSecret(secret);
    try {
      return MasterServer.start(
          new MasterSettings(
              settings,
              data,
              TestEngine.choice(),
              Fsync.OFF,
              0,
              times,
              newCluster,
              autoRebalance,
              replaceAfter,
              replicas,
              SlotTable.SLOTS,
              MasterSettings.KEEP_DELETED,
              JoinSettings.NONE,
              BackupReports.NONE),
          clock);
    } catch (IOException e) {
      throw new AssertionError("the master does not start", e);
    }
  }

  /** Stops the master, and starts one on this directory. */
  void restart(Path data) {
    close();
    server = start(data);
  }

  MasterServer server() {
    return server;
  }

  /** For requests with header fields. */
  RawClient client() {
    return new RawClient(URI.create(server.url()).getPort());
  }

  Answer get(String path) {
    return send("GET", path);
  }

  Answer post(String path, String body) {
    return answer(client().sendText("POST", path, body));
  }

  Answer post(String path) {
    return post(path, "");
  }

  Answer delete(String path) {
    return send("DELETE", path);
  }

  /** A request without a body; header lines are given whole. */
  Answer send(String method, String path, String... headers) {
    return answer(client().send(method, path, headers));
  }

  private static Answer answer(Reply reply) {
    return new Answer(
        reply.status(),
        Objects.requireNonNullElse(reply.header("Content-Type"), ""),
        Objects.requireNonNullElse(reply.header("Allow"), ""),
        reply.json());
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new AssertionError("the master does not close", e);
    }
  }
}
