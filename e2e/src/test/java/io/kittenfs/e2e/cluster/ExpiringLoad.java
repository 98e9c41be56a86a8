package io.kittenfs.e2e.cluster;

import io.kittenfs.simulation.clients.KeySender;
import io.kittenfs.simulation.clients.KeysOfSlots;
import io.kittenfs.simulation.clients.Tolerance;
import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Condition;
import io.kittenfs.simulation.history.Request;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Keys with a time to live: each must exist until it expires, and be gone afterwards. The clocks of
 * all nodes must agree. Thread-safe.
 */
final class ExpiringLoad {
  private static final String PREFIX = "expiring/";
  private static final int SLOTS = 4;

  /** Few enough that each key is read several times before it expires. */
  private static final int MAX_KEYS = 10;

  private static final long SECONDS_TO_LIVE = 3;
  private static final long LIFE_NANOS = TimeUnit.SECONDS.toNanos(SECONDS_TO_LIVE);

  /** Wall clocks are adjusted slightly all the time, unlike the steady clock that is used here. */
  private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * A key that was stored once.
   *
   * @param begin time just before the PUT
   * @param end time just after the response
   */
  private record Stored(String key, long begin, long end) {}

  private final KeySender sender;
  private final Tolerance tolerance;
  private final LongSupplier nanoTime;
  private final AtomicInteger next = new AtomicInteger();
  private final Queue<Stored> stored = new ConcurrentLinkedQueue<>();

  /**
   * @param nanoTime a clock that is never adjusted
   */
  ExpiringLoad(KeySender sender, Tolerance tolerance, LongSupplier nanoTime) {
    this.sender = sender;
    this.tolerance = tolerance;
    this.nanoTime = nanoTime;
  }

  /** Stores another key unless there are enough, and reads one that was stored before. */
  void turn(List<String> nodes, Random random) {
    if (stored.size() < MAX_KEYS) {
      put(nodes.get(random.nextInt(nodes.size())));
    }
    Stored one = stored.poll();
    if (one != null && !isOver(nodes.get(random.nextInt(nodes.size())), one)) {
      stored.add(one);
    }
  }

  private void put(String node) {
    String key = KeysOfSlots.within(SLOTS, PREFIX + next.incrementAndGet());
    Request put = new Request.Put(key, new Condition.Always());
    long begin = nanoTime.getAsLong();
    Answer answer = sender.send(node, key + "?ttl=" + SECONDS_TO_LIVE, put, 0);
    long end = nanoTime.getAsLong();
    if (answer instanceof Answer.Stored) {
      stored.add(new Stored(key, begin, end));
    } else {
      tolerance.unanswered(put + " with a time to live on " + node);
    }
  }

  /** Reads a key, and returns whether it has certainly expired. */
  private boolean isOver(String node, Stored one) {
    long begin = nanoTime.getAsLong();
    Answer answer = sender.send(node, one.key(), new Request.Get(), 0);
    long end = nanoTime.getAsLong();
    boolean mustBeGone = begin - one.end() > LIFE_NANOS + TOLERANCE_NANOS;
    boolean mustBeThere = end - one.begin() < LIFE_NANOS - TOLERANCE_NANOS;
    if (answer instanceof Answer.OpenValue && mustBeGone) {
      throw wrong(node, one, "still there", begin);
    } else if (answer instanceof Answer.Missing && mustBeThere) {
      throw wrong(node, one, "gone already", end);
    } else if (!(answer instanceof Answer.OpenValue || answer instanceof Answer.Missing)) {
      tolerance.unanswered("GET of " + one.key() + " on " + node);
      return false;
    }
    return mustBeGone;
  }

  private static AssertionError wrong(String node, Stored one, String what, long now) {
    return new AssertionError(
        String.format(
            "%s was stored for %d s, and is %s after %d ms, on %s",
            one.key(),
            SECONDS_TO_LIVE,
            what,
            TimeUnit.NANOSECONDS.toMillis(now - one.begin()),
            node));
  }
}
