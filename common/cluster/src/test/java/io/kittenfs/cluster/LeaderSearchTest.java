package io.kittenfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.tasks.SystemScheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Which request asks for the leader of a group while many wait for it. */
class LeaderSearchTest {
  private static final int GROUP = 7;
  private static final Duration LONG = Duration.ofMinutes(1);

  private final LeaderSearch search = new LeaderSearch(new SystemScheduler());

  private CompletableFuture<Void> await(String request) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            search.await(request, GROUP, LONG);
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        },
        waiting -> new Thread(waiting).start());
  }

  @Test
  void oneSearchesForEachGroup() {
    assertThat(search.tryBecomeSearcher("first", GROUP)).isTrue();
    assertThat(search.tryBecomeSearcher("second", GROUP)).isFalse();
    assertThat(search.tryBecomeSearcher("second", GROUP + 1)).isTrue();
    assertThat(search.tryBecomeSearcher("first", GROUP)).isTrue();
  }

  @Test
  void whoIsSilentIsReplaced() {
    assertThat(search.tryBecomeSearcher("silent", GROUP)).isTrue();
    await("second").join();
    assertThat(search.tryBecomeSearcher("silent", GROUP)).isFalse();
    assertThat(search.tryBecomeSearcher("second", GROUP)).isTrue();
  }

  @Test
  void oneGoesOnInPlaceOfWhoGaveUp() {
    assertThat(search.tryBecomeSearcher("first", GROUP)).isTrue();
    CompletableFuture<Void> second = await("second");
    search.end("first", true);
    second.join();
    assertThat(search.tryBecomeSearcher("second", GROUP)).isTrue();
  }

  @Test
  void allAskWhenOneWasAnswered() {
    assertThat(search.tryBecomeSearcher("first", GROUP)).isTrue();
    CompletableFuture<Void> others = CompletableFuture.allOf(await("second"), await("third"));
    search.end("first", false);
    others.join();
  }
}
