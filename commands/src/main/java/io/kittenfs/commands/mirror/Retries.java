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
  private Duration pause = BACKOFF.first();

  Retries(PrintWriter messages, Consumer<Duration> sleep) {
    this.messages = messages;
    this.sleep = sleep;
  }

  void failed(String why) {
    failed(why, Duration.ZERO);
  }

  void failed(String why, Duration atLeast) {
    Duration time = Comparators.max(pause, atLeast);
    messages.println(ClientCommand.printable(why) + " Next attempt in " + time.toSeconds() + " s.");
    sleep.accept(time);
    pause = BACKOFF.after(pause);
  }

  void succeeded() {
    pause = BACKOFF.first();
  }
}
