package io.kittenfs.raft.ratis;

import static org.awaitility.Awaitility.await;

import io.kittenfs.model.Group;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group goes on although the timers of Ratis stand still, as after a clock was set back. */
@Tag("full")
@Tag("ratis")
class StalledTimersTest {
  private static final Group GROUP = Members.group(65_536);

  private final CompletableFuture<Void> timersRun = new CompletableFuture<>();

  @AfterEach
  void releaseTimers() {
    timersRun.complete(null);
  }

  @Test
  void aHandOverThatFailsEnds(@TempDir Path directory) throws IOException {
    try (Members members = new Members(directory)) {
      members.cut(0, 1);
      members.cut(0, 2);
      members.create(GROUP);
      members.commit(GROUP, "first");
      stallTimers();

      Members.Part leader = members.part(GROUP, members.awaitLeader(GROUP));
      leader.consensus().transferLeadership(0);
      CompletableFuture<Void> refused = new CompletableFuture<>();
      await()
          .until(
              () -> {
                propose(leader, "during", () -> refused.complete(null));
                return refused.isDone();
              });

      await()
          .until(
              () -> {
                members.running(GROUP).forEach(part -> propose(part, "after", () -> {}));
                return leader.copy().entries().contains("after");
              });
    }
  }

  private static void propose(Members.Part part, String entry, Runnable rejected) {
    part.consensus().propose(entry.getBytes(StandardCharsets.UTF_8), rejected);
  }

  /** Keeps the thread of each timer busy. */
  private void stallTimers() {
    AtomicInteger stalled = new AtomicInteger();
    await()
        .until(
            () -> {
              TimeoutExecutor.getInstance()
                  .onTimeout(
                      TimeDuration.ZERO,
                      () -> {
                        stalled.incrementAndGet();
                        timersRun.join();
                      },
                      unused -> {});
              return stalled.get() == TimeoutExecutor.MAXIMUM_POOL_SIZE;
            });
  }
}
