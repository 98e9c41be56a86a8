package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The training ignores refusals, so only this test shows that it trains successful requests. */
class TrainingTest {
  private static final int ROUNDS = 40;

  @AutoClose private static OneMachine machine;
  private static TrainingStore store;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    String secret = GuardedRoutes.SECRET;
    machine =
        new OneMachine(
            data,
            Optional.of(secret),
            Map.of("KITTEN_ROOT_USER", TrainingStore.S3_USER, "KITTEN_ROOT_PASSWORD", secret));
    store = new TrainingStore(List.of(CommandRun.url(machine)), secret, null);
  }

  private static TrainingRequests requests() {
    return new TrainingRequests(store.connect(1), store.urls().getFirst(), new Random(1));
  }

  private static String run(TrainingRun.Client client, String prefix) throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      client.runRound();
    }
    return machine.send("GET", "/kv?limit=1000&prefix=" + prefix, "").text();
  }

  @Test
  void allRequestsOfS3Succeed() throws IOException {
    assertThat(
            run(
                new TrainingObjects(requests(), store.secret(), InstantSource.system()),
                "training/"))
        .contains(".bin.copy", "parts_md5");
  }

  @Test
  void allRequestsOfKvSucceed() throws IOException {
    assertThat(run(new TrainingKeys(requests(), store.secret()), "keys/")).contains("keys/files/");
  }

  @Test
  void allCommandsSucceed(@TempDir Path directory) throws IOException {
    TrainingCommands commands = new TrainingCommands(directory);

    assertThat(commands.runAll(store.variables())).isEmpty();
    assertThat(commands.runFew(store.variables())).isEmpty();
  }
}
