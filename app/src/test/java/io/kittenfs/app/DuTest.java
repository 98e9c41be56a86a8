package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sizes of {@code du} add up to the usage of a bucket. */
class DuTest {
  @AutoClose private static Owner owner;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    owner = new Owner(data);
  }

  @Test
  void duLeavesInternalKeysOut() {
    owner.run("bucket create marked");
    owner.machine.put("marked/a", "meow");
    assertThat(owner.run("du kv:.s3/")).contains("kv:.s3/");
    assertThat(owner.run("du")).contains("kv:marked/").doesNotContain(".s3");
  }

  @Test
  void duCountsOldVersionsInTheirFolders() {
    owner.run("bucket create used --versions");
    List.of("a/gone", "b/kept", "c/back", "top", "z/gone")
        .forEach(key -> owner.machine.put("used/" + key, "meow"));
    List.of("b/kept", "top").forEach(key -> owner.machine.put("used/" + key, "1"));
    List.of("a/gone", "c/back", "z/gone").forEach(key -> owner.run("rm kv:used/" + key));
    owner.run("undo kv:used/c/back");

    assertThat(owner.run("du -b kv:used").lines().limit(5))
        .containsExactly(
            "4\t0\tkv:used/a/",
            "5\t1\tkv:used/b/",
            "4\t1\tkv:used/c/",
            "4\t0\tkv:used/z/",
            "22\t3\tkv:used");
    assertThat(owner.machine.send("GET", "/kv:buckets/used", "").json().at("/usage/bytes").asInt())
        .isEqualTo(22);
    assertThat(owner.run("du kv:used/top")).contains("5 B", "(4 B in old versions)");
  }
}
