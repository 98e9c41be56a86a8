package io.kittenfs.http.server;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.ForwardingExchange;
import io.kittenfs.http.RequestNotes;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the total memory of the request bodies that routes parse as a whole, such as JSON and XML,
 * from before they are read until the request is answered. Thread-safe.
 */
final class DocumentBudget {
  /**
   * The smallest budget: enough for the largest batch, and for the request that completes a
   * multipart upload of 10,000 parts.
   */
  private static final long MIN_BYTES = 24 << 20;

  /**
   * Each request may take this much outside the budget, so small documents always pass. The number
   * of threads limits how many there are.
   */
  private static final long UNCOUNTED_BYTES_PER_REQUEST = 64 << 10;

  private final long limit;

  // Guarded by this.
  private final Map<String, Long> bySender = new HashMap<>();
  private long total;

  /**
   * @param heap how much memory the process may use, in bytes
   */
  DocumentBudget(long heap) {
    this.limit = Math.max(MIN_BYTES, heap / 4);
  }

  /** Runs a route that may call {@link Exchange#reserveMemory}. */
  void run(Exchange exchange, Route route) throws IOException {
    try (Share share = new Share(exchange)) {
      route.handle(share);
    }
  }

  /**
   * Takes memory from the budget; false if there is not enough. A sender with several documents
   * leaves half of the budget to the others.
   */
  private synchronized boolean take(String sender, long own, long more) {
    long ofSender = bySender.getOrDefault(sender, 0L);
    if (total + more > limit || (ofSender > own && ofSender + more > limit / 2)) {
      return false;
    }
    total += more;
    bySender.put(sender, ofSender + more);
    return true;
  }

  private synchronized void release(String sender, long bytes) {
    total -= bytes;
    bySender.computeIfPresent(sender, (name, sum) -> sum == bytes ? null : sum - bytes);
  }

  private final class Share extends ForwardingExchange implements AutoCloseable {
    private String sender;
    private long wanted;
    private long taken;

    Share(Exchange exchange) {
      super(exchange);
    }

    @Override
    public void reserveMemory(long bytes) {
      wanted += bytes;
      if (wanted > limit) {
        throw new KittenException(
            ErrorCode.VALUE_TOO_LARGE,
            "This document needs more memory than this node has for one. Nothing was changed; send a smaller one.");
      }
      if (wanted > UNCOUNTED_BYTES_PER_REQUEST) {
        if (sender == null) {
          sender = notes().sender().map(RequestNotes.Sender::id).orElseGet(this::remoteAddress);
        }
        if (!take(sender, taken, wanted - taken)) {
          throw new KittenException(
              ErrorCode.UNAVAILABLE,
              "Too many large documents at once. Nothing was changed; try again.");
        }
        taken = wanted;
      }
    }

    @Override
    public void close() {
      if (taken > 0) {
        release(sender, taken);
      }
    }
  }
}
