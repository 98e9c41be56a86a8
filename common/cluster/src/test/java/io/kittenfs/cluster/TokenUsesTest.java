package io.kittenfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.Credential;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.transport.AdjustableClock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** A node reports each token once a day, and loses no day while its master is away. */
class TokenUsesTest {
  private static final Credential FIRST = token("first");
  private static final Credential SECOND = token("second");

  private final AdjustableClock clock = new AdjustableClock();
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Queue<Runnable> timers = new ArrayDeque<>();
  private final List<Map<String, LocalDate>> reports = new ArrayList<>();
  private final TokenUses uses = new TokenUses(this::take, clock, new ByHand());
  private boolean isMasterAway;

  private final class ByHand implements Scheduler {
    @Override
    public long nanoTime() {
      return 0;
    }

    @Override
    public Scheduler.Timer after(Duration delay, Runnable action) {
      timers.add(action);
      return () -> {};
    }

    @Override
    public Executor threads(String name) {
      return tasks::add;
    }

    @Override
    public boolean await(CompletableFuture<?> event, Duration atMost) {
      return event.isDone();
    }
  }

  private static Credential token(String name) {
    return Credential.of(
        Credential.hashOf(name), name, List.of(), List.of(), Instant.EPOCH, Optional.empty());
  }

  private void take(TokenUses.Report report) {
    if (isMasterAway) {
      throw new KittenException(ErrorCode.UNAVAILABLE, "No server is in charge.");
    }
    reports.add(report.days());
  }

  private void use(Credential token) {
    uses.add(token);
    runTasks();
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  @Test
  void onlyTheFirstUseOfADayIsReported() {
    use(FIRST);
    clock.advance(Duration.ofDays(1).minusMillis(1));
    use(FIRST);
    clock.advance(Duration.ofMillis(1));
    use(FIRST);
    use(FIRST);

    assertThat(reports)
        .containsExactly(
            Map.of(FIRST.id(), LocalDate.ofEpochDay(0)),
            Map.of(FIRST.id(), LocalDate.ofEpochDay(1)));
  }

  @Test
  void whatTheMasterMissedIsReportedLater() {
    isMasterAway = true;
    use(FIRST);
    clock.advance(Duration.ofDays(1));
    use(SECOND);
    isMasterAway = false;

    timers.remove().run();
    runTasks();

    assertThat(reports)
        .containsExactly(
            Map.of(FIRST.id(), LocalDate.ofEpochDay(0), SECOND.id(), LocalDate.ofEpochDay(1)));
    assertThat(timers).isEmpty();
  }
}
