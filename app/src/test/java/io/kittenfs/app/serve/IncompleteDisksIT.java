package io.kittenfs.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.app.disks.DiskTasks;
import io.kittenfs.fixture.Effort;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.http.RawClient;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.worker.WorkerMachine;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * For each kind of file and folder on a used disk: if it is missing, empty or cut short, a start
 * repairs it, or names the disk and loses nothing more.
 */
class IncompleteDisksIT {
  private static final String SECRET = "the-secret-of-the-disks-of-this-test";
  private static final String AUTHORIZATION = "Authorization: Bearer " + SECRET;
  private static final int KEYS = 16;

  @TempDir private Path directory;

  private final int port = LeasedPorts.next();
  private final RawClient client = new RawClient(port);
  private int copies;

  private enum Harm {
    MISSING,
    EMPTY,
    CUT_SHORT
  }

  @TestFactory
  Stream<DynamicTest> withOneCopy() throws Exception {
    return cases(1, ".*");
  }

  /** Only the files that one copy does not have, and one harm for each, by the seed. */
  @TestFactory
  Stream<DynamicTest> withThreeCopies() throws Exception {
    return cases(3, "worker/raft.*|.*/group.json|worker/cluster/[0-9]{2,}(/db(/CURRENT|/.*log)?)?");
  }

  /** A named pipe stands for a disk whose reads never end. */
  @Test
  void aDiskThatHangsAtTheStartIsLeftOutIfTheOthersKnowIt() throws Exception {
    fill(3);
    Path list = directory.resolve("disks/2/disks.json");
    Files.delete(list);
    assertThat(new ProcessBuilder("mkfifo", list.toString()).start().waitFor()).isZero();

    KittenServer server = start(Map.of());
    try (server) {
      await().until(this::readsAll);
      await().until(this::problems, it -> it.contains(list.getParent().toString()));
    }
    DiskTasks tasks = new DiskTasks(new SystemScheduler(), warning -> {});
    assertThatThrownBy(() ->
            StoreDirectories.chooseOn(
                List.of(directory.resolve("new"), list.getParent()), false, tasks, warning -> {}))
        .hasMessageContaining(list.getParent() + " does not answer, so nothing was started");
    assertThat(tasks.runOnEach(List.of(disk(), list.getParent()), "is not used", _ -> true))
        .as("the disks that later steps wait for")
        .containsOnlyKeys(disk());
  }

  private void fill(int count) throws Exception {
    copies = count;
    // The second start writes tables.
    for (int round = 0; round < 2; round++) {
      KittenServer server = start(Map.of("KITTEN_CLUSTER_SECRET", SECRET));
      try (server) {
        await().until(this::problems, "[]"::equals);
        for (int key = round * KEYS / 2; key < (round + 1) * KEYS / 2; key++) {
          assertThat(client.sendText("PUT", "/kv/box/" + key, value(key), AUTHORIZATION).status())
              .isEqualTo(201);
        }
      }
    }
  }

  private Stream<DynamicTest> cases(int count, String wanted) throws Exception {
    fill(count);
    copy(directory.resolve("disks"), directory.resolve("intact"));
    Map<String, Path> kinds = new TreeMap<>();
    for (Path file : listing(disk()).keySet()) {
      if (!file.toString().isEmpty() && file.toString().matches(wanted)) {
        kinds.putIfAbsent(
            file.toString().replaceAll("(?<=blobs/)[0-9a-f]{2}\\b|[0-9a-f-]{8,}|[0-9]+", "N"),
            file);
      }
    }
    Random random = new Random(Effort.seed());
    List<DynamicTest> cases = new ArrayList<>();
    kinds.forEach((kind, file) -> {
      List<Harm> harms = harms(disk().resolve(file).toFile());
      for (Harm harm : copies == 1 ? harms : List.of(harms.get(random.nextInt(harms.size())))) {
        cases.add(DynamicTest.dynamicTest(kind + " " + harm, () -> check(file, harm)));
      }
    });
    assertThat(kinds).hasSizeGreaterThan(8);
    return cases.stream();
  }

  private static List<Harm> harms(File file) {
    return List.of(Harm.values())
        .subList(
            0,
            file.isDirectory() ? Math.min(2, 1 + file.list().length) : file.length() == 0 ? 1 : 3);
  }

  /** The one with the master's data. */
  private Path disk() {
    return directory.resolve("disks/0");
  }

  private static String value(int key) {
    return key + "v".repeat(key % 2 * 70_000);
  }

  private KittenServer start(Map<String, String> variables)
      throws IOException, GeneralSecurityException {
    CommandLine line = Serve.commandLine(variables);
    line.parseArgs(
        Stream.concat(
                IntStream.range(0, Math.max(2, copies))
                    .mapToObj(it -> directory.resolve("disks/" + it).toString()),
                Stream.of(
                    "--port=" + port,
                    "--replicas=" + copies,
                    "--min-free=1MB",
                    "--replace-after=10s"))
            .toArray(String[]::new));
    Serve.StartPlan plan = line.<Serve>getCommand().plan();
    ServerSettings settings =
        plan.nodes()
            .server(
                plan.nodes().flags().home().masters(port).get(0),
                Optional.empty(),
                plan.before().isNew(),
                false);
    KittenServer server =
        new KittenServer(
            new ServerSettings(
                settings.order(),
                settings.master().map(it -> it.withHttp(it.http().withoutStopSilence())),
                settings.workers(),
                settings.disks()),
            WorkerMachine.ofSystem(),
            InstantSource.system(),
            reason -> {});
    try {
      server.startNodes();
      return server;
    } catch (IOException | RuntimeException e) {
      try (server) {
        throw e;
      }
    }
  }

  private String problems() {
    return client.send("GET", "/problems", AUTHORIZATION).text().strip();
  }

  private void check(Path file, Harm harm) throws Exception {
    copy(directory.resolve("intact"), directory.resolve("disks"));
    apply(harm, disk().resolve(file));
    Map<Path, HashCode> before = listing(disk().resolve("worker"));
    boolean isRepaired;
    KittenServer server = start(Map.of());
    try (server) {
      String problems =
          await()
              .until(
                  this::problems,
                  it -> it.equals("[]") || (copies == 1 && it.contains(disk().toString())));
      assertThat(client.send("GET", "/kv").status()).isEqualTo(401);
      isRepaired = problems.equals("[]") && readsAll();
      if (problems.contains("disk-refused")) {
        assertThat(listing(disk().resolve("worker"))).isEqualTo(before);
      } else if (!isRepaired) {
        // Nothing is left of these keys, and the rest of the disk serves.
        assertThat(file.toString()).matches("worker/cluster(/[0-9](/blobs.*)?)?");
        await()
            .until(
                this::problems,
                it ->
                    it.contains(disk().toString())
                        && it.matches(".*(slots-lost|values-damaged).*"));
      }
    }
    assertThat(isRepaired || copies == 1).isTrue();
    if (!isRepaired) {
      copy(directory.resolve("intact/0").resolve(file), disk().resolve(file));
      KittenServer again = start(Map.of());
      try (again) {
        await().until(this::problems, "[]"::equals);
        assertThat(readsAll()).isTrue();
      }
    }
  }

  /** No key may seem absent, or have another value. */
  private boolean readsAll() {
    await().until(() -> client.send("GET", "/ready").status() == 200);
    boolean all = true;
    for (int key = 0; key < KEYS; key++) {
      var reply = client.send("GET", "/kv/box/" + key, AUTHORIZATION);
      assertThat(reply.status() >= 500 || reply.text().equals(value(key)))
          .as("key %d: %d", key, reply.status())
          .isTrue();
      all &= reply.status() == 200;
    }
    return all;
  }

  private static void apply(Harm harm, Path path) throws IOException {
    if (harm == Harm.MISSING) {
      MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
    } else if (Files.isDirectory(path)) {
      MoreFiles.deleteDirectoryContents(path, RecursiveDeleteOption.ALLOW_INSECURE);
    } else {
      byte[] whole = Files.readAllBytes(path);
      Files.write(path, Arrays.copyOf(whole, harm == Harm.EMPTY ? 0 : whole.length / 2));
    }
  }

  private static Map<Path, HashCode> listing(Path root) throws IOException {
    Map<Path, HashCode> all = new TreeMap<>();
    try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.of()) {
      for (Path file : files.toList()) {
        all.put(
            root.relativize(file),
            Hashing.crc32c()
                .hashBytes(Files.isDirectory(file) ? new byte[0] : Files.readAllBytes(file)));
      }
    }
    return all;
  }

  private static void copy(Path from, Path to) throws IOException {
    if (Files.exists(to)) {
      apply(Harm.MISSING, to);
    }
    for (Path file : listing(from).keySet()) {
      Files.copy(from.resolve(file), to.resolve(file));
    }
  }
}
