package io.kittenfs.simulation.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Records requests and their responses. Thread-safe. */
public final class History {
  private final LongSupplier nanoTime;
  private final long origin;
  private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();

  /** A history in real time. */
  public History() {
    this(System::nanoTime);
  }

  /** A history by this clock. */
  public History(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.origin = nanoTime.getAsLong();
  }

  /**
   * Sends a request and records it.
   *
   * @param client number of the client
   * @param via URL of the node that receives the request
   * @param key key of the request
   * @param request the request
   * @param send sends the request and waits for the response
   */
  public Answer record(int client, String via, String key, Request request, Supplier<Answer> send) {
    long start = now();
    Answer answer = send.get();
    long end = now();
    operations.add(new Operation(client, via, key, request, answer, start, end));
    return answer;
  }

  /** Nanoseconds since the history began. */
  public long now() {
    return nanoTime.getAsLong() - origin;
  }

  /** All operations recorded so far, in the order of their starts. */
  public List<Operation> operations() {
    List<Operation> sorted = new ArrayList<>(operations);
    sorted.sort(Comparator.comparingLong(Operation::start));
    return sorted;
  }
}
