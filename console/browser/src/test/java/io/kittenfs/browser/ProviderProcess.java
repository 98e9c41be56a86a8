package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ObjectArrays;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** An installed identity provider on loopback, which a script of bash starts. */
final class ProviderProcess implements AutoCloseable {
  private final int port = LeasedPorts.next();
  private final Process process;

  /**
   * Skips the test if the program is missing.
   *
   * @param script finds its port in PORT
   * @param readyPath answers 200 once it has started
   */
  ProviderProcess(Path directory, String program, String script, String readyPath)
      throws IOException, InterruptedException {
    assumeTrue(
        new ProcessBuilder("bash", "-c", "type -P " + program).start().waitFor() == 0,
        program + " is not installed");
    Path log = directory.resolve("provider.log");
    ProcessBuilder command =
        new ProcessBuilder("bash", "-euc", script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    command.environment().putAll(Map.of("PORT", "" + port, "HOME", directory.toString()));
    process = command.start();
    try {
      await()
          .atMost(Duration.ofMinutes(5))
          .pollInterval(Duration.ofMillis(500))
          .ignoreException(UncheckedIOException.class)
          .until(() -> !process.isAlive() || send("GET", readyPath, "").status() == 200);
      assertThat(process.isAlive()).as("%s", Files.readString(log)).isTrue();
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  /** Sends a body of JSON, or else a form. */
  Reply send(String method, String path, String body, String... headers) {
    return new RawClient(port)
        .stayingOpen()
        .sendText(
            method,
            path,
            body,
            ObjectArrays.concat(
                headers,
                new String[] {
                  "Host: 127.0.0.1:" + port,
                  "Content-Type: application/"
                      + (body.startsWith("{") ? "json" : "x-www-form-urlencoded")
                },
                String.class));
  }

  /** The same for a request that must succeed. */
  @CanIgnoreReturnValue
  Reply order(String method, String path, String body, String... headers) {
    Reply answer = send(method, path, body, headers);
    assertThat(answer.status()).as(answer.text()).isBetween(200, 204);
    return answer;
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
