package io.kittenfs.simulation.checks;

import io.kittenfs.tasks.Scheduler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;

/** A simulated or real cluster with a secret, as its clients see it. */
public interface TestedCluster {
  /** The URLs of all nodes, with a master first. */
  List<String> nodes();

  /**
   * Sends a request once, with the secret unless it has its own {@code Authorization}.
   *
   * @param headers in the form {@code Name: value}
   */
  Reply send(String node, String method, String target, String body, String... headers);

  /** Whether tokens and rules survive the loss of a master's disk. */
  boolean keepsDecisions();

  Scheduler scheduler();

  Random random();

  /** The clock of the clients, which no fault changes. */
  InstantSource clock();

  default void pause(Duration length) {
    scheduler().sleepUninterruptibly(length);
  }

  /** Pauses for a random time. */
  default void pauseUpTo(int millis) {
    pause(Duration.ofMillis(random().nextInt(millis)));
  }
}
