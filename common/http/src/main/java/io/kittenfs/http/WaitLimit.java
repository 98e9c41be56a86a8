package io.kittenfs.http;

import io.kittenfs.files.OpenFiles;
import java.util.Optional;

/**
 * Limits the requests of a node that wait without a thread, so that memory and connections remain
 * for others. Thread-safe.
 */
public final class WaitLimit {
  private static final int HEAP_PER_READ = 10_000;
  private static final int MAX_READS = 100_000;

  /**
   * The number of allowed connections for each waiting request. A process may run a master and a
   * worker, each with its own limit, and each waiting request may need a second connection to
   * another node. Even then, a fifth of the connections stays free.
   */
  private static final int CONNECTIONS_PER_REQUEST = 5;

  /** The share of the places that requests without a token may take: one in so many. */
  private static final int ANONYMOUS_DIVISOR = 10;

  // Guarded by this.
  private int freeMemory;
  private int freePlaces;
  private int freeAnonymousPlaces;

  /**
   * @param heap how much memory this process may use, in bytes
   */
  public WaitLimit(long heap, OpenFiles files) {
    this.freeMemory = (int) Math.min(MAX_READS, heap / HEAP_PER_READ);
    this.freePlaces =
        Math.min(
            freeMemory, files.connections().orElse(Integer.MAX_VALUE) / CONNECTIONS_PER_REQUEST);
    this.freeAnonymousPlaces = freePlaces / ANONYMOUS_DIVISOR;
  }

  /** The place of one request. */
  public interface Place {
    /** Frees the place. Call it once. */
    void leave();
  }

  /**
   * Takes a place; empty if none is free.
   *
   * @param memory what the request needs, as a multiple of what a waiting read needs
   */
  public synchronized Optional<Place> tryEnter(int memory, boolean isAnonymous) {
    if (freePlaces == 0 || freeMemory < memory || (isAnonymous && freeAnonymousPlaces == 0)) {
      return Optional.empty();
    }
    add(-1, memory, isAnonymous);
    return Optional.of(() -> add(1, memory, isAnonymous));
  }

  private synchronized void add(int places, int memory, boolean isAnonymous) {
    freePlaces += places;
    freeMemory += places * memory;
    freeAnonymousPlaces += isAnonymous ? places : 0;
  }
}
