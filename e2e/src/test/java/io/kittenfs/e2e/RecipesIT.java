package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Each recipe works with the programs that it is for. */
@Tag("full")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the recipes are written for a POSIX shell")
class RecipesIT {
  /** A block starts with the names of the programs that it needs besides curl, if any. */
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^```sh(?: needs ([^\n]+))?\n(.*?)^```");

  @TempDir private Path directory;
  private Path home;
  private Node master;
  private Node worker;

  @BeforeEach
  void start() throws IOException {
    home = Files.createDirectory(directory.resolve("home"));
    master = NodeSetup.master(directory, "master").flags("--new-cluster").start();
    worker =
        NodeSetup.worker(directory, "worker")
            .flags("--master", master.url(""))
            .start()
            .awaitIndex();
    Awaitility.await().until(() -> master.send("GET", "/ready").statusCode() == 200);
  }

  @AfterEach
  void stop() {
    worker.close();
    master.close();
  }

  @TestFactory
  Stream<DynamicTest> everyRecipeWorks() throws IOException {
    String page =
        Files.readString(Path.of(System.getProperty("kittenfs.root"), "docs", "recipes.md"));
    return BLOCK
        .matcher(page)
        .results()
        .map(block -> DynamicTest.dynamicTest(firstLine(block), () -> follow(block)));
  }

  private static String firstLine(MatchResult block) {
    return block.group(2).lines().findFirst().orElseThrow();
  }

  private void follow(MatchResult block) throws IOException, InterruptedException {
    String needed = block.group(1) == null ? "" : block.group(1);
    for (String program : Splitter.on(' ').omitEmptyStrings().split(needed)) {
      assumeTrue(run("command -v " + program) == 0, program + " is not installed");
    }
    int exitCode = run(block.group(2).replace("localhost:3000", "127.0.0.1:" + master.port()));
    assertThat(exitCode).as(() -> block.group(2) + "\n" + output()).isZero();
  }

  private int run(String commands) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("bash", "-euo", "pipefail", "-c", functions() + commands)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile())
            .start();
    assertThat(process.waitFor(5, TimeUnit.MINUTES)).as(commands).isTrue();
    return process.exitValue();
  }

  /** The command, and a stand-in for a database. */
  private String functions() {
    return "export KITTEN_URL=%s; kittenfs() { '%s' \"$@\"; }; pg_dump() { seq 200000; }\n"
        .formatted(master.url(""), String.join("' '", AppJar.command(Map.of()).command()));
  }

  private String output() {
    try {
      return Files.readString(directory.resolve("output"));
    } catch (IOException e) {
      return e.toString();
    }
  }
}
