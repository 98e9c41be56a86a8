package io.kittenfs.app.mirror;

import com.google.common.collect.Comparators;
import io.kittenfs.app.client.ClientCommand;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Consumer;

/** Pauses after failures, ever longer, and says why. Not thread-safe. */
final class Retries {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  private final PrintWriter messages;
  private final Consumer<Duration> sleep;
  private Duration pause = FIRST_PAUSE;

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
    pause = Comparators.min(MAX_PAUSE, pause.multipliedBy(2));
  }

  void succeeded() {
    pause = FIRST_PAUSE;
  }
}
