package io.kittenfs.simulation;

import java.time.Duration;

/** The line on which a host sends. Pieces take turns, so connections share it equally. */
final class SimulatedLine {
  /** What a router holds, and so what a small message waits at most. */
  private static final Duration MAX_QUEUE = Duration.ofMillis(100);

  private final Simulator simulator;

  /** 0 for no limit. */
  private long bytesPerSecond;

  private long busyUntil;
  private long sentBytes;

  SimulatedLine(Simulator simulator) {
    this.simulator = simulator;
  }

  /** Sets its rate; 0 for no limit. */
  void limit(double megabitsPerSecond) {
    bytesPerSecond = (long) (megabitsPerSecond * 1e6 / 8);
  }

  boolean isLimited() {
    return bytesPerSecond > 0;
  }

  /** The bytes of all bodies that it has carried. */
  long sentBytes() {
    return sentBytes;
  }

  /** Sends a piece of a body after those that wait, and returns how long that takes. */
  Duration send(int bytes) {
    sentBytes += bytes;
    if (!isLimited()) {
      return Duration.ZERO;
    }
    busyUntil = Math.max(busyUntil, simulator.now()) + bytes * 1_000_000_000L / bytesPerSecond;
    return Duration.ofNanos(busyUntil - simulator.now());
  }

  /** How long a small message waits. */
  Duration delay() {
    return Duration.ofNanos(
        Math.max(0, Math.min(MAX_QUEUE.toNanos(), busyUntil - simulator.now())));
  }
}
