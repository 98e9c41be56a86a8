package io.kittenfs.worker;

import io.kittenfs.access.ClusterSecret;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.log.Fsync;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.store.Store;
import io.kittenfs.store.keys.BodyRules;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.tasks.Openable;
import io.kittenfs.worker.disk.DataDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** A real worker on a free port. */
final class TestWorker implements AutoCloseable {
  private final WorkerServer server;

  private TestWorker(WorkerServer server) {
    this.server = server;
  }

  static TestWorker alone(Path directory) {
    return start(settings(directory, Optional.empty()));
  }

  static TestWorker under(SmallMaster master, Path directory) {
    return start(settings(directory, Optional.of(master.url())));
  }

  /** A worker that requires a token or {@link GuardedRoutes#SECRET}. */
  static TestWorker guardedUnder(SmallMaster master, Path directory) {
    return start(
        settings(
            directory,
            Optional.of(master.url()),
            Long.MAX_VALUE,
            0,
            Optional.of(GuardedRoutes.CLUSTER)));
  }

  /** A worker that refuses values of more bytes than this. */
  static TestWorker under(SmallMaster master, Path directory, long maxValue) {
    return start(settings(directory, Optional.of(master.url()), maxValue, 0));
  }

  /** A worker that refuses all values, because its disk counts as full. */
  static TestWorker withoutSpace(SmallMaster master, Path directory) {
    return start(
        settings(directory, Optional.of(master.url()), TwoWorkers.MAX_OF_SECOND, Long.MAX_VALUE));
  }

  private static TestWorker start(WorkerSettings settings) {
    try {
      return new TestWorker(
          WorkerServer.start(
              settings,
              InstantSource.system(),
              reason -> {
                throw new IllegalStateException(reason);
              }));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static WorkerSettings settings(Path directory, Optional<NodeUrl> master) {
    return settings(directory, master, Long.MAX_VALUE, 0);
  }

  private static WorkerSettings settings(
      Path directory, Optional<NodeUrl> master, long maxValue, long minFree) {
    return settings(directory, master, maxValue, minFree, Optional.empty());
  }

  private static WorkerSettings settings(
      Path directory,
      Optional<NodeUrl> master,
      long maxValue,
      long minFree,
      Optional<ClusterSecret> secret) {
    return new WorkerSettings(
        LoopbackSettings.anyPort().withSecret(secret),
        new DataDirectory.OneDirectory(directory),
        master.stream().toList(),
        Optional.empty(),
        TestEngine.choice(),
        Fsync.OFF,
        minFree,
        OptionalLong.empty(),
        BodyRules.withImports(maxValue, Optional.empty()),
        1 << 30,
        Duration.ZERO,
        0,
        1 << 20,
        0,
        1 << 30,
        false,
        false,
        Duration.ofMillis(50),
        Optional.empty());
  }

  /** Uses the store of its solo group directly, without HTTP. */
  void withCluster(Openable.Use<Store> use) {
    try {
      server.replicas().ofGroup(OptionalInt.empty()).with(use);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** How many slots its solo group owns; 0 until it is open. */
  long ownedSlots() {
    return server
        .replicas()
        .solo()
        .flatMap(solo -> solo.applyIfOpen(store -> store.slots().all()))
        .stream()
        .flatMap(List::stream)
        .filter(slot -> slot.role() == SlotRole.OWNED)
        .count();
  }

  /** All its routes. */
  List<String> routes() {
    return server.routes();
  }

  RawClient client() {
    return new RawClient(server.port());
  }

  String url() {
    return "http://127.0.0.1:" + server.port();
  }

  Reply put(String key, String value) {
    return client().sendText("PUT", "/put/" + key, value);
  }

  Reply get(String path) {
    return client().send("GET", path);
  }

  Reply post(String path) {
    return client().sendText("POST", path, "");
  }

  Reply delete(String path) {
    return client().send("DELETE", path);
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
