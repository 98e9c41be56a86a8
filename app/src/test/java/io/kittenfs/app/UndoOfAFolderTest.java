package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The undo of a deleted folder leaves out what was deleted before, on purpose. */
class UndoOfAFolderTest {
  @AutoClose private static OneMachine machine;
  @AutoClose private final Shell shell = new Shell(machine);

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
  }

  private void run(String line) {
    assertThat(shell.run(line, "y\n")).as(shell::messages).isZero();
  }

  private static List<String> keys(String bucket) {
    return machine.send("GET", "/kv?prefix=" + bucket + "/", "").json().findValuesAsText("key");
  }

  @ParameterizedTest
  @CsvSource({
    "plain, '', ' --yes'",
    "plain-asked, '', ''",
    "versioned, ' --versions', ' --yes'",
    "locked, ' --lock 1d', ' --yes --exclude=x'"
  })
  void earlierDeletionsAreOfferedSeparately(String bucket, String settings, String flags) {
    run("bucket create " + bucket + settings);
    for (String name : List.of("a", "draft", "salaries", "secret/1")) {
      machine.put(bucket + "/dir/" + name, name);
    }
    String folder = "kv:" + bucket + "/dir/";
    run("rm " + folder + "salaries");
    run("mv " + folder + "draft " + folder + "final");
    run("rm --yes " + folder + "secret/");
    run("rm " + folder + flags);

    run("undo " + folder);
    assertThat(keys(bucket)).containsExactly(bucket + "/dir/a", bucket + "/dir/final");
    assertThat(shell.messages()).contains("Restored 2 objects.", "deleted earlier");

    Matcher advice = Pattern.compile("`kittenfs (undo .*)`").matcher(shell.messages());
    assertThat(advice.find()).isTrue();
    run(advice.group(1).replace("'", ""));
    assertThat(keys(bucket)).contains(bucket + "/dir/salaries", bucket + "/dir/secret/1");
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 1_002})
  void theLastDeletionMayBeLongerThanAPage(int count) {
    String bucket = "long" + count;
    List<String> lines =
        IntStream.range(0, count)
            .mapToObj(number -> "{\"put\": \"%s/%d\", \"value\": \"\"}".formatted(bucket, number))
            .toList();
    Lists.partition(lines, 500)
        .forEach(part -> machine.send("POST", "/kv:batch", String.join("\n", part)));
    run("rm kv:" + bucket + "/0");
    run("rm --yes kv:" + bucket + "/");

    run("undo kv:" + bucket + "/");
    assertThat(shell.messages())
        .contains(
            "Restored %,d objects.".formatted(count - 1), "1 object that was deleted earlier");
  }

  @Test
  void aServerThatRefusesTheParameterGetsTheKeys() {
    List.of("a", "b").forEach(name -> machine.put("old/" + name, name));
    run("rm kv:old/a");
    run("rm --yes kv:old/");
    shell.connectThrough(chain -> {
      String url = chain.request().url().toString().replace("last=", "unknown=");
      return chain.proceed(chain.request().newBuilder().url(url).build());
    });

    run("undo kv:old/");
    assertThat(keys("old")).containsExactly("old/b");
    assertThat(shell.messages()).contains("1 object that was deleted earlier");
  }

  @Test
  void theRouteBringsBackAllUnlessAskedForTheLast() {
    List.of("a", "b", "c").forEach(name -> machine.put("route/" + name, name));
    machine.send("DELETE", "/kv/route/a", "");
    machine.send("DELETE", "/kv?prefix=route/", "");

    String route = "/kv:undo?prefix=route/&dry_run=true";
    assertThat(machine.send("POST", route, "").json().path("keys").asInt()).isEqualTo(3);
    assertThat(machine.send("POST", route + "&last=true", "").json().path("keys").asInt())
        .isEqualTo(2);
    assertThat(machine.send("POST", route + "&last=true&since=1h", "").status()).isEqualTo(400);
  }

  @Test
  void aBucketThatALockKeepsNamesTheLock() {
    run("bucket create kept --lock 1d");
    machine.put("kept/a", "meow");
    run("rm kv:kept/a");

    assertThat(shell.run("bucket rm kept")).isEqualTo(1);
    assertThat(shell.messages()).contains("a lock keeps");
  }
}
