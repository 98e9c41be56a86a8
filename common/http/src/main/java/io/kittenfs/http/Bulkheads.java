package io.kittenfs.http;

import io.kittenfs.files.OpenFiles;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.ThreadShare;
import java.util.concurrent.Executor;

/**
 * The limits that all protocols of a node share.
 *
 * @param forwarding for requests that other nodes may have to answer
 * @param lists for lists over all workers
 * @param batches for batches
 * @param archives for ZIP files
 * @param anonymousArchives for the ZIP files that readers of public folders download
 * @param cleanup for deletions that no client waits for
 * @param waiters for requests that wait without a thread
 */
public record Bulkheads(
    Bulkhead forwarding,
    Bulkhead lists,
    Bulkhead batches,
    Bulkhead archives,
    Bulkhead anonymousArchives,
    Executor cleanup,
    WaitLimit waiters) {
  /** The limits of a node whose process may use this many bytes of heap. */
  public static Bulkheads forHeap(long bytes, Scheduler scheduler) {
    return new Bulkheads(
        Bulkhead.forForwarding(),
        Bulkhead.forLists(bytes, scheduler),
        Bulkhead.forBatches(bytes),
        Bulkhead.forArchives(bytes),
        Bulkhead.forAnonymousArchives(bytes),
        new ThreadShare(scheduler.threads("cleanup"), 4),
        new WaitLimit(bytes, OpenFiles.read()));
  }
}
