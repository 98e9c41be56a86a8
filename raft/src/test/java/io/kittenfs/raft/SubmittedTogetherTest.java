package io.kittenfs.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.log.CounterMachine.Add;
import io.kittenfs.raft.ScriptedLog.Committed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that are submitted together share one entry. */
class SubmittedTogetherTest {
  @Test
  void evenTheFirstWaitsForTheOthers(@TempDir Path directory) throws IOException {
    ScriptedLog script = new ScriptedLog(directory);
    script.lead(3);
    List<CompletableFuture<Long>> answers =
        script.log.submitTogether(
            () -> IntStream.range(0, 100).mapToObj(i -> script.log.submit(new Add(1))).toList());
    script.commit(3);
    assertThat(answers.get(99)).isCompletedWithValue(100L);
    assertThat(script.commits).extracting(Committed::commands).containsExactly(100);
  }
}
