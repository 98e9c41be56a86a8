package io.kittenfs.tasks;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A job runs after the pause that its step returns, or earlier if it is woken. */
class JobTest {
  private final VirtualScheduler time = new VirtualScheduler();
  private final TaskQueue queue = new TaskQueue(time, "test");
  private final List<Long> runs = new ArrayList<>();
  private Job.Step step = () -> ofMillis(100);
  private final Job job = queue.newJob(ofMillis(7), this::run);

  private Duration run() throws IOException {
    runs.add(time.millis());
    return step.run();
  }

  @Test
  void repeatsAfterEachPause() {
    job.start(ofMillis(5));
    time.pass(ofMillis(250));
    assertThat(runs).containsExactly(5L, 105L, 205L);
  }

  @Test
  void cannotBeWokenBeforeItsStart() {
    job.wake();
    time.pass(ofMillis(250));
    assertThat(runs).isEmpty();
  }

  @Test
  void callsInQuickSuccessionShareOneRunAndDoNotPostponeIt() {
    job.start();
    time.pass(ofMillis(10));
    job.wakeWithin(ofMillis(20));
    time.pass(ofMillis(10));
    job.wakeWithin(ofMillis(20));
    time.pass(ofMillis(150));
    assertThat(runs).containsExactly(0L, 30L, 130L);
  }

  @Test
  void runsAgainIfWokenDuringItsStep() {
    step =
        () -> {
          if (runs.size() == 1) {
            job.wake();
            job.wake();
          }
          return ofMillis(100);
        };
    job.start();
    time.pass(ofMillis(150));
    assertThat(runs).containsExactly(0L, 0L, 100L);
  }

  @Test
  void retriesAfterExceptionsAndErrors() {
    step =
        () ->
            switch (runs.size()) {
              case 1 -> throw new IOException("no disk");
              case 2 -> throw new OutOfMemoryError("no heap");
              default -> ofMillis(100);
            };
    job.start();
    time.pass(ofMillis(50));
    assertThat(runs).containsExactly(0L, 7L, 14L);
  }

  @Test
  void leavesNoTimerWhenItsQueueStops() {
    job.start();
    time.pass(ofMillis(10));
    queue.stop();
    job.wake();
    time.pass(Duration.ZERO);
    assertThat(runs).containsExactly(0L);
    assertThat(time.isIdle()).isTrue();
  }
}
