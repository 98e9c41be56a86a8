package io.kittenfs.app.backups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.app.OneMachine;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.restic.Inspection;
import io.kittenfs.commands.restic.MemoryTarget;
import io.kittenfs.commands.restic.MemoryTarget.Network;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.BackupWorld;
import io.kittenfs.commands.snapshots.Retention;
import io.kittenfs.commands.snapshots.TargetConnection;
import io.kittenfs.commands.targets.Target;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.wire.WireJson;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import okhttp3.Response;
import picocli.CommandLine;

/** A real store, whose schedule runs in virtual time and writes to a target in memory. */
public final class ScheduledServer implements Closeable {
  public final BackupWorld world;
  public final OneMachine machine;

  /** What the store has. */
  final Map<String, String> objects = new TreeMap<>();

  /** The keys whose values the backups have read from the store. */
  final List<String> readKeys = new CopyOnWriteArrayList<>();

  final Path home;
  Network network = Network.PERFECT;
  BackupSchedule schedule;

  private final BackupSettings settings;
  private final BackupSchedule.Store store;
  private MemoryTarget.Connection connection;

  /**
   * @param packBytes the size at which a pack is full
   */
  public ScheduledServer(Path directory, Retention retention, int packBytes) throws IOException {
    world = new BackupWorld(directory, 1, packBytes);
    home = Files.createDirectory(directory.resolve("home"));
    Target target =
        new Target(
            directory.resolve("target").toString(),
            Map.of(Target.PASSWORD_VARIABLE, BackupWorld.PASSWORD),
            FileSystems.getDefault());
    settings = new BackupSettings(target, Duration.ofDays(1), retention, Optional.empty());
    machine = new OneMachine(Files.createDirectory(directory.resolve("store")));
    CommandContext context =
        CommandContext.ofProcess(Map.of("KITTEN_URL", "http://localhost:" + machine.port()))
            .withNetwork(chain -> {
              Response response = chain.proceed(chain.request());
              keysIn(response).filter(objects::containsKey).forEach(readKeys::add);
              return response;
            });
    RemoteKeys keys = RemoteKeys.patient(context);
    store = new BackupSchedule.Store(keys.nodeInfo().cluster(), () -> keys, Optional.empty());
    restart();
  }

  private record BatchAnswer(String key) {}

  private static Stream<String> keysIn(Response response) throws IOException {
    HttpUrl url = response.request().url();
    if (!url.encodedPath().equals("/kv:batch")) {
      return Stream.ofNullable(url.queryParameter("key"));
    }
    List<String> keys = new ArrayList<>();
    for (String line : response.peekBody(Long.MAX_VALUE).string().lines().toList()) {
      keys.add(WireJson.read(line.getBytes(StandardCharsets.UTF_8), BatchAnswer.class).key());
    }
    return keys.stream();
  }

  /** Replaces the schedule, as a new process would. */
  void restart() {
    connection = world.target.connect(request -> network.fateOf(request));
    schedule =
        new BackupSchedule(
            settings,
            new TargetConnection(settings.target(), connection, world.around, "serve"),
            world.around,
            home);
  }

  public void put(String key, String value) {
    machine.put(key, value);
    objects.put(key, value);
  }

  void delete(String key) {
    assertThat(machine.client().send("DELETE", "/kv?forever&key=" + key).status())
        .isBetween(200, 204);
    objects.remove(key);
  }

  /** Lets time pass, and takes one step. A process that is killed in it starts again. */
  public void stepAfter(Duration time) {
    world.scheduler.pass(time);
    schedule.step(store);
    if (connection.isKilled()) {
      restart();
    }
  }

  void nextDay() {
    stepAfter(Duration.ofDays(1));
  }

  List<ProblemType> problems() {
    return schedule.problems().stream().map(FoundProblem::type).toList();
  }

  List<BackupSnapshot> snapshots() throws IOException {
    return world.history().all();
  }

  Map<String, String> objectsOfLastSnapshot() throws IOException {
    try (Inspection inspection = new Inspection(world.direct(), false)) {
      return BackupWorld.objectsIn(inspection, snapshots().getLast().tree());
    }
  }

  /** Runs {@code confirm-backups}, and returns its exit code. */
  int confirm() {
    PrintWriter ignored = new PrintWriter(new StringWriter());
    return new CommandLine(new ConfirmBackups())
        .setOut(ignored)
        .setErr(ignored)
        .execute(home.toString());
  }

  @Override
  public void close() {
    machine.close();
  }
}
