package io.kittenfs.http;

import io.kittenfs.files.OpenFiles;
import java.util.Optional;

/**
 * Limits the requests of a node that wait without a thread, so that memory and connections remain
 * for others. Thread-safe.
 */
public final class WaitLimit {
  private static final int HEAP_BYTES_PER_WAITING_READ = 10_000;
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
  private int freeMemoryUnits;
  private int freePlaces;
  private int freeAnonymousPlaces;

  /**
   * @param heap how much memory this process may use, in bytes
   */
  public WaitLimit(long heap, OpenFiles files) {
    this.freeMemoryUnits = (int) Math.min(MAX_READS, heap / HEAP_BYTES_PER_WAITING_READ);
    this.freePlaces =
        Math.min(
            freeMemoryUnits,
            files.maxConnections().orElse(Integer.MAX_VALUE) / CONNECTIONS_PER_REQUEST);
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
   * @param memoryUnits what the request needs, as a multiple of what a waiting read needs
   */
  public synchronized Optional<Place> tryEnter(int memoryUnits, boolean isAnonymous) {
    if (freePlaces == 0
        || freeMemoryUnits < memoryUnits
        || (isAnonymous && freeAnonymousPlaces == 0)) {
      return Optional.empty();
    }
    adjustFreeCapacity(-1, memoryUnits, isAnonymous);
    return Optional.of(() -> adjustFreeCapacity(1, memoryUnits, isAnonymous));
  }

  private synchronized void adjustFreeCapacity(int places, int memoryUnits, boolean isAnonymous) {
    freePlaces += places;
    freeMemoryUnits += places * memoryUnits;
    freeAnonymousPlaces += isAnonymous ? places : 0;
  }
}
