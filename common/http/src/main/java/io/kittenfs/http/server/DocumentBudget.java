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

  private final long maxBytes;

  // Guarded by this.
  private final Map<String, Long> bytesBySender = new HashMap<>();
  private long totalBytes;

  /**
   * @param heap how much memory the process may use, in bytes
   */
  DocumentBudget(long heap) {
    this.maxBytes = Math.max(MIN_BYTES, heap / 4);
  }

  /** Runs a route that may call {@link Exchange#reserveMemory}. */
  void run(Exchange exchange, Route route) throws IOException {
    try (BudgetedExchange share = new BudgetedExchange(exchange)) {
      route.handle(share);
    }
  }

  /**
   * Takes memory from the budget; false if there is not enough. A sender with several documents
   * leaves half of the budget to the others.
   */
  private synchronized boolean take(String sender, long bytesAlreadyTaken, long additionalBytes) {
    long ofSender = bytesBySender.getOrDefault(sender, 0L);
    if (totalBytes + additionalBytes > maxBytes
        || (ofSender > bytesAlreadyTaken && ofSender + additionalBytes > maxBytes / 2)) {
      return false;
    }
    totalBytes += additionalBytes;
    bytesBySender.put(sender, ofSender + additionalBytes);
    return true;
  }

  private synchronized void release(String sender, long bytes) {
    totalBytes -= bytes;
    bytesBySender.computeIfPresent(sender, (name, sum) -> sum == bytes ? null : sum - bytes);
  }

  private final class BudgetedExchange extends ForwardingExchange implements AutoCloseable {
    private String sender;
    private long requestedBytes;
    private long takenBytes;

    BudgetedExchange(Exchange exchange) {
      super(exchange);
    }

    @Override
    public void reserveMemory(long bytes) {
      requestedBytes += bytes;
      if (requestedBytes > maxBytes) {
        throw new KittenException(
            ErrorCode.VALUE_TOO_LARGE,
            "This document needs more memory than this server has for one. Nothing was changed; send a smaller one.");
      }
      if (requestedBytes > UNCOUNTED_BYTES_PER_REQUEST) {
        if (sender == null) {
          sender = notes().sender().map(RequestNotes.Sender::id).orElseGet(this::remoteAddress);
        }
        if (!take(sender, takenBytes, requestedBytes - takenBytes)) {
          throw new KittenException(
              ErrorCode.UNAVAILABLE,
              "Too many large documents at once. Nothing was changed; try again.");
        }
        takenBytes = requestedBytes;
      }
    }

    @Override
    public void close() {
      if (takenBytes > 0) {
        release(sender, takenBytes);
      }
    }
  }
}
