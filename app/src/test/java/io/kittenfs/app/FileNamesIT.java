package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A key fails by name if the file system would change its name, or take it for another. */
class FileNamesIT {
  @AutoClose private static OneMachine cluster;
  private final CommandRun command = new CommandRun(cluster);

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    cluster = new OneMachine(data);
  }

  @BeforeEach
  void clear() {
    cluster.clear();
  }

  private Path copyOn(String system) {
    command.files =
        Jimfs.newFileSystem(
            switch (system) {
              case "windows" -> Configuration.windows();
              case "macos" -> Configuration.osX();
              default -> Configuration.unix();
            });
    return command.files.getPath("copy");
  }

  /** Each file as its name, an equals sign, and its content. */
  private static List<String> files(Path copy) throws IOException {
    try (Stream<Path> all = Files.walk(copy)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> !file.endsWith(".kittenfs-mirror"))
          .map(file -> copy.relativize(file).toString().replace('\\', '/') + "=" + text(file))
          .toList();
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "windows,Readme,README",
    "windows,Dir/a,dir/b",
    "macos,Readme,README",
    "macos,Dir/a,dir/a",
    "macos,\u00e9,e\u0301"
  })
  void ofTwoNamesThatCollideOneFails(String system, String one, String other) throws IOException {
    cluster.put("h/" + one, one);
    cluster.put("h/" + other, other);
    for (String name : List.of("cp", "mirror")) {
      Path copy = copyOn(system);
      for (int run = 0; run < 2; run++) {
        assertThat(command.run(name, "kv:h/", copy)).isOne();
        assertThat(command.messages).startsWith("kv:h/").contains("1 failed");
        assertThat(files(copy)).singleElement().isIn(one + "=" + one, other + "=" + other);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"cp", "mirror"})
  void namesThatWindowsChangesFail(String name) throws IOException {
    List<String> odd = List.of("x.", "x ", "C:x", "a:b", "CON", "nul.txt", "d./x", "a\\b", "\\x");
    odd.forEach(key -> cluster.put("h/" + key, key));
    cluster.put("h/x", "x");
    Path copy = copyOn("windows");
    assertThat(command.run(name, "kv:h/", copy)).isOne();
    assertThat(odd)
        .allSatisfy(
            key -> assertThat(command.messages).contains("kv:h/" + key + ": cannot be a file"));
    assertThat(files(copy)).containsExactly("x=x");
    assertThat(command.run(name, "kv:h/", copyOn("linux"))).as(() -> command.messages).isZero();
  }

  @Test
  void aMirrorDeletesOnlyTheFileOfTheKey() throws IOException {
    Path copy = copyOn("windows");
    cluster.put("h/Readme", "1");
    assertThat(command.run("mirror", "--delete", "kv:h/", copy)).isZero();
    cluster.put("h/readme", "2");
    cluster.put("h/README", "3");
    assertThat(command.run("mirror", "--delete", "kv:h/", copy)).isOne();
    cluster.send("DELETE", "/kv/h/readme", "");
    assertThat(command.run("mirror", "--delete", "kv:h/", copy)).isOne();
    assertThat(files(copy)).containsExactly("Readme=1");
    cluster.send("DELETE", "/kv/h/Readme", "");
    assertThat(command.run("mirror", "--delete", "kv:h/", copy)).isZero();
    assertThat(files(copy)).containsExactly("README=3");
  }
}
