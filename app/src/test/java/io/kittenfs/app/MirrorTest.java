package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.common.base.Joiner;
import com.google.common.collect.ObjectArrays;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.model.Key;
import io.kittenfs.model.PartKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code kittenfs mirror} makes a copy equal, and deletes from it only for a good reason. */
class MirrorTest {
  @AutoClose private static OneMachine first;
  @AutoClose private static OneMachine second;
  @TempDir private Path copy;

  @BeforeAll
  static void start(@TempDir Path one, @TempDir Path other) throws IOException {
    first = new OneMachine(one);
    second = new OneMachine(other);
  }

  @BeforeEach
  void fill() {
    first.clear();
    second.clear();
    List.of("m/a", "m/b/c", "m2").forEach(key -> first.put(key, key));
  }

  private int mirror(OneMachine source, String... flags) {
    return source.run(
        ObjectArrays.concat(new String[] {"mirror", "kv:m", copy.toString()}, flags, String.class));
  }

  private List<String> files() {
    return FilesBelow.list(copy).stream()
        .map(file -> Joiner.on('/').join(copy.relativize(file)))
        .filter(name -> !name.startsWith("."))
        .sorted()
        .toList();
  }

  @Test
  void aClusterGetsFieldsAndTimesAndThenOnlyChanges() {
    Map<String, String> to = Map.of("KITTEN_TO_URL", "http://localhost:" + second.client().port());
    first.put(
        "m/form",
        "value=" + "x".repeat(100_000),
        "Kitten-Body: raw",
        "Content-Type: application/x-www-form-urlencoded",
        "Content-Encoding: gzip",
        "Kitten-Metadata: cat",
        "Kitten-MD5: yes");
    assertThat(first.run(to, "mirror", "kv:m/", "kv:x/")).as(first::messages).isZero();
    first.client().send("PATCH", "/kv/m/form?ttl=1d");
    first.client().send("DELETE", "/kv/m/a");
    assertThat(first.run(to, "mirror", "--delete", "kv:m/", "kv:x/")).isZero();
    assertThat(first.messages()).startsWith("1 copied, 1 deleted, 0 failed");
    for (String field :
        List.of(
            "Content-Type",
            "Content-Encoding",
            "Kitten-Metadata",
            "Kitten-MD5",
            "Expires",
            "Last-Modified",
            "Repr-Digest")) {
      assertThat(second.client().send("GET", "/kv/x/form").header(field))
          .isNotNull()
          .isEqualTo(first.client().send("GET", "/kv/m/form").header(field));
    }
    assertThat(first.run(to, "mirror", "--reset", "--delete", "kv:m/", "kv:x/")).isZero();
    assertThat(first.messages()).startsWith("0 copied, 0 deleted");
    assertThat(second.run(to, "mirror", "kv:x/", "kv:x/y/")).isEqualTo(2);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void anUnreadableFolderIsNamedAndSkipped() throws IOException {
    Path closed = Files.createDirectories(copy.resolve("lost+found"));
    Files.setPosixFilePermissions(closed, Set.of());
    assertThat(mirror(first, "--delete")).as(first::messages).isZero();
    assertThat(closed).exists();
    assumeThat(Files.isReadable(closed)).as("root reads all").isFalse();
    assertThat(first.messages()).contains("lost+found: permission denied");
  }

  @Test
  void itDeletesOnlyWhenAskedAlsoWhatItHasSkipped() {
    assertThat(mirror(first, "--delete")).isZero();
    first.client().send("DELETE", "/kv/m/a");
    assertThat(mirror(first)).isZero();
    assertThat(files()).containsExactly("a", "b/c");
    first.client().send("DELETE", "/kv/m/b/c");
    first.put("m/b", "now a file");
    assertThat(mirror(first, "--delete")).as(first::messages).isZero();
    assertThat(files()).containsExactly("b");
  }

  @Test
  void aNewOrEmptySourceDeletesNothing() {
    assertThat(mirror(first)).isZero();
    assertThat(mirror(second, "--delete")).isEqualTo(3);
    assertThat(mirror(second, "--delete", "--reset")).isEqualTo(3);
    second.put("m/new", "new");
    assertThat(mirror(second, "--delete")).isOne();
    assertThat(second.messages()).contains("another store");
    assertThat(files()).containsExactly("a", "b/c");
    assertThat(mirror(second, "--delete", "--reset")).isZero();
    assertThat(files()).containsExactly("new");
  }

  @Test
  void aKeyThatCannotBeAFileFailsEachRunButStopsNoOther() {
    first.put("m/../out", "x");
    assertThat(mirror(first)).isOne();
    assertThat(mirror(first)).isOne();
    assertThat(first.messages()).startsWith("kv:m/../out: cannot be a file");
    assertThat(files()).containsExactly("a", "b/c");
    first.client().send("DELETE", "/kv?key=m/../out");
    assertThat(mirror(first)).isZero();
  }

  @Test
  void anUnfinishedUploadIsLeftOut() {
    String upload = PartKey.PREFIX + "a".repeat(32);
    first.put(upload, "box/large");
    first.put(upload + "/00001-7", "part");
    assertThat(first.run("mirror", "kv:", copy.toString())).as(first::messages).isZero();
    assertThat(copy.resolve(upload)).doesNotExist();
  }

  @Test
  void aKeyThatBecomesTooLongIsNamed() {
    first.put("k".repeat(Key.MAX_BYTES), "x");
    Map<String, String> to = Map.of("KITTEN_TO_URL", "http://localhost:" + second.client().port());
    assertThat(first.run(to, "mirror", "kv:", "kv:x/")).isOne();
    assertThat(first.messages()).contains("1 to 1088 bytes", "3 copied");
  }
}
