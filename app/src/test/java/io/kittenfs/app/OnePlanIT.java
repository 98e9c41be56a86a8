package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.VersionId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The server and the commands change a folder alike, and a confirmed command removes only the
 * objects that its question counted.
 */
class OnePlanIT {
  private static final List<String> COMMANDS =
      List.of(
          "rm",
          "rm --since %s",
          "rm --forever",
          "rm --forever --since %s",
          "rm --held",
          "rm --old-versions",
          "undo",
          "undo --since %s",
          "undo --replaced",
          "undo --replaced --since %s",
          "undo --at %s");

  private static final List<String> KINDS = List.of("", " --versions", " --lock 30d");

  private static Owner owner;
  private static String safe;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    owner = new Owner(data);
    safe = owner.token("safe", "safe_write");
  }

  @AfterAll
  static void stop() throws IOException {
    owner.close();
  }

  /** Runs a command at a terminal. Something happens while its question waits, which gets a yes. */
  private static String confirm(int exitCode, String line, Runnable meanwhile) {
    InputStream answer =
        new ByteArrayInputStream("y\n".getBytes(StandardCharsets.UTF_8)) {
          @Override
          public synchronized int read(byte[] into, int offset, int length) {
            meanwhile.run();
            return super.read(into, offset, length);
          }
        };
    StringWriter messages = new StringWriter();
    CommandContext person =
        new CommandContext(
            owner.commands.environment,
            FileSystems.getDefault(),
            answer,
            chain -> chain.proceed(chain.request()),
            InstantSource.system(),
            pause -> {},
            () -> true);
    int actual =
        Main.commandLine(person)
            .setErr(new PrintWriter(messages, true))
            .execute(line.split(" ", -1));
    assertThat(actual).as(() -> line + ": " + messages).isEqualTo(exitCode);
    return messages.toString();
  }

  private static List<JsonNode> entries(String bucket) {
    return owner
        .machine
        .send("GET", "/kv:versions?limit=1000&prefix=" + bucket + "/", "")
        .json()
        .required("versions")
        .valueStream()
        .toList();
  }

  private static List<String> history(String bucket) {
    return entries(bucket).stream()
        .map(entry ->
            "%s %s %s%s"
                .formatted(
                    entry.path("key").asText().substring(bucket.length() + 1),
                    entry.path("kind").asText(),
                    entry.at("/value/size").asInt(),
                    entry.path("held").asBoolean() ? " held" : ""))
        .toList();
  }

  /** Makes the same changes in some buckets. Each value has another size. */
  private static void change(List<String> buckets, Random random, int firstSize) {
    String admin = owner.commands.environment.get("KITTEN_TOKEN");
    for (int size = firstSize; size < firstSize + 7; size++) {
      String token = random.nextInt(3) == 0 ? safe : admin;
      String key = "/k" + random.nextInt(5);
      boolean deletes = random.nextInt(3) == 0;
      for (String bucket : buckets) {
        owner.send(
            token,
            deletes ? "DELETE" : "PUT",
            "/kv/" + bucket + key,
            deletes ? "" : "v".repeat(size));
      }
      // Of two values from one millisecond, undo cannot always tell the older one.
      var _ = Owner.now();
    }
  }

  static IntStream seeds() {
    return IntStream.range(0, COMMANDS.size() * KINDS.size());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aFilterThatMatchesNothingChangesNothing(int number) {
    Random random = new Random(1_000 * Long.getLong("kittenfs.seed", 1) + number);
    List<String> buckets =
        Stream.of("whole", "filtered", "asked").map(name -> name + number).toList();
    buckets.forEach(
        bucket -> owner.run("bucket create " + bucket + KINDS.get(number / COMMANDS.size())));
    change(buckets, random, 1);
    String then = Owner.now();
    change(buckets, random, 10);
    String command = COMMANDS.get(number % COMMANDS.size()).replace("%s", then);
    List<JsonNode> before = entries(buckets.get(0));

    int ofPreview =
        owner.commands.run(
            (Object[]) (command + " --dry-run kv:" + buckets.get(0) + "/").split(" ", -1));
    List<String> previewed =
        owner.commands.out.lines().map(line -> line.replaceAll(".*/(k\\d).*", "$1")).toList();
    assertThat(entries(buckets.get(0))).isEqualTo(before);
    int exitCode =
        owner.commands.run(
            (Object[]) (command + " --yes kv:" + buckets.get(0) + "/").split(" ", -1));
    boolean takesFilter = !command.endsWith("--held") && !command.endsWith("--old-versions");
    owner.run(
        exitCode,
        "%s%s %s kv:%s/"
            .formatted(
                command,
                takesFilter ? " --exclude *.tmp" : "",
                command.contains("--forever") ? "--yes --ignore-unmatched" : "--yes",
                buckets.get(1)));
    String _ = confirm(exitCode, command + " kv:" + buckets.get(2) + "/", () -> {});

    List<String> after = history(buckets.get(0));
    assertThat(history(buckets.get(1))).as(command).isEqualTo(after);
    assertThat(history(buckets.get(2))).as(command).isEqualTo(after);
    if (exitCode == 0) {
      List<JsonNode> changed = entries(buckets.get(0));
      assertThat(ofPreview).isZero();
      assertThat(
              IntStream.range(0, 5)
                  .mapToObj(i -> "k" + i)
                  .filter(key -> !of(key, before).equals(of(key, changed))))
          .as(command)
          .hasSameElementsAs(previewed);
    }
  }

  private static List<JsonNode> of(String key, List<JsonNode> entries) {
    return entries.stream().filter(entry -> entry.path("key").asText().endsWith(key)).toList();
  }

  @ParameterizedTest
  @CsvSource({"held1, --at %s", "held2, --at %s --exclude *.tmp", "held3, --since %s --by owner"})
  void whatGoingBackDeletesIsHeldUntilItIsFreed(String bucket, String flags) {
    String then = Owner.now();
    owner.send(
        owner.commands.environment.get("KITTEN_TOKEN"), "PUT", "/kv/" + bucket + "/new", "new");

    owner.run("undo " + flags.replace("%s", then) + " kv:" + bucket + "/");

    assertThat(history(bucket)).containsExactly("new undo 3 held");
    owner.run("rm --held --yes kv:" + bucket + "/");
    assertThat(history(bucket)).isEmpty();
  }

  @Test
  void theRoomOfAFolderThatWasPutBackCanBeFreed() {
    owner.run("bucket create room --versions");
    String then = Owner.now();
    owner.machine.put("room/large", "large");
    owner.run("undo --at " + then + " kv:room/");

    owner.run("rm --old-versions --yes kv:room/");

    assertThat(owner.usage("room").required("bytes").asInt()).isZero();
  }

  @Test
  void aHeldVersionIsNotBlamedOnALock() {
    owner.run("bucket create blame --versions");
    owner.machine.put("blame/a", "good");
    owner.send(safe, "PUT", "/kv/blame/a", "junk");

    assertThat(owner.run(1, "rm --old-versions --yes kv:blame/"))
        .contains("1 old version stays, because it is held")
        .doesNotContain("locked");
  }

  @Test
  void aDryRunLeavesOutTheMarkerAboveALockedVersion() {
    owner.run("bucket create above --lock 30d");
    owner.machine.put("above/a", "locked");
    owner.run("rm kv:above/a");

    assertThat(
            owner
                .send(
                    owner.token("cleaner", "admin"),
                    "DELETE",
                    "/kv:versions?prefix=above/&dry_run=true",
                    "")
                .text())
        .contains("\"keys\":1,");
  }

  @Test
  void aFourthObjectOutlivesTheQuestionAboutThree() {
    List.of("a", "b", "c").forEach(name -> owner.machine.put("three/" + name, "1"));

    assertThat(confirm(0, "rm --forever kv:three/", () -> owner.machine.put("three/d", "22")))
        .contains("Delete 3 objects");

    assertThat(history("three")).containsExactly("d version 2");
  }

  @ParameterizedTest
  @CsvSource({
    "late1, '', 1",
    "late2, --forever, 1",
    "late3, --held, 1",
    "late4, --old-versions, 0"
  })
  void whatIsStoredDuringAQuestionStays(String bucket, String flag, int exitCode) {
    owner.run("bucket create " + bucket + (flag.equals("--old-versions") ? " --versions" : ""));
    String token = flag.equals("--held") ? safe : owner.commands.environment.get("KITTEN_TOKEN");
    Consumer<String> store = text -> owner.send(token, "PUT", "/kv/" + bucket + "/a", text);
    List.of("1", "22").forEach(store);

    String _ =
        confirm(exitCode, ("rm kv:" + bucket + "/ " + flag).strip(), () -> store.accept("333"));

    assertThat(history(bucket).get(0)).isEqualTo("a version 3");
    assertThat(history(bucket).get(1)).matches("a \\w+ 2.*");
  }

  @ParameterizedTest
  @CsvSource({"vault1, --yes", "vault2, --yes --ignore-unmatched --exclude *.tmp"})
  void whatALockForbidsIsRefusedBeforeTheFirstStep(String bucket, String flags) {
    owner.machine.put(bucket + "/a", "free");
    owner.run("bucket set " + bucket + " --lock 30d --only-new");
    owner.machine.put(bucket + "/b", "locked");

    assertThat(owner.run(1, "rm --forever " + flags + " kv:" + bucket + "/"))
        .contains("Nothing was deleted");

    assertThat(history(bucket)).containsExactly("a version 4", "b version 6");
  }

  @Test
  void aShorterTimeForVersionsNeedsConsent() {
    owner.run("bucket create papers --versions");
    Instant stored = Instant.now().minus(Duration.ofDays(10));
    owner.machine.put("papers/a", "final one");
    owner.machine.send(
        "PUT",
        "/kv:versions/papers/a?ended_at="
            + stored.plusSeconds(1)
            + "&version="
            + new VersionId(stored.toEpochMilli() * Metadata.VERSIONS_PER_MILLI),
        "draft");
    CommandRun person = new CommandRun(owner.machine);
    person.environment.putAll(owner.commands.environment);
    person.isAtTerminal = true;

    assertThat(person.run("bucket", "set", "papers", "--keep-versions", "30d")).isZero();
    assertThat(person.run("bucket", "set", "papers", "--keep-versions", "3d")).isOne();

    assertThat(person.messages).contains("Destroy 1 old version with 5 bytes");
    assertThat(owner.run("bucket info --json papers")).contains("\"noncurrent_days\":30");
    assertThat(owner.run(1, "bucket set papers --keep-versions 3d")).contains("--yes");
    assertThat(history("papers")).hasSize(2);
    assertThat(owner.run("bucket set papers --keep-versions 3d --yes"))
        .contains("now destroys 1 old version with 5 bytes");
    assertThat(owner.run("bucket set papers --keep-versions 3d")).doesNotContain("Destroy");
    await().untilAsserted(() -> assertThat(history("papers")).containsExactly("a version 9"));
  }

  @Test
  void aTimeBeforeTheStoreIsReportedOnce() {
    List.of("a", "b", "c").forEach(name -> owner.machine.put("young/" + name, "1"));

    assertThat(owner.run(1, "undo --at 2d kv:young/"))
        .containsOnlyOnce("the history of this store begins at")
        .doesNotContain("young/a");
  }

  @Test
  void aCopyStopsWhenItsTokenIsRevoked(@TempDir Path files) throws IOException {
    for (int i = 0; i < 100; i++) {
      Files.writeString(files.resolve("f" + i), "text");
    }
    JsonNode token =
        owner
            .machine
            .send("POST", "/tokens", "{\"name\": \"brief\", \"rights\": [\"read\", \"write\"]}")
            .json();
    CommandRun copy = new CommandRun(owner.machine);
    copy.environment.put("KITTEN_TOKEN", token.path("token").asText());
    AtomicInteger puts = new AtomicInteger();
    copy.network =
        chain -> {
          if (chain.request().method().equals("PUT")) {
            puts.incrementAndGet();
            owner.machine.send("DELETE", "/tokens/" + token.path("id").asText(), "");
          }
          return chain.proceed(chain.request());
        };

    assertThat(copy.run("cp", files, "kv:revoked/")).isOne();

    assertThat(copy.messages).contains("more were not tried");
    assertThat(puts.get()).isLessThan(50);
  }
}
