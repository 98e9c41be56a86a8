package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.clients.KeySender;
import io.kittenfs.simulation.clients.Tolerance;
import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Condition;
import io.kittenfs.simulation.history.Request;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Stores values that are large enough for separate files, each only once, so that no later write
 * hides a loss. Thread-safe.
 */
final class ArchiveLoad {
  private static final int SIZE = 100_000;

  /** A pause after each write, so that all values can be read at the end of a long test. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private final KeySender sender;
  private final Tolerance tolerance;
  private final AtomicInteger next = new AtomicInteger();
  private final Queue<Integer> stored = new ConcurrentLinkedQueue<>();
  private volatile boolean hasEnded;

  /**
   * @param tolerance which requests may be refused
   */
  ArchiveLoad(KeySender sender, Tolerance tolerance) {
    this.sender = sender;
    this.tolerance = tolerance;
  }

  private static String name(int number) {
    return "archive/" + number;
  }

  private static String value(int number) {
    return "file" + number;
  }

  /** Stores one more value, then pauses. */
  void turn(String node) {
    if (!hasEnded) {
      store(node);
    }
    LockSupport.parkNanos(PAUSE_NANOS);
  }

  /** Stores no further values. */
  void end() {
    hasEnded = true;
  }

  private void store(String node) {
    int number = next.getAndIncrement();
    Request put = new Request.Put(value(number), new Condition.Always());
    Answer answer = sender.send(node, name(number), put, SIZE);
    if (answer instanceof Answer.Stored) {
      stored.add(number);
    } else if (answer instanceof Answer.NothingDone) {
      tolerance.refused(true, put + " on " + node);
    } else {
      tolerance.unanswered(put + " on " + node);
    }
  }

  /** Reads all acknowledged values. */
  void checkAll(List<String> nodes) {
    for (int number : stored) {
      String node = nodes.get(number % nodes.size());
      assertThat(sender.send(node, name(number), new Request.Get(), 0))
          .as(name(number) + " on " + node)
          .isInstanceOfSatisfying(
              Answer.OpenValue.class, found -> assertThat(found.value()).isEqualTo(value(number)));
    }
  }
}
