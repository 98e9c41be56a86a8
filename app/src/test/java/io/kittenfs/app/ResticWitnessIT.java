package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.TempFiles;
import io.kittenfs.commands.backup.BackupSource;
import io.kittenfs.commands.backup.SnapshotRun;
import io.kittenfs.commands.restic.Lock;
import io.kittenfs.commands.restic.PackWriter;
import io.kittenfs.commands.restic.Surroundings;
import io.kittenfs.commands.snapshots.BackupRepository;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.Retention;
import io.kittenfs.commands.snapshots.SnapshotHistory;
import io.kittenfs.commands.snapshots.TargetConnection;
import io.kittenfs.commands.targets.Target;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The real restic accepts every repository that KittenFS leaves, and restores each object from it.
 * KittenFS in turn restores the whole store from what restic has pruned.
 */
class ResticWitnessIT {
  private static final String PASSWORD = "correct horse ünd staple";
  private static final List<String> BUCKETS = List.of("plain", "versions", "locked");

  @TempDir private Path directory;

  private static String name(Choices choices) {
    return choices.of(BUCKETS.toArray(String[]::new))
        + "/"
        + String.join(
            "",
            choices.list(
                1,
                3,
                () ->
                    choices.of(
                        "a",
                        "a",
                        "a/",
                        "a/b",
                        "a.b",
                        "/",
                        "..",
                        ".",
                        "\0",
                        "\n",
                        "\\",
                        "_",
                        "\"",
                        " ",
                        "value",
                        "😀",
                        "\uff5e",
                        "é".repeat(140),
                        choices.text(1, 12))));
  }

  private static String url(String key) {
    return "/kv?key=" + OneMachine.encoded(key);
  }

  private static void change(Owner store, Choices choices, String key) {
    if (choices.nextInt(5) == 0) {
      var _ = store.machine.send("DELETE", url(key), "");
      return;
    }
    int size =
        choices.of(
            0,
            1,
            1,
            900,
            900,
            5_000,
            70_000,
            70_000,
            PackWriter.CHUNK_BYTES + choices.between(-1, 1));
    byte[] bytes = choices.nextBoolean() ? choices.bytes(size) : new byte[size];
    Reply stored =
        store
            .machine
            .client()
            .sendBody(
                "PUT",
                url(key) + (key.startsWith("plain/") ? choices.of("", "", "&ttl=3650d") : ""),
                bytes,
                GuardedRoutes.bearer(GuardedRoutes.SECRET),
                "Kitten-Body: raw",
                "Content-Type: text/" + choices.nextInt(9),
                "Content-Disposition: inline; filename=" + "n".repeat(choices.of(1, 200)));
    assertThat(stored.status()).as(stored.text()).isBetween(200, 201);
  }

  private static List<JsonNode> list(Owner store, String target, String member) {
    return store.machine.send("GET", target, "").json().required(member).valueStream().toList();
  }

  private static Reply read(Owner store, String key) {
    return store.machine.client().send("GET", url(key), GuardedRoutes.bearer(GuardedRoutes.SECRET));
  }

  /** What a file shows of an object. */
  private record Content(HashCode digest, Instant time) {
    static Content of(byte[] bytes, Instant time) {
      return new Content(Hashing.sha256().hashBytes(bytes), time.truncatedTo(ChronoUnit.MILLIS));
    }
  }

  private static Map<String, Content> objectsOf(Owner store) {
    Map<String, Content> objects = new TreeMap<>();
    for (JsonNode entry : list(store, "/kv?limit=1000", "keys")) {
      String key = entry.path("key").asText();
      objects.put(
          key,
          Content.of(read(store, key).body(), Instant.parse(entry.path("modified_at").asText())));
    }
    return objects;
  }

  /** The files that restic restores, by their exact names where it has kept one beside a file. */
  private Map<String, Content> filesOf(Restic restic) throws IOException, InterruptedException {
    Path objects = Files.createTempDirectory(directory, "restored").resolve("objects");
    restic.run("restore", "latest", "--target", objects.getParent().toString());
    Map<String, Content> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(objects)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String key =
            Files.readAttributes(file, "user:*").get("kittenfs.key") instanceof byte[] exact
                ? new String(exact, StandardCharsets.UTF_8)
                : objects.relativize(file).toString();
        assertThat(
                files.put(
                    key,
                    Content.of(
                        Files.readAllBytes(file), Files.getLastModifiedTime(file).toInstant())))
            .isNull();
      }
    }
    return files;
  }

  /** All that lists and reads show of objects and versions, but for ETags and what undo keeps. */
  private static List<Object> everythingOf(Owner store) {
    List<Object> all = new ArrayList<>();
    objectsOf(store)
        .forEach((key, content) -> {
          Map<String, List<String>> fields = new TreeMap<>(read(store, key).headers());
          fields.keySet().removeAll(Set.of("date", "etag"));
          all.add(List.of(key, content, fields));
        });
    for (String bucket : List.of("versions", "locked")) {
      for (JsonNode entry :
          list(store, "/kv:versions?limit=1000&prefix=" + bucket + "/", "versions")) {
        all.add(
            Stream.of(
                    "/key",
                    "/version",
                    "/kind",
                    "/latest",
                    "/lock",
                    "/value/digest",
                    "/value/modified_at")
                .map(entry::at)
                .toList());
      }
    }
    return all;
  }

  private static Owner withPassword(Owner store) {
    store.commands.environment.put(Target.PASSWORD_VARIABLE, PASSWORD);
    return store;
  }

  /** Does what a server does on this day, with small packs, and keeps only the last snapshot. */
  private static int backUpAndRemove(Owner store, Restic restic, int day)
      throws IOException, InterruptedException {
    Target target =
        new Target(
            restic.repository().toString(), store.commands.environment, FileSystems.getDefault());
    Surroundings around =
        Surroundings.ofProcess(
                TempFiles.in(restic.repository().getParent()),
                InstantSource.fixed(Instant.now().minus(Duration.ofDays(10 - 2 * day))))
            .withPackBytes(100_000)
            .withScryptCost(16);
    try (TargetConnection connection =
        new TargetConnection(target, target.open(_ -> {}), around, "test")) {
      BackupRepository repository = connection.openOrCreate(_ -> {});
      RemoteKeys keys = new RemoteKeys(store.commands.environment);
      List<String> failed = new ArrayList<>();
      FailureLog failures = new FailureLog(failed::add);
      try (Lock lock = repository.lock(false)) {
        var _ =
            new SnapshotRun(
                    repository,
                    BackupSource.open(keys, "", failures),
                    failures,
                    BackupSnapshot.Kind.SCHEDULED,
                    Optional.of(GuardedRoutes.SECRET),
                    _ -> true)
                .run(
                    keys.storeId(),
                    lock,
                    () -> new SnapshotHistory.Observations(lastOf(repository), false));
      }
      assertThat(failed).isEmpty();
      restic.run("check", "--read-data");
      return repository.removeDue(keys.storeId(), new Retention(1, 0)).snapshots();
    }
  }

  /** A drawn store may shrink by half, so each run is confirmed. */
  private static Optional<HashCode> lastOf(BackupRepository repository) {
    try {
      return repository.history().last(_ -> true).map(BackupSnapshot::id);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"restic", "restic-new"})
  void onDrawnStores(String program) {
    Seeds.each(
        2,
        choices -> {
          Path own = Files.createTempDirectory(directory, "seed");
          Restic restic = new Restic(program, own.resolve("repository"), PASSWORD);
          restic.assumeInstalled();
          try (Owner store = withPassword(new Owner(own.resolve("store")));
              Owner next = withPassword(new Owner(own.resolve("next")))) {
            store.run("bucket create plain");
            store.run("bucket create versions --versions");
            store.run("bucket create locked --lock 1d");
            List<String> keys =
                new ArrayList<>(List.of("plain/a", "plain/a/b", "versions/a", "versions/a/b"));
            keys.addAll(choices.list(40, 40, () -> name(choices)));
            keys.forEach(key -> change(store, choices, key));
            int removed = 0;
            for (int day = 0; day < 4; day++) {
              keys.stream()
                  .filter(_ -> choices.nextInt(3) == 0)
                  .forEach(key -> change(store, choices, key));
              removed += backUpAndRemove(store, restic, day);
              restic.run("check", "--read-data");
              assertThat(filesOf(restic)).containsExactlyEntriesOf(objectsOf(store));
            }
            assertThat(removed).isPositive();

            keys.stream()
                .filter(_ -> choices.nextBoolean())
                .forEach(key -> change(store, choices, key));
            store.run("backup --to " + restic.repository());
            restic.run("forget", "--keep-last", "1", "--prune", "--max-unused", "0");
            assertThat(next.run("restore --check --from " + restic.repository()))
                .contains("checked");
            next.run("restore --from " + restic.repository());
            assertThat(everythingOf(next)).containsExactlyElementsOf(everythingOf(store));
            restic.run("check", "--read-data");
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "2"})
  void aRepositoryOfResticKeepsItsOwnSnapshots(String version) throws Exception {
    Restic restic = new Restic("restic", directory.resolve("repository"), PASSWORD);
    restic.assumeInstalled();
    Path file = Files.writeString(directory.resolve("theirs"), "their bytes");
    restic.run("init", "--repository-version", version);
    restic.run("backup", "--time", "2020-01-02 03:04:05", file.toString());
    try (Owner store = withPassword(new Owner(directory.resolve("store")))) {
      store.machine.put("box/a", "their bytes");
      assertThat(backUpAndRemove(store, restic, 0)).isZero();
      store.machine.put("box/a", "other bytes");
      assertThat(backUpAndRemove(store, restic, 1)).isOne();
    }
    restic.run("check", "--read-data");
    assertThat(restic.run("dump", "--path", file.toString(), "latest", file.toString()))
        .isEqualTo("their bytes");
    assertThat(restic.run("find", "a")).contains("/objects/box/a");
  }
}
