package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ObjectArrays;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.Reply;
import io.kittenfs.wire.WireJson;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;

/** Has a store with a secret, and runs commands there with an admin token. */
final class Owner implements Closeable {
  final OneMachine machine;
  final CommandRun commands;

  Owner(Path data) throws IOException {
    this(data, Map.of());
  }

  Owner(Path data, Map<String, String> settings) throws IOException {
    machine =
        new OneMachine(Files.createDirectories(data), Optional.of(GuardedRoutes.SECRET), settings);
    commands = new CommandRun(machine);
    commands.environment.put("KITTEN_TOKEN", token("owner", "admin"));
  }

  /** A time after all changes so far, and before all later ones. */
  static String now() {
    Instant time = Instant.now().plusMillis(2);
    Awaitility.await()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> Instant.now().isAfter(time.plusMillis(2)));
    return time.toString();
  }

  String token(String name, String right) {
    return machine
        .send(
            "POST",
            "/tokens",
            WireJson.text(Map.of("name", name, "rights", List.of("read", right))))
        .json()
        .path("token")
        .asText();
  }

  /**
   * Runs a command line without quotes, requires an exit code, and returns all that it has printed.
   */
  @CanIgnoreReturnValue
  String run(int exitCode, String line) {
    assertThat(commands.run((Object[]) line.split(" ", -1)))
        .as(() -> line + ": " + commands.messages)
        .isEqualTo(exitCode);
    return commands.out + commands.messages;
  }

  @CanIgnoreReturnValue
  String run(String line) {
    return run(0, line);
  }

  @CanIgnoreReturnValue
  Reply send(String token, String method, String target, String body, String... headers) {
    return machine
        .client()
        .sendText(method, target, body, ObjectArrays.concat(headers, GuardedRoutes.bearer(token)));
  }

  /** The entries in the history of a key, the newest first. */
  JsonNode history(String key) {
    return machine.send("GET", "/kv:versions/" + key, "").json().path("versions");
  }

  JsonNode usage(String bucket) {
    return machine.send("GET", "/kv:buckets/" + bucket, "").json().path("usage");
  }

  @Override
  public void close() throws IOException {
    machine.close();
  }
}
