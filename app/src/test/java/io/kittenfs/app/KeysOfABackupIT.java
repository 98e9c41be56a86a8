package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import okhttp3.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which keys a backup has, and which of them a restore stores. */
class KeysOfABackupIT {
  private static final String SECRET = "secret-of-the-cluster-in-this-test";

  @TempDir private static Path data;
  @AutoClose private static OneMachine machine;
  @AutoClose private final Shell shell = new Shell(machine);

  @BeforeAll
  static void start() throws IOException {
    machine = new OneMachine(data, Optional.of(SECRET));
  }

  @BeforeEach
  void clear() {
    machine.clear();
    shell.set("KITTEN_TOKEN", SECRET);
  }

  private void run(String line) {
    assertThat(shell.run(line)).as(shell::messages).isZero();
  }

  private static void put(String... keys) {
    List.of(keys).forEach(key -> machine.put(key, "value of " + key));
  }

  private static Map<String, String> contents() {
    Map<String, String> all = new TreeMap<>();
    machine
        .send("GET", "/kv", "")
        .json()
        .findValuesAsText("key")
        .forEach(key -> all.put(key, machine.get(key)));
    return all;
  }

  /** One such request reads all small values of a pass. */
  private static boolean readsValues(Request request) {
    return request.url().encodedPath().equals("/kv:batch");
  }

  /** Runs one step before each such request. Requests that are sent meanwhile wait for it. */
  private void before(Predicate<Request> which, Runnable... steps) {
    Iterator<Runnable> next = List.of(steps).iterator();
    shell.connectThrough(chain -> {
      synchronized (next) {
        if (which.test(chain.request()) && next.hasNext()) {
          next.next().run();
        }
      }
      return chain.proceed(chain.request());
    });
  }

  private static void rename(String from, String to) {
    machine.put(to, machine.get(from));
    machine.send("DELETE", "/kv/" + from, "");
  }

  @Test
  void aKeyThatIsRenamedMeanwhileIsInIt() {
    put("aaa", "zdump.part");
    before(KeysOfABackupIT::readsValues, () -> rename("zdump.part", "zdump.sql"));
    run("backup full.tar");
    run("backup --since full.tar later.tar");
    Map<String, String> expected = contents();

    for (String files : List.of("full.tar", "full.tar later.tar")) {
      machine.clear();
      run("restore " + files);
      assertThat(contents()).isEqualTo(expected).containsEntry("zdump.sql", "value of zdump.part");
    }
  }

  @Test
  void soIsOneThatIsRenamedAgainOntoASavedKey() {
    put("a", "m", "z");
    before(KeysOfABackupIT::readsValues, () -> rename("z", "b"), () -> rename("b", "a"));
    run("backup full.tar");
    machine.clear();
    run("restore full.tar");
    assertThat(contents()).isEqualTo(Map.of("a", "value of z", "m", "value of m"));
  }

  @Test
  void aTokenForAFolderSavesAndRestoresIt() {
    put("photos/a", "photos/b.tmp", "photos2");
    String wanted =
        "{\"name\": \"p\", \"rights\": [\"read\", \"write\"], \"prefixes\": [\"photos/\"]}";
    shell.set(
        "KITTEN_TOKEN", machine.send("POST", "/tokens", wanted).json().path("token").asText());
    run("backup --dry-run --exclude *.tmp kv:photos p.tar");
    assertThat(shell.lines()).containsExactly("would save kv:photos/a");
    assertThat(shell.file("p.tar")).doesNotExist();

    run("backup --exclude *.tmp kv:photos p.tar");
    assertThat(shell.messages()).contains("--exclude", "objects outside kv:photos/");
    machine.clear();
    machine.put("photos/a", "newer");
    run("restore p.tar");
    assertThat(contents()).isEqualTo(Map.of("photos/a", "value of photos/a"));
  }

  @Test
  void oneKeyOrFolderIsRestored() {
    put("a/1", "a/2.tmp", "a2", "b", "c");
    run("backup all.tar");
    machine.clear();
    run("restore all.tar --only kv:a --exclude *.tmp");
    run("restore all.tar --only kv:b");
    assertThat(contents()).containsOnlyKeys("a/1", "b");

    machine.put("b", "newer");
    run("restore --dry-run all.tar --exclude a/");
    assertThat(shell.lines())
        .containsExactlyInAnyOrder(
            "would restore kv:a2", "would restore kv:b", "would restore kv:c");
    assertThat(contents()).containsOnlyKeys("a/1", "b").containsEntry("b", "newer");
  }

  @Test
  void slipsAreRefused() {
    put("a/1", "b/1");
    run("backup kv:a/ a.tar");
    run("backup kv:b/ b.tar");
    assertThat(
            List.of(
                "backup kv: x.tar",
                "backup kv:a/",
                "backup x.tar y.tar",
                "restore a.tar --only kv:"))
        .allSatisfy(line -> assertThat(shell.run(line)).isEqualTo(2));
    assertThat(List.of("backup kv:fotos/ x.tar", "restore a.tar --only kv:b/"))
        .allSatisfy(line -> assertThat(shell.run(line)).isEqualTo(3));
    assertThat(shell.run("restore a.tar b.tar")).isEqualTo(1);
    assertThat(shell.file("x.tar")).doesNotExist();

    run("backup all.tar");
    run("restore b.tar all.tar");
    assertThat(shell.messages()).contains("b.tar is not used");
  }

  @Test
  void aCheckNeedsNoCluster() throws IOException {
    put("a", "b");
    run("backup full.tar");
    machine.put("a", "newer");
    run("backup --since full.tar later.tar");
    shell.connectThrough(chain -> {
      throw new AssertionError(chain.request());
    });
    run("restore --check full.tar later.tar");
    assertThat(shell.messages()).contains("2 objects checked");
    assertThat(shell.run("restore --check later.tar")).isEqualTo(1);

    String whole = Files.readString(shell.file("full.tar"), StandardCharsets.ISO_8859_1);
    for (String text : List.of("value of a", "value of b", "lifecycle_")) {
      Files.writeString(
          shell.file("full.tar"), whole.replace(text, "x".repeat(10)), StandardCharsets.ISO_8859_1);
      assertThat(shell.run("restore --check full.tar later.tar")).isEqualTo(1);
      assertThat(shell.messages()).contains("full.tar: ", "is damaged");
    }
  }

  @Test
  void aRepeatedRestoreThatLosesAnAnswerCanStillBeUndone() {
    put("doc");
    run("backup all.tar");
    machine.put("doc", "newer");
    run("restore all.tar");
    AtomicBoolean isFirst = new AtomicBoolean(true);
    shell.connectThrough(chain ->
        chain.request().method().equals("GET")
                && chain.request().url().queryParameter("key") != null
                && isFirst.getAndSet(false)
            ? chain.proceed(chain.request()).newBuilder().removeHeader("Repr-Digest").build()
            : chain.proceed(chain.request()));
    run("restore all.tar");
    run("undo kv:doc");
    assertThat(machine.get("doc")).isEqualTo("newer");
  }
}
