package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.app.serve.KittenServer;
import io.kittenfs.app.serve.ServerSettings;
import io.kittenfs.worker.WorkerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** At a terminal, {@code cluster copies} asks before it deletes copies. */
class FewerCopiesIT {
  @Test
  void onlyAReductionNeedsConsent(@TempDir Path data) throws IOException {
    ServerSettings one = ServerSettings.of(data.resolve("a"));
    List<WorkerSettings> disks =
        Stream.of("a", "b", "c")
            .map(name -> ServerSettings.of(data.resolve(name)).workers().getFirst())
            .toList();
    try (KittenServer server =
        KittenServer.start(new ServerSettings(one.order(), one.master(), disks))) {
      CommandRun command = new CommandRun(server.address().toString());
      command.isAtTerminal = true;
      await().until(() -> command.run("cluster", "copies", "3") == 0);

      assertThat(command.run("cluster", "copies", "1")).isOne();
      assertThat(command.messages).containsSubsequence("deletes two", "Continue?");
      assertThat(command.run("status", "--json")).isIn(0, 5);
      assertThat(command.out).contains("\"replicas\":3");

      assertThat(command.run("cluster", "copies", "--yes", "1")).as(command.messages).isZero();
      assertThat(command.run("cluster", "copies", "1")).as(command.messages).isZero();
      assertThat(command.messages).doesNotContain("deletes");
    }
  }
}
