package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.e2e.dev.SharedCluster;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What only a process of {@code kittenfs} shows: its arguments, its output and its rights. */
class ClientCommandsIT {
  @RegisterExtension static final SharedCluster CLUSTER = SharedCluster.guarded();

  @TempDir private Path directory;

  private ProcessBuilder command(String token, String... arguments) {
    return AppJar.command(
            Map.of("KITTEN_URL", CLUSTER.get().master().url(), "KITTEN_TOKEN", token), arguments)
        .directory(directory.toFile());
  }

  private static String token(String right) {
    String wanted =
        "{\"name\": \"%s\", \"rights\": [\"%1$s\"], \"prefixes\": [\"inbox/\"]}".formatted(right);
    return CLUSTER.get().master().send("POST", "/tokens", wanted).json().path("token").asText();
  }

  @Test
  void tokensForOneFolderCopyAFileWithAnAtSign() throws Exception {
    Files.writeString(directory.resolve("@list"), "meant");
    Files.writeString(directory.resolve("list"), "other");

    EndedProcess up = EndedProcess.of(command(token("write"), "cp", "@list", "kv:inbox/"));
    EndedProcess down = EndedProcess.of(command(token("read"), "cp", "kv:inbox", "back"));

    assertThat(up.exitCode()).as(up.output()).isZero();
    assertThat(down.exitCode()).as(down.output()).isZero();
    assertThat(directory.resolve("back/@list")).hasContent("meant");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cp kv:printed -", "ls", "backup -"})
  @EnabledOnOs(OS.LINUX)
  void outputThatCannotBeWrittenIsAFailure(String line) throws Exception {
    CLUSTER.get().master().send("PUT", "/kv/printed", "x");
    Process process =
        command(GuardedRoutes.SECRET, line.split(" "))
            .redirectOutput(new File("/dev/full"))
            .start();

    assertThat(process.getErrorStream())
        .asString(StandardCharsets.UTF_8)
        .contains("Standard output cannot be written");
    assertThat(process.waitFor()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "status, 141",
    "ls -r, 141",
    "cat kv:printed, 141",
    "backup -, 1",
    "token create piped, 1"
  })
  @EnabledOnOs(OS.LINUX)
  void aClosedPipeIsReportedOnlyIfSomethingIsLost(String line, int exitCode) throws Exception {
    CLUSTER.get().master().send("PUT", "/kv/printed", "x");
    ProcessBuilder builder = command(GuardedRoutes.SECRET, line.split(" "));
    // The command starts only when its input ends, so the pipe is closed by then.
    List<String> waiting = new ArrayList<>(List.of("sh", "-c", "read -r line; exec \"$@\"", "sh"));
    waiting.addAll(builder.command());
    Process process = builder.command(waiting).start();
    process.getInputStream().close();
    process.getOutputStream().close();

    assertThat(process.getErrorStream())
        .asString(StandardCharsets.UTF_8)
        .matches(exitCode == 1 ? "(?s).*its reader has ended.*" : "");
    assertThat(process.waitFor()).isEqualTo(exitCode);
  }
}
