package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.commands.CommandFailure;
import io.kittenfs.fixture.BitRot;
import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import okhttp3.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code diff} prints, what it reads, and that it never calls the unknown equal. */
class DiffTest {
  @AutoClose private static OneMachine machine;
  @AutoClose private final Shell shell = new Shell(machine);

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
  }

  @BeforeEach
  void empty() {
    machine.clear();
    shell.set("AWS_ACCESS_KEY_ID", "any");
    shell.set("AWS_SECRET_ACCESS_KEY", "any");
  }

  private List<String> diff(int exitCode, String arguments) {
    String line = "diff " + arguments.replace("s3:", "s3:" + CommandRun.url(machine) + "/");
    assertThat(shell.run(line)).as(() -> shell.lines() + shell.messages()).isEqualTo(exitCode);
    return shell.lines();
  }

  @Test
  void eachDifferenceHasALine() {
    machine.put("one/bytes", "abc");
    machine.put("two/bytes", "abd");
    machine.put("one/fields", "", "Kitten-Tags: color=red", "Content-Language: en");
    machine.put("two/fields", "", "Kitten-Metadata: owner=ann", "Content-Language: de");
    machine.put("one/left", "");
    machine.put("one/size", "a");
    machine.put("two/size", "ab");

    assertThat(diff(1, "kv:one kv:two/"))
        .containsExactly(
            "bytes: the content differs",
            "fields: header content-language is \"en\" in kv:one, but \"de\" in kv:two/",
            "fields: header x-amz-meta-owner is not set in kv:one, but \"ann\" in kv:two/",
            "fields: tag color is \"red\" in kv:one, but not set in kv:two/",
            "left: object only in kv:one",
            "size: size is \"1\" in kv:one, but \"2\" in kv:two/");
    assertThat(diff(1, "--json --contents-only kv:one kv:two"))
        .containsExactly(
            "{\"name\":\"bytes\",\"what\":\"content\"}",
            "{\"name\":\"left\",\"what\":\"presence\",\"first\":\"object\"}",
            "{\"name\":\"size\",\"what\":\"size\",\"first\":\"1\",\"second\":\"2\"}");
    assertThat(shell.messages()).startsWith("3 differences in names and contents.");
  }

  @Test
  void aMissingOldVersionHasOneLine() {
    for (String bucket : List.of("full", "gap")) {
      assertThat(shell.run("bucket create --versions " + bucket)).isZero();
    }
    List.of("1", "2", "3", "4").forEach(text -> machine.put("full/a", text));
    List.of("1", "2", "4").forEach(text -> machine.put("gap/a", text));
    String id =
        machine.send("GET", "/kv:versions/full/a", "").json().at("/versions/1/version").asText();

    for (String sides : List.of("kv:full kv:gap", "kv:gap kv:full")) {
      assertThat(diff(1, sides))
          .containsExactly("a (version " + id + "): old version only in kv:full");
    }
  }

  @Test
  void storedDigestsSpareTheReading() throws IOException {
    shell.write("files/a", "text");
    machine.put("box/a", "text", "Kitten-MD5: wanted");
    List<Request> requests = new CopyOnWriteArrayList<>();
    shell.connectThrough(chain -> {
      requests.add(chain.request());
      return chain.proceed(chain.request());
    });

    for (String sides : List.of("files kv:box", "s3:box files", "kv:box s3:box")) {
      assertThat(diff(0, sides)).isEmpty();
      assertThat(shell.messages()).contains("1 by a stored digest, 0 by reading");
    }
    assertThat(requests)
        .noneMatch(it -> it.method().equals("GET") && it.header("If-Match") != null);

    assertThat(diff(0, "--read-all kv:box s3:box")).isEmpty();
    assertThat(shell.messages()).contains("0 by a stored digest, 1 by reading");
  }

  @Test
  void equalEtagsOfPartsProveNothing() {
    String etag = "0".repeat(32) + "-2";
    machine.put("one/a", "abc", "Kitten-Parts-MD5: " + etag);
    machine.put("two/a", "abd", "Kitten-Parts-MD5: " + etag);

    for (String sides : List.of("s3:one kv:two", "s3:one s3:two")) {
      assertThat(diff(1, sides)).containsExactly("a: the content differs");
    }
  }

  @Test
  void aFolderHasWhatCpWouldUpload() throws IOException {
    shell.write("files/a", "text");
    shell.write("files/.kittenfs-mirror", "state");
    Files.createSymbolicLink(shell.file("files/link"), shell.file("a"));
    Files.createDirectories(shell.file("files/marked"));
    Files.createDirectories(shell.file("files/unmarked"));
    assertThat(shell.run("cp files kv:box")).isZero();
    machine.put("box/marked/", "");
    assertThat(diff(0, "files kv:box")).isEmpty();

    List.of("box/../files/a", "box//a", "box/unmarked/").forEach(key -> machine.put(key, "text"));
    machine.put("box/absent/", "");
    assertThat(diff(1, "files kv:box"))
        .containsExactly(
            "../files/a: object only in kv:box",
            "/a: object only in kv:box",
            "absent/: object only in kv:box",
            "unmarked/: object only in kv:box");
  }

  @Test
  void whatIsBehindALinkToAFolderIsUnknown() throws IOException {
    shell.write("elsewhere/a", "text");
    shell.write("files/link.txt", "text");
    Files.createSymbolicLink(shell.file("files/link"), shell.file("../elsewhere"));
    List.of("box/link/a", "box/link.txt").forEach(key -> machine.put(key, "text"));

    for (String sides : List.of("files kv:box", "kv:box files")) {
      assertThat(diff(1, sides)).singleElement().asString().startsWith("link: not compared: ");
      assertThat(shell.messages()).contains("0 differences", "1 object could not be compared");
    }
  }

  @Test
  void aSideThatIsMissingIsNotEmpty() throws IOException {
    Files.createDirectory(shell.file("empty"));
    assertThat(shell.run("bucket create hollow")).isZero();

    for (String side : List.of("absent", "kv:absent", "kv:hollow/a", "s3:absent", "s3:hollow/a")) {
      for (String sides : List.of("empty " + side, side + " kv:hollow")) {
        assertThat(diff(CommandFailure.NOT_FOUND, sides)).isEmpty();
      }
    }
    assertThat(diff(0, "empty kv:hollow")).isEmpty();
    assertThat(diff(0, "s3:hollow kv:hollow")).isEmpty();
    assertThat(diff(0, "s3: kv:")).isEmpty();
  }

  @Test
  void whatChangesMeanwhileIsNotCompared() throws IOException {
    shell.write("files/a", "text");
    machine.put("box/a", "text");
    shell.connectThrough(chain -> {
      if (chain.request().header("If-Match") != null) {
        machine.put("box/a", "next");
      }
      return chain.proceed(chain.request());
    });

    assertThat(diff(1, "--read-all files kv:box"))
        .containsExactly("a: not compared: it has changed since it was listed.");
  }

  @Test
  void aContinuedRunRemembersTheDifferencesBeforeIt() throws IOException {
    IntStream.range(0, 6)
        .forEach(n -> {
          machine.put("one/" + n, "text");
          machine.put("two/" + n, n == 1 ? "next" : "text");
        });
    shell.connectThrough(chain -> {
      if ("one/3".equals(chain.request().url().queryParameter("key"))) {
        throw new IOException("lost");
      }
      return chain.proceed(chain.request());
    });
    assertThat(diff(CommandFailure.UNAVAILABLE, "--cursor place kv:one kv:two"))
        .containsExactly("1: the content differs");
    shell.connectThrough(chain -> chain.proceed(chain.request()));

    shell.write("notes", "mine");
    for (String other :
        List.of("place kv:two kv:one", "place --read-all kv:one kv:two", "notes kv:one kv:two")) {
      assertThat(diff(CommandFailure.USAGE, "--cursor " + other)).isEmpty();
    }
    assertThat(shell.file("notes")).hasContent("mine");

    assertThat(diff(1, "--cursor place kv:one kv:two")).isEmpty();
    assertThat(shell.messages()).contains(" at 3.", "1 difference in", "5 contents are equal");
    assertThat(shell.file("place")).doesNotExist();
  }

  @Test
  void aDamagedObjectIsNotEqualOnceItWasRead(@TempDir Path data) throws IOException {
    try (OneMachine rotting = new OneMachine(data);
        Shell user = new Shell(rotting)) {
      user.write("files/a", "0123456789".repeat(10_000));
      assertThat(user.run("cp files kv:box")).isZero();
      FilesBelow.list(data).stream()
          .filter(file -> file.toString().contains("blobs"))
          .forEach(BitRot::flip);

      assertThat(user.run("diff --read-all files kv:box")).as(user::messages).isOne();
      assertThat(user.lines()).singleElement().asString().contains("a: not compared", "damaged");

      await().until(() -> rotting.send("GET", "/problems", "").text().contains("values-damaged"));
      for (String line : List.of("diff files kv:box", "diff kv:box kv:box")) {
        assertThat(user.run(line)).isOne();
        assertThat(user.lines()).singleElement().asString().contains("a: not compared", "damaged");
      }
    }
  }
}
