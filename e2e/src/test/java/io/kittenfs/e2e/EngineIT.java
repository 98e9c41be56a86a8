package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.TestEngine;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first log line and {@code /stats} name the LevelDB in use, and Java prints no warnings. */
class EngineIT {
  @TempDir private Path directory;

  private NodeSetup setup(String role) {
    return NodeSetup.of(role, directory);
  }

  private static void assertEngine(Node node, String name) throws InterruptedException {
    // A node may answer shortly before it writes that line.
    await().until(() -> node.log().contains(", " + name + " LevelDB"));
    assertThat(node.log()).doesNotContain("WARNING");
    assertThat(node.send("GET", "/stats").body()).contains("\"engine\":\"" + name + "\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"master", "worker"})
  void theBestOrTheForcedOne(String role) throws Exception {
    Engine here = Engine.choose(TestEngine.choice(), directory.resolve("native"));
    try (Node node = setup(role).start()) {
      assertEngine(node, here.name());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"master", "worker"})
  void theOneOfTheFlag(String role) throws Exception {
    try (Node node = setup(role).flags("--engine", "java").start()) {
      assertEngine(node, "java");
    }
  }
}
