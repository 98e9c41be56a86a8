package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.kittenfs.e2e.AppJar;
import io.kittenfs.e2e.EndedProcess;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/**
 * After a generated history of a real MinIO, the imported store gives the same answers as MinIO,
 * apart from the {@link ImportDifferences}. It runs six seeds, or as many as the effort; {@code
 * -Dkittenfs.seeds} sets another number.
 */
@EnabledOnOs(OS.LINUX)
class GeneratedImportsIT {
  private static final int SHOWN_DIFFERENCES = 30;

  private static final String LEAVE_BEHIND = "KITTEN_LEAVE_BEHIND";

  private enum Way {
    INTO_A_NEW_DIRECTORY,
    IN_PLACE,
    INTO_A_RUNNING_STORE
  }

  /** What the oracle has answered, and about which objects. */
  private record Expected(Set<ObjectName> names, Map<Fact, String> facts, LossCauses causes) {}

  @TempDir private Path directory;

  static LongStream seeds() {
    int count = Integer.getInteger("kittenfs.seeds", Math.max(6, Effort.times(1)));
    return LongStream.range(Effort.seed(), Effort.seed() + count);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void theImportedStoreAnswersAsMinioDoes(long seed) throws IOException {
    Choices choices = new Choices(seed);
    DrivePlan plan = DrivePlan.of(seed, choices);
    Way way = choices.nextBoolean() ? Way.INTO_A_NEW_DIRECTORY : choices.of(Way.values());
    try (EventReceiver webhook = new EventReceiver(BucketWrites.WEBHOOK);
        MinioDeployment minio = new MinioDeployment(directory, plan, webhook.variables())) {
      ImportHistory history = new ImportHistory(choices, minio);
      try {
        history.write();
        compare(ask(minio, history), way, minio.drives(), webhook.variables());
      } catch (TestAbortedException e) {
        throw e;
      } catch (AssertionError | Exception e) {
        System.out.printf("The history of seed %d:%n%s%n", seed, history);
        Path steps = Files.writeString(directory.resolve("history.txt"), history + "\n");
        throw new AssertionError(
            "Seed %d, which -Dkittenfs.seed=%d -Dkittenfs.seeds=1 runs alone: %s, %s, history in %s%n%s"
                .formatted(seed, seed, plan, way, steps, withoutInfo(e)),
            e);
      }
    }
  }

  private static String withoutInfo(Throwable failure) {
    return String.valueOf(failure.getMessage()).replaceAll(".* INFO .*\n", "");
  }

  private static Expected ask(MinioDeployment minio, ImportHistory history)
      throws IOException, InterruptedException {
    try (ServerProcess oracle = minio.oracle()) {
      StoreFacts store = new StoreFacts(oracle);
      Set<ObjectName> names = Sets.union(new LinkedHashSet<>(history.created()), store.listed());
      store.readObjects(names);
      Map<Fact, String> facts = new HashMap<>(store.facts());
      LossCauses causes = new LossCauses(oracle, facts, history.admin());
      facts.putAll(RightProbes.of(oracle));
      return new Expected(names, facts, causes);
    }
  }

  private void compare(Expected expected, Way way, Path drives, Map<String, String> webhook)
      throws IOException, InterruptedException {
    Map<String, String> variables = new HashMap<>(webhook);
    variables.putAll(
        Map.of("_JAVA_OPTIONS", "-Xmx128m", "KITTEN_FSYNC", "off", "LC_ALL", "C.UTF-8"));
    if (!expected.causes.kinds().isEmpty()) {
      variables.put(LEAVE_BEHIND, expected.causes.kinds());
    }
    if (way == Way.IN_PLACE) {
      // Three copies would triple the time of a seed.
      variables.put("KITTEN_REPLICAS", "1");
    }
    Path data = directory.resolve("new");
    try (ServerProcess server =
        switch (way) {
          case INTO_A_NEW_DIRECTORY -> ServerProcess.kittenfsFrom(drives, data, variables);
          case IN_PLACE -> ServerProcess.kittenfs(drives, variables);
          case INTO_A_RUNNING_STORE -> ServerProcess.kittenfs(data, variables);
        }) {
      String output =
          way == Way.INTO_A_RUNNING_STORE ? restore(drives, server, variables) : server.log();
      StoreFacts store = new StoreFacts(server);
      store.readObjects(expected.names);
      Map<Fact, String> facts = new HashMap<>(store.facts());
      facts.putAll(RightProbes.of(server));
      ImportDifferences all = new ImportDifferences(expected.facts, facts, expected.causes, output);
      List<String> differences =
          Stream.concat(all.unnamed().stream(), all.unexplained().stream()).toList();
      Files.write(directory.resolve("differences.txt"), differences);
      assertThat(differences)
          .withFailMessage(
              "%d answers differ:%n%s",
              differences.size(),
              String.join("\n", differences.stream().limit(SHOWN_DIFFERENCES).toList()))
          .isEmpty();
    }
  }

  /** Returns what the command has printed. */
  private String restore(Path drives, ServerProcess server, Map<String, String> variables)
      throws IOException, InterruptedException {
    ProcessBuilder command = AppJar.command(variables, "restore", drives.toString());
    if (variables.containsKey(LEAVE_BEHIND)) {
      command.command().add("--leave-behind=" + variables.get(LEAVE_BEHIND));
    }
    command.environment().putAll(ServerProcess.VARIABLES);
    command.environment().put("KITTEN_URL", server.url());
    command.environment().put("KITTEN_TOKEN", ServerProcess.USER + ":" + ServerProcess.PASSWORD);
    EndedProcess ended = EndedProcess.of(command);
    Files.writeString(directory.resolve("restore.log"), ended.output());
    assertThat(ended.exitCode()).as(ended.output()).isZero();
    return ended.output();
  }
}
