package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.commands.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client commands for files, keys and the state of a cluster. */
class CommandsIT {
  @TempDir private static Path data;
  private static OneMachine cluster;

  @TempDir private Path directory;

  @BeforeAll
  static void start() throws IOException {
    cluster = new OneMachine(data);
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static int run(String... arguments) {
    return cluster.run(arguments);
  }

  private Path write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  @Test
  void foldersGoThereAndBack() throws IOException {
    List<String> names = List.of("a#1, 100%.txt", "sub/ä ö+ü?.txt", "sub/deeper/empty");
    for (String name : names) {
      write("photos/" + name, name.contains("empty") ? "" : name);
    }
    String photos = directory.resolve("photos").toString();
    assertThat(run("cp", photos, "kv:there")).as(cluster::messages).isZero();
    assertThat(cluster.messages()).contains("3 copied, 0 there already, 0 failed");
    assertThat(run("cp", photos, "kv:there/")).isZero();
    assertThat(cluster.messages()).contains("0 copied, 3 there already, 0 failed");

    cluster.put("there too/x", "of another folder");
    assertThat(run("cp", "kv:there", directory.resolve("back").toString())).isZero();
    assertThat(cluster.messages()).contains("3 copied, 0 there already, 0 failed");
    for (String name : names) {
      assertThat(directory.resolve("back").resolve(name))
          .hasSameBinaryContentAs(directory.resolve("photos").resolve(name));
    }
  }

  @Test
  void aFileKeepsItsNameOrGetsAnother() throws IOException {
    String file = write("cat.txt", "meow").toString();
    assertThat(run("cp", file, "kv:files/")).isZero();
    assertThat(run("cp", file, "kv:files/dog")).isZero();
    assertThat(run("cp", "kv:files/dog", directory.resolve("dog.txt").toString())).isZero();

    assertThat(run("ls", "kv:files/")).isZero();
    assertThat(cluster.out()).contains("4  files/cat.txt", "4  files/dog");
    assertThat(directory.resolve("dog.txt")).hasContent("meow");
    assertThat(run("ls", "kv:files")).isZero();
    assertThat(cluster.out()).contains("4  files/cat.txt", "4  files/dog");
    assertThat(run("cp", "kv:files/dog", "-")).isZero();
    assertThat(Path.of("-")).doesNotExist();
  }

  @Test
  void severalFilesGoBelowAFolder() throws IOException {
    String[] sources = {
      write("one.txt", "1").toString(),
      write("two.txt", "2").toString(),
      write("folder/three.txt", "3").getParent().toString()
    };
    assertThat(run("cp", sources[0], sources[1], sources[2], "kv:several/")).isZero();
    assertThat(cluster.get("several/one.txt")).isEqualTo("1");
    assertThat(cluster.get("several/two.txt")).isEqualTo("2");
    assertThat(cluster.get("several/folder/three.txt")).isEqualTo("3");

    assertThat(run("cp", sources[0], sources[1], "kv:several")).isEqualTo(CommandFailure.USAGE);
    assertThat(cluster.messages()).contains("kv:several/");
  }

  @Test
  void keysThatAreNoFilesAreNamedAndLeftOut() throws IOException {
    for (String key : List.of("odd/../../out", "odd//x", "odd/fine", "odd/link/new/x")) {
      cluster.put(key, "x");
    }
    Path outside = Files.createDirectory(directory.resolve("outside"));
    Path target = Files.createDirectory(directory.resolve("target"));
    Files.createSymbolicLink(target.resolve("link"), outside);

    assertThat(run("cp", "kv:odd", target.toString())).isEqualTo(CommandFailure.FAILED);

    assertThat(cluster.messages())
        .contains("kv:odd/../../out: ", "kv:odd//x: ", "kv:odd/link/new/x: ", "1 copied");
    assertThat(target.resolve("fine")).hasContent("x");
    assertThat(outside).isEmptyDirectory();
  }

  @Test
  void deletingAFolderHasToBeMeant() throws IOException {
    write("old/a", "a");
    assertThat(run("cp", directory.resolve("old").toString(), "kv:old")).isZero();
    assertThat(run("rm", "--yes", "kv:old/")).isZero();
    assertThat(run("rm", "kv:old")).isEqualTo(CommandFailure.NOT_FOUND);
    assertThat(cluster.messages()).contains("kv:old/");
    assertThat(run("cp", "kv:old", directory.toString())).isEqualTo(CommandFailure.NOT_FOUND);
    assertThat(run("cp", "here", "there")).isEqualTo(CommandFailure.USAGE);
  }

  @Test
  void aSharedUrlOpensTheKey() {
    cluster.put("to all/ä.txt", "x");
    assertThat(run("share", "kv:to all/ä.txt")).isZero();
    assertThat(cluster.out().strip()).endsWith("/kv/to%20all/%C3%A4.txt");
    assertThat(cluster.messages()).contains("never expires");
    assertThat(run("share", "--for=2months", "kv:to all/ä.txt")).isEqualTo(CommandFailure.USAGE);
    assertThat(run("share", "kv:nothing")).isEqualTo(CommandFailure.NOT_FOUND);
    assertThat(cluster.messages()).contains("There is no object under this key.");
  }

  @Test
  void statusSaysWhetherAllIsWell() {
    assertThat(run("status")).isZero();
    assertThat(cluster.out()).contains("machine").doesNotContain("slots", "127.0.0.1:");
    assertThat(run("status", "--details")).isZero();
    assertThat(cluster.out())
        .contains("All objects can be read and written.", "http://127.0.0.1:")
        .contains("Disk 0: no complete check of all data is known")
        .containsPattern("Disk 0: .*B objects, .*B kept for undo, 0 B logs, .*B being freed");
    assertThat(run("status", "--json")).isZero();
    assertThat(cluster.out()).startsWith("{\"problems\":[]");
  }

  @Test
  void statusNamesWhatIsWrong() {
    assertThat(cluster.client().send("POST", "/close").status()).isEqualTo(200);
    try {
      assertThat(run("status")).isNotZero();
      assertThat(cluster.messages())
          .contains(
              "The server's catalog is closed. Restart the server to open it. POST / does that, too.");
    } finally {
      assertThat(cluster.client().send("POST", "/").status()).isEqualTo(200);
      await().until(() -> cluster.client().send("GET", "/ready").status() == 200);
    }
  }

  @ParameterizedTest
  @CsvSource({"a\\b, /kv/a%5Cb", "s/../f, /kv?key=s%2F..%2Ff"})
  void aSharedUrlNamesNoOtherKey(String key, String target) {
    cluster.put(key, "x");
    assertThat(run("share", "kv:" + key)).isZero();
    assertThat(cluster.out().strip()).endsWith(target);
  }
}
