package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Joiner;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code kittenfs mirror} harms nothing that is not its own, and calls only a whole copy complete.
 */
class MirrorSafetyIT {
  private static final String STATE = ".kittenfs-mirror";
  private static final ObjectMapper JSON = new ObjectMapper();

  @AutoClose private static OneMachine cluster;
  private final CommandRun command = new CommandRun(cluster);
  @TempDir private Path home;
  private Path copy;

  private interface Action {
    void run() throws IOException;
  }

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    cluster = new OneMachine(data);
  }

  @BeforeEach
  void fill() {
    copy = home.resolve("copy");
    cluster.clear();
    List.of("m/a", "m/b/c").forEach(key -> cluster.put(key, key));
    command.environment.put("KITTEN_TO_URL", CommandRun.url(cluster));
  }

  private int mirror(String... flags) {
    return command.run(
        Stream.concat(Stream.of("mirror", "kv:m/", copy), Stream.of(flags)).toArray());
  }

  private void succeeds(String... flags) {
    assertThat(mirror(flags)).as(() -> command.messages).isZero();
  }

  private Path write(String name) throws IOException {
    Files.createDirectories(copy.resolve(name).getParent());
    return Files.writeString(copy.resolve(name), "mine");
  }

  private List<String> files() {
    return FilesBelow.list(copy).stream()
        .map(file -> Joiner.on('/').join(copy.relativize(file)))
        .filter(name -> !name.equals(STATE))
        .sorted()
        .toList();
  }

  private JsonNode state() throws IOException {
    return JSON.readTree(Files.readString(copy.resolve(STATE)));
  }

  private static void delete(String key) {
    cluster.send("DELETE", "/kv?key=" + key, "");
  }

  /** Acts before a request whose URL has this text, after as many as are skipped. */
  private void before(String text, int skipped, Action action) {
    AtomicInteger seen = new AtomicInteger();
    command.network =
        chain -> {
          if (chain.request().url().toString().contains(text)
              && seen.getAndIncrement() == skipped) {
            action.run();
          }
          return chain.proceed(chain.request());
        };
  }

  @Test
  void theFirstRunAsksBeforeItTakesOverAUsedFolder() throws IOException {
    write("a");
    write(".ssh/id");
    for (String flag : List.of("--reset", "--delete")) {
      assertThat(mirror(flag)).isOne();
      assertThat(files()).containsExactly(".ssh/id", "a");
      assertThat(copy.resolve("a")).hasContent("mine");
      assertThat(copy.resolve(STATE)).doesNotExist();
    }
    assertThat(command.messages)
        .containsPattern("overwrite .*a\\R")
        .containsPattern("delete .*id\\R");
    command.input = "y\n";
    succeeds("--delete");
    assertThat(files()).containsExactly("a", "b/c");
  }

  @Test
  void theFirstRunAsksInAClusterToo() {
    cluster.put("x/other", "mine");
    assertThat(command.run("mirror", "--delete", "kv:m/", "kv:x/")).isOne();
    assertThat(cluster.get("x/other")).isEqualTo("mine");
    assertThat(command.run("mirror", "--delete", "-y", "kv:m/", "kv:x/")).isZero();
    assertThat(command.messages).startsWith("2 copied, 1 deleted");
  }

  @Test
  void anEqualFolderNeedsNoConsent() {
    assertThat(command.run("cp", "kv:m/", copy)).isZero();
    succeeds("--delete");
  }

  @Test
  void theDirectoryOfANodeIsNeverTouched() throws IOException {
    List<String> ofNode =
        List.of("data/cluster-secret", "data/worker/LOCK", "data/worker/identity.json");
    for (String name : ofNode) {
      write(name);
    }
    cluster.put("m/data/worker/identity.json", "other");
    assertThat(mirror("--delete", "--yes")).isOne();
    delete("m/data/worker/identity.json");
    assertThat(mirror("--delete")).isOne();
    assertThat(files()).containsAll(ofNode).contains("a");
    assertThat(command.run("mirror", "-y", "kv:m/", copy.resolve("data/worker/new"))).isOne();
    assertThat(command.run("cp", "kv:m/a", copy.resolve("data/cluster-secret"))).isOne();
    assertThat(command.run("cp", "kv:m/", copy.resolve("data/worker"))).isOne();
    assertThat(files()).hasSize(5);
    assertThat(ofNode).allSatisfy(name -> assertThat(copy.resolve(name)).hasContent("mine"));
  }

  @Test
  void aFollowerEndsWhenItsDiskIsAwayAndTheNextRunMissesNothing() throws IOException {
    before(
        "changes",
        1,
        () -> {
          Files.move(copy, home.resolve("away"));
          cluster.put("m/late", "late");
        });
    assertThat(mirror("--follow")).isOne();
    assertThat(copy).doesNotExist();
    Files.move(home.resolve("away"), copy);
    succeeds();
    assertThat(files()).containsExactly("a", "b/c", "late");
  }

  @Test
  void aCopyThatIsEmptiedDuringTheFirstPageIsNotComplete() {
    before(
        "key=m%2Fb",
        0, () -> MoreFiles.deleteDirectoryContents(copy, RecursiveDeleteOption.ALLOW_INSECURE));
    assertThat(mirror()).isNotZero();
    assertThat(copy.resolve(STATE)).doesNotExist();
  }

  @Test
  void aFollowerEndsWhenItsClusterIsEmptied() {
    before(
        "changes",
        1,
        () -> {
          cluster.send("DELETE", "/kv?prefix=x/", "");
          cluster.put("m/late", "late");
        });
    assertThat(command.run("mirror", "--follow", "kv:m/", "kv:x/")).isOne();
    assertThat(command.run("mirror", "kv:m/", "kv:x/")).isZero();
    assertThat(command.messages).startsWith("3 copied");
  }

  @Test
  void theStateInAClusterIsWrittenOnlyOverTheOneThatWasRead() {
    assertThat(command.run("mirror", "kv:m/", "kv:x/")).isZero();
    command.network =
        chain -> {
          if (chain.request().method().equals("PUT")) {
            cluster.put("x/" + STATE, "another");
          }
          return chain.proceed(chain.request());
        };
    assertThat(command.run("mirror", "kv:m/", "kv:x/")).isOne();
    assertThat(cluster.get("x/" + STATE)).isEqualTo("another");
  }

  @Test
  void slipsCreateNothing() {
    assertThat(command.run("mirror", "kv:fotos/", copy)).isEqualTo(3);
    assertThat(command.run("mirror", "kv:m/", "http://localhost:3000/kv/m")).isEqualTo(2);
    assertThat(command.run("mirror", "kv:m/", home.resolve("usb/photos"))).isOne();
    assertThat(home).isEmptyDirectory();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aSnapshotOfHardLinksKeepsItsContentAndAFileItsMode() throws IOException {
    succeeds();
    Files.setPosixFilePermissions(copy.resolve("a"), PosixFilePermissions.fromString("rw-r-----"));
    Path monday = Files.createLink(home.resolve("monday"), copy.resolve("a"));
    cluster.put("m/a", "encrypted");
    succeeds();
    assertThat(monday).hasContent("m/a");
    assertThat(copy.resolve("a")).hasContent("encrypted");
    assertThat(Files.getPosixFilePermissions(copy.resolve("a")))
        .isEqualTo(Files.getPosixFilePermissions(monday));
  }

  @Test
  void manyImpossibleNamesHoldUpNoOther() throws IOException {
    for (int from : List.of(0, 800)) {
      String lines =
          IntStream.range(from, from + 800)
              .mapToObj("{\"put\":\"m/https://site/%d\",\"value\":\"x\"}\n"::formatted)
              .collect(Collectors.joining());
      assertThat(cluster.send("POST", "/kv:batch", lines).status()).isEqualTo(200);
    }
    cluster.put("m/zz", "important");
    for (int run = 0; run < 2; run++) {
      assertThat(mirror()).isOne();
      assertThat(command.messages).contains("1,600 failed");
      assertThat(files()).containsExactly("a", "b/c", "zz");
      assertThat(state().hasNonNull("complete_at")).isFalse();
      assertThat(state().path("failed")).hasSize(100);
    }
    succeeds("--exclude", "https:");
    assertThat(mirror()).isOne();
    cluster.send("DELETE", "/kv?prefix=m/https:/&exact", "");
    succeeds();
  }

  @Test
  void completeAtStaysOldWhileAKeyFails() throws IOException {
    succeeds();
    JsonNode before = state().path("complete_at");
    cluster.put("m/a/below", "x");
    assertThat(mirror()).isOne();
    assertThat(state().path("complete_at")).isEqualTo(before);
    delete("m/a");
    succeeds("--delete");
    assertThat(state().path("complete_at")).isNotEqualTo(before);
  }

  @Test
  void leftoversAreRemovedAndASecondMirrorIsRefused() throws IOException {
    String part = "b/.kittenfs-" + "0".repeat(36) + ".part";
    succeeds();
    write(part);
    CommandRun second = new CommandRun(cluster);
    before("changes", 0, () -> second.run("mirror", "kv:m/", copy));
    succeeds();
    assertThat(second.messages).contains("Another mirror");
    assertThat(files()).containsExactly("a", "b/c");
    write(part);
    assertThat(command.run("cp", "kv:m/", copy)).isZero();
    assertThat(files()).containsExactly("a", "b/c");
  }

  @Test
  void aFolderStaysAsLongAsItsMarker() {
    cluster.put("m/b/", "");
    succeeds("--delete");
    delete("m/b/c");
    succeeds("--delete");
    assertThat(copy.resolve("b")).isEmptyDirectory();
    delete("m/b/");
    succeeds("--delete");
    assertThat(copy.resolve("b")).doesNotExist();
  }

  @Test
  void aDryRunNamesEachChangeOnceAndMakesNone() throws IOException {
    succeeds("--dry-run");
    assertThat(command.out.lines())
        .containsExactlyInAnyOrder("would copy kv:m/a", "would copy kv:m/b/c");
    assertThat(copy).doesNotExist();
    succeeds();
    JsonNode before = state();
    delete("m/a");
    succeeds("--dry-run", "--delete");
    assertThat(command.out.lines())
        .containsExactly("would delete " + copy.toRealPath().resolve("a"));
    assertThat(files()).containsExactly("a", "b/c");
    assertThat(state()).isEqualTo(before);
  }

  @Test
  void whatWasExcludedIsCaughtUpLater() {
    cluster.put("m/b/gone", "x");
    succeeds("--delete");
    cluster.put("m/b/c", "new");
    delete("m/b/gone");
    succeeds("--delete", "--exclude", "b");
    assertThat(files()).containsExactly("a", "b/c", "b/gone");
    assertThat(copy.resolve("b/c")).hasContent("m/b/c");
    succeeds("--delete");
    assertThat(files()).containsExactly("a", "b/c");
    assertThat(copy.resolve("b/c")).hasContent("new");
  }

  @Test
  void theStateOfAnEarlierReleaseGoesOn() throws IOException {
    succeeds();
    ObjectNode old = (ObjectNode) state();
    old.retain("cluster", "prefix", "cursor", "extras", "failed", "complete_at");
    Files.writeString(copy.resolve(STATE), old.toString());
    delete("m/a");
    succeeds("--delete");
    assertThat(command.messages).startsWith("0 copied, 1 deleted");
  }

  @Test
  void undoAndANewTimeToLiveAreNotTakenForASourceThatWasSetBack() {
    succeeds("--delete");
    cluster.put("m/a", "second");
    delete("m/b/c");
    succeeds("--delete");
    assertThat(cluster.send("POST", "/kv:undo?key=m/a", "").status()).isEqualTo(200);
    assertThat(cluster.send("POST", "/kv:undo?key=m/b/c", "").status()).isEqualTo(200);
    succeeds("--delete");
    assertThat(copy.resolve("a")).hasContent("m/a");
    cluster.send("PATCH", "/kv/m/a?ttl=1d", "");
    succeeds("--delete");
  }

  @Test
  void aSourceThatWasSetBackChangesNothingUntilReset(@TempDir Path data) throws IOException {
    Path now = Files.createDirectory(data.resolve("now"));
    Path old = data.resolve("old");
    try (OneMachine source = new OneMachine(now)) {
      source.put("m/a", "old");
      command.environment.put("KITTEN_URL", CommandRun.url(source));
      succeeds("--delete");
    }
    copyDirectory(now, old);
    try (OneMachine source = new OneMachine(now)) {
      source.put("m/a", "newer");
      source.put("m/lost", "lost");
      command.environment.put("KITTEN_URL", CommandRun.url(source));
      succeeds("--delete");
    }
    try (OneMachine source = new OneMachine(old)) {
      source.put("m/since", "since");
      command.environment.put("KITTEN_URL", CommandRun.url(source));
      assertThat(mirror("--delete")).isOne();
      assertThat(command.messages).contains("set back");
      assertThat(copy.resolve("a")).hasContent("newer");
      succeeds("--delete", "--reset");
      assertThat(files()).containsExactly("a", "since");
    }
  }

  /** The first run gets no deletions, so only a later one leaves a sign in the copy. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void resetCopiesAKeyThatHasReturned(boolean getsTheDeletion, @TempDir Path data)
      throws IOException {
    Path now = Files.createDirectory(data.resolve("now"));
    Path old = data.resolve("old");
    try (OneMachine source = new OneMachine(now)) {
      source.put("m/a", "stays");
      source.put("m/y", "returns");
      command.environment.put("KITTEN_URL", CommandRun.url(source));
      if (getsTheDeletion) {
        succeeds("--delete");
      }
    }
    copyDirectory(now, old);
    try (OneMachine source = new OneMachine(now)) {
      assertThat(source.send("DELETE", "/kv/m/y", "").status()).isEqualTo(204);
      command.environment.put("KITTEN_URL", CommandRun.url(source));
      succeeds("--delete");
    }
    try (OneMachine source = new OneMachine(old)) {
      // Otherwise the feed itself refuses the cursor, which is above its last version.
      source.put("m/since", "since");
      command.environment.put("KITTEN_URL", CommandRun.url(source));
      if (getsTheDeletion) {
        assertThat(mirror("--delete")).isOne();
        assertThat(command.messages).contains("set back");
      }
      succeeds("--delete", "--reset");
      assertThat(files()).containsExactly("a", "since", "y");
    }
  }

  private static void copyDirectory(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path path : all.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)));
      }
    }
  }
}
