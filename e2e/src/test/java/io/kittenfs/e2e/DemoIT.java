package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.http.RawClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kittenfs demo} loses nothing when a worker is killed, and leaves nothing behind. */
class DemoIT {
  private static final Pattern PAGE = Pattern.compile("http://127\\.0\\.0\\.1:([0-9]+)/demo$");

  @TempDir private Path directory;
  private Process demo;
  private RawClient page;

  @BeforeEach
  void start() throws IOException {
    ProcessBuilder command =
        AppJar.command(Map.of("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + directory), "demo");
    demo = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    BufferedReader output = demo.inputReader();
    StringBuilder all = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      all.append(line).append('\n');
      Matcher url = PAGE.matcher(line);
      if (url.find()) {
        page = new RawClient(Integer.parseInt(url.group(1)));
        return;
      }
    }
    throw new AssertionError("The demo ended: " + all);
  }

  @AfterEach
  void stop() {
    demo.destroyForcibly();
  }

  private JsonNode state() {
    return page.send("GET", "/state").json();
  }

  private long count(String name) {
    return state().path("writes").path(name).asLong(-1);
  }

  private boolean isRunning(int worker) {
    return state().path("workers").path(worker).path("running").asBoolean();
  }

  @Test
  void aKilledWorkerLosesNothingAndComesBack() throws Exception {
    await().until(() -> count("compared") > 0);
    List<ProcessHandle> nodes = demo.children().toList();
    assertThat(nodes).hasSize(4);
    int port = state().path("workers").path(1).path("port").asInt();

    assertThat(page.send("POST", "/kill/" + port).status()).isEqualTo(200);

    assertThat(isRunning(1)).isFalse();
    assertThat(nodes).filteredOn(ProcessHandle::isAlive).hasSize(3);
    assertThat(page.send("POST", "/kill/" + (port + 1)).status()).isEqualTo(409);
    long before = count("acknowledged");
    await().until(() -> isRunning(1));
    await().until(() -> count("compared") > before);
    assertThat(count("lost")).isZero();

    List<ProcessHandle> last = demo.children().toList();
    demo.destroy();
    assertThat(demo.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(last).hasSize(4).noneMatch(ProcessHandle::isAlive);
    try (var left = Files.list(directory)) {
      assertThat(left).noneMatch(file -> file.getFileName().toString().startsWith("kittenfs-demo"));
    }
  }
}
