package io.kittenfs.app.mirror;

import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.app.client.ClientCommand;
import java.io.PrintWriter;
import java.time.Duration;

/** Pauses after failures, ever longer, and says why. Not thread-safe. */
final class Retries {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  private final PrintWriter messages;
  private Duration pause = FIRST_PAUSE;

  Retries(PrintWriter messages) {
    this.messages = messages;
  }

  void failed(String why) {
    messages.println(
        ClientCommand.printable(why) + " Next attempt in " + pause.toSeconds() + " s.");
    Uninterruptibles.sleepUninterruptibly(pause);
    pause = Comparators.min(MAX_PAUSE, pause.multipliedBy(2));
  }

  void succeeded() {
    pause = FIRST_PAUSE;
  }
}
