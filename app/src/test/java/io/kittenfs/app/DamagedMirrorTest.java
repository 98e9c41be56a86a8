package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import io.kittenfs.fixture.Effort;
import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each run of a mirror repairs what others have done to the copy. */
class DamagedMirrorTest {
  private static final List<String> NAMES =
      IntStream.range(0, 20).mapToObj(number -> "d" + number % 3 + "/" + number).toList();

  @AutoClose private static OneMachine source;
  @TempDir private Path copy;
  private final Random random = new Random(Effort.seed());

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    source = new OneMachine(data);
    NAMES.forEach(name -> source.put("box/" + name, name));
  }

  private String mirror(String... flags) {
    String[] command = {"mirror", "kv:box/", copy.toString()};
    assertThat(source.run(ObjectArrays.concat(command, flags, String.class)))
        .as(source::messages)
        .isZero();
    return source.messages();
  }

  @Test
  void aDeletedAndAnOverwrittenFile() throws IOException {
    mirror();
    Files.delete(copy.resolve("d0/0"));
    Files.writeString(copy.resolve("d1/1"), "ruin");
    Path foreign = Files.writeString(copy.resolve("d1/foreign"), "x");

    mirror("--dry-run");
    assertThat(source.out().lines())
        .containsExactlyInAnyOrder("would copy kv:box/d0/0", "would copy kv:box/d1/1");
    assertThat(mirror()).startsWith("2 copied, 0 deleted, 0 failed");
    assertThat(copy.resolve("d0/0")).hasContent("d0/0");
    assertThat(copy.resolve("d1/1")).hasContent("d1/1");
    assertThat(foreign).exists();
    assertThat(mirror()).startsWith("0 copied");
  }

  @Test
  void anyDamageToAFolder() throws IOException {
    mirror("--delete");
    Map<Path, String> intact = files();

    for (int round = 0; round < 5; round++) {
      for (String name : NAMES) {
        damage(copy.resolve(name));
      }
      mirror("--delete");
      assertThat(files()).isEqualTo(intact);
    }
  }

  private void damage(Path file) throws IOException {
    FileTime time = Files.getLastModifiedTime(file);
    switch (random.nextInt(10)) {
      case 0 -> Files.delete(file);
      case 1 -> Files.writeString(file, "x".repeat((int) Files.size(file)));
      case 2 -> Files.setLastModifiedTime(Files.writeString(file, ""), time);
      case 3 -> Files.setLastModifiedTime(file, FileTime.fromMillis(0));
      case 4 -> Files.move(file, file.resolveSibling(file.getFileName() + ".locked"));
      case 5 -> {
        Files.delete(file);
        Files.writeString(Files.createDirectory(file).resolve("inner"), "x");
      }
      default -> {}
    }
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> all = new TreeMap<>();
    for (Path file : FilesBelow.list(copy)) {
      if (!file.getFileName().toString().startsWith(".")) {
        all.put(file, Files.readString(file) + Files.getLastModifiedTime(file));
      }
    }
    return all;
  }

  @Test
  void damageInASecondStore() throws IOException {
    try (OneMachine second = new OneMachine(copy)) {
      Map<String, String> to = Map.of("KITTEN_TO_URL", CommandRun.url(second));
      String[] command = {"mirror", "--delete", "kv:box/", "kv:copy/"};
      assertThat(source.run(to, command)).isZero();
      second.send("DELETE", "/kv/copy/d0/0", "");
      second.put("copy/d1/1", "ruin");
      second.send("PATCH", "/kv/copy/d2/2?ttl=1h", "");
      second.put("copy/foreign", "x");

      assertThat(source.run(to, command)).isZero();

      assertThat(source.messages()).startsWith("3 copied, 1 deleted, 0 failed");
      NAMES.forEach(name -> assertThat(second.get("copy/" + name)).isEqualTo(name));
      assertThat(second.send("GET", "/kv/copy/d2/2", "").header("Expires")).isNull();
    }
  }
}
