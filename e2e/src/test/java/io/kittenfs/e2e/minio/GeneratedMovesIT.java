package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.kittenfs.fixture.Choices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/**
 * Passes of {@code kittenfs import} run while a generated history is written to a real MinIO. After
 * the last pass, the store gives the same answers as MinIO, apart from the {@link
 * ImportDifferences}. It takes the seeds of {@link GeneratedImportsIT}.
 */
@EnabledOnOs(OS.LINUX)
class GeneratedMovesIT {
  private static final int STEPS_BETWEEN_PASSES = 30;
  private static final String ANY_LOSS = "--leave-behind=settings,policies,notifications,headers";

  @TempDir private Path directory;

  private CompletableFuture<String> passes = CompletableFuture.completedFuture("");

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("io.kittenfs.e2e.minio.GeneratedImportsIT#seeds")
  void afterTheLastPassTheStoreAnswersAsMinioDoes(long seed) throws IOException {
    Choices choices = new Choices(seed);
    // Over the network, the state of the drives is MinIO's business.
    DrivePlan plan = new DrivePlan(seed % 4 == 0 ? 4 : 1, List.of(), List.of());
    try (EventReceiver webhook = new EventReceiver(BucketWrites.WEBHOOK);
        MinioDeployment minio = new MinioDeployment(directory, plan, webhook.variables());
        ReadingProxy proxy = new ReadingProxy(minio::server);
        ServerProcess store = startStore(webhook.variables())) {
      ImportHistory history = new ImportHistory(choices, minio);
      Move move = new Move(proxy.url(), Move.ROOT_KEYS, store);
      try {
        history.write(() -> {
          if (choices.nextInt(STEPS_BETWEEN_PASSES) == 0) {
            // A pass may fail, because the history also kills MinIO.
            String earlier = passes.join();
            history.record("== a pass begins");
            passes =
                CompletableFuture.supplyAsync(
                    () -> earlier + move.run(ANY_LOSS, "--force").output(),
                    Thread::startVirtualThread);
          }
        });
        try (ServerProcess oracle = minio.oracle()) {
          proxy.forwardTo(oracle);
          assertThat(passes.join()).doesNotContain("conflicts:", "\tat ");
          compare(oracle, history, move);
        }
      } catch (TestAbortedException e) {
        throw e;
      } catch (AssertionError | Exception e) {
        Path steps =
            Files.writeString(directory.resolve("history.txt"), history + "\n" + passes.join());
        throw new AssertionError(
            "Seed %d, which -Dkittenfs.seed=%d -Dkittenfs.seeds=1 runs alone; history in %s%n%s"
                .formatted(seed, seed, steps, e.getMessage()),
            e);
      }
    }
  }

  private ServerProcess startStore(Map<String, String> webhook) throws IOException {
    Map<String, String> variables = new HashMap<>(webhook);
    variables.putAll(Map.of("KITTEN_FSYNC", "off", "LC_ALL", "C.UTF-8"));
    return ServerProcess.kittenfs(directory.resolve("new"), variables);
  }

  /** Follows the advice for the one bucket that a history may delete and create again. */
  private static String end(Move move, String... flags) {
    Move.Result result = move.run(flags);
    if (result.output().contains("brief was deleted and created again")) {
      var _ = move.store().root().s3("DELETE", "/brief", "", "x-minio-force-delete: true");
      return move.succeed(flags);
    }
    assertThat(result.exitCode()).as(result.output()).isZero();
    return result.output();
  }

  private static void compare(ServerProcess oracle, ImportHistory history, Move move) {
    StoreFacts theirs = new StoreFacts(oracle);
    Set<ObjectName> names = Sets.union(new LinkedHashSet<>(history.created()), theirs.listed());
    theirs.readObjects(names);
    LossCauses causes = new LossCauses(oracle, theirs.facts(), history.admin());
    causes.keepThoseOverTheNetwork();
    String output =
        causes.kinds().isEmpty()
            ? end(move, "--final", "--force")
            : end(move, "--final", "--force", "--leave-behind=" + causes.kinds());
    StoreFacts ours = new StoreFacts(move.store());
    ours.readObjects(names);
    theirs.facts().putAll(RightProbes.ofAnybody(oracle));
    ours.facts().putAll(RightProbes.ofAnybody(move.store()));
    ImportDifferences all = new ImportDifferences(theirs.facts(), ours.facts(), causes, output);
    assertThat(all.unnamedOverTheNetwork()).as(output).isEmpty();
    assertThat(all.unexplainedOverTheNetwork()).as(output).isEmpty();
  }
}
