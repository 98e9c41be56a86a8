package io.kittenfs.commands.mirror;

import com.google.common.collect.Comparators;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.tasks.Backoff;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Consumer;

/** Prints each failure and pauses after it, with exponential backoff. Not thread-safe. */
final class Retries {
  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

  private final PrintWriter messages;
  private final Consumer<Duration> sleep;
  private Duration nextPause = BACKOFF.first();

  Retries(PrintWriter messages, Consumer<Duration> sleep) {
    this.messages = messages;
    this.sleep = sleep;
  }

  void reportAndPause(String reason) {
    reportAndPause(reason, Duration.ZERO);
  }

  void reportAndPause(String reason, Duration minPause) {
    Duration time = Comparators.max(nextPause, minPause);
    messages.println(
        ClientCommand.printable(reason) + " Next attempt in " + time.toSeconds() + " s.");
    sleep.accept(time);
    nextPause = BACKOFF.pauseAfter(nextPause);
  }

  void resetPause() {
    nextPause = BACKOFF.first();
  }
}
