package io.kittenfs.http;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.cluster.ThreadBudget;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Limits how many requests of one kind may hold a thread of this node while they wait for other
 * requests. More are refused, so that threads remain for those others. See the package
 * io.kittenfs.http.server. Safe for use by many threads.
 */
public final class Bulkhead {
  /**
   * The heap for each concurrent list: three times what a list takes, because values and other
   * requests need memory, too.
   */
  private static final long HEAP_PER_LIST = 10 << 20;

  /**
   * The heap for each concurrent batch: for the request, and for responses that wait for earlier
   * ones.
   */
  private static final long HEAP_PER_BATCH = 32 << 20;

  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  private final int maxWaiting;
  private final Consumer<CompletableFuture<?>> awaitTurn;
  private final String refusalMessage;

  // Guarded by this.
  private final Queue<CompletableFuture<?>> waiting = new ArrayDeque<>();
  private int freePlaces;

  private Bulkhead(int max, String refusalMessage) {
    this(max, 0, turn -> {}, refusalMessage);
  }

  private Bulkhead(
      int max, int maxWaiting, Consumer<CompletableFuture<?>> awaitTurn, String refusalMessage) {
    this.freePlaces = max;
    this.maxWaiting = maxWaiting;
    this.awaitTurn = awaitTurn;
    this.refusalMessage = refusalMessage;
  }

  /** Creates the limit for requests that this node forwards to other nodes. */
  public static Bulkhead forForwarding() {
    return new Bulkhead(
        ThreadBudget.THREADS_FOR_FORWARDING, "Too many forwarded requests. Try again later.");
  }

  /**
   * Creates the limit for listings over all workers, each of which keeps pages of every worker in
   * memory. A listing beyond the limit waits for up to five seconds.
   *
   * @param heapBytes how much memory this process may use, in bytes
   */
  public static Bulkhead forLists(long heapBytes, Scheduler scheduler) {
    int max =
        (int) Math.max(1, Math.min(ThreadBudget.THREADS_FOR_LISTS, heapBytes / HEAP_PER_LIST));
    return new Bulkhead(
        max,
        ThreadBudget.THREADS_WAITING_TO_LIST,
        turn -> {
          boolean unused = scheduler.awaitUninterruptibly(turn, MAX_WAIT);
        },
        "Too many lists at once. Try again later.");
  }

  /**
   * Creates the limit for batches. A batch also counts against the limit for listings. Batches may
   * use at most half of that limit, so that slow clients leave room for others.
   *
   * @param heapBytes how much memory this process may use, in bytes
   */
  public static Bulkhead forBatches(long heapBytes) {
    int max =
        (int) Math.max(1, Math.min(ThreadBudget.THREADS_FOR_LISTS / 2, heapBytes / HEAP_PER_BATCH));
    return new Bulkhead(max, "Too many batches at once. Try again later.");
  }

  /**
   * Creates the limit for Argon2 hashes, which commands of {@code mc admin} need. Each takes 64
   * MiB, so one runs at a time, and a limited number wait.
   */
  public static Bulkhead forPasswordHashes(Scheduler scheduler) {
    return new Bulkhead(
        1,
        ThreadBudget.THREADS_FOR_FORWARDING / 2,
        turn -> {
          boolean unused = scheduler.awaitUninterruptibly(turn, Duration.ofMinutes(1));
        },
        "Too many commands of mc admin at once. Retry.");
  }

  /**
   * Creates the limit for hashing passwords at login. One hash is computed at a time, so guessing
   * passwords can occupy at most one core.
   */
  public static Bulkhead forLogins(Scheduler scheduler) {
    return new Bulkhead(
        1,
        ThreadBudget.THREADS_FOR_PASSWORDS - 1,
        turn -> {
          boolean unused = scheduler.awaitUninterruptibly(turn, MAX_WAIT);
        },
        "Too many passwords are being checked at once. Try again.");
  }

  /**
   * Creates the limit for ZIP downloads. A download also counts against the limit for listings, of
   * which downloads may use at most a quarter.
   */
  public static Bulkhead forArchives(long heapBytes) {
    return new Bulkhead(maxArchives(heapBytes), "Too many ZIP downloads at once. Try again later.");
  }

  /**
   * Creates the limit for anonymous ZIP downloads of public folders. It is half the limit for all
   * ZIP downloads, so that anonymous readers cannot block other users.
   */
  public static Bulkhead forAnonymousArchives(long heapBytes) {
    return new Bulkhead(
        maxArchives(heapBytes) / 2,
        "Too many ZIP downloads at once. Try again later, or send a token.");
  }

  private static int maxArchives(long heapBytes) {
    return (int)
        Math.max(2, Math.min(ThreadBudget.THREADS_FOR_LISTS, heapBytes / HEAP_PER_LIST) / 4);
  }

  /** Creates the limit for requests that a master sends to workers while a client waits. */
  public static Bulkhead forRequestsToWorkers() {
    return new Bulkhead(
        ThreadBudget.THREADS_PER_UNREACHABLE_WORKER,
        "Too many requests to single disks at once. Retry, or use the port of the disk itself.");
  }

  /** Creates the limit for requests that a standby sends to the acting master. */
  public static Bulkhead forActingMaster() {
    return new Bulkhead(
        ThreadBudget.THREADS_FOR_ACTING_MASTER,
        "Too many requests wait for the server in charge. Retry.");
  }

  /**
   * Creates the limit for forms and logins whose sender is not yet authenticated, because the
   * signature or password is in the body.
   */
  public static Bulkhead forUnknownSenders() {
    return new Bulkhead(
        ThreadBudget.THREADS_FOR_UNKNOWN_SENDERS, "Too many forms or logins at once. Retry.");
  }

  /**
   * Creates the limit for pages of listings that other nodes request. A node that is refused asks
   * again.
   */
  public static Bulkhead forListingPages() {
    return new Bulkhead(ThreadBudget.THREADS_FOR_LIST_PAGES, "Too many list pages at once. Retry.");
  }

  /** The work of one request. */
  @FunctionalInterface
  public interface Work {
    /** Does the work. */
    void run() throws IOException;
  }

  /**
   * Does the work if there is a free place.
   *
   * @throws KittenException UNAVAILABLE when there is none
   * @throws IOException what the work throws
   */
  public void run(Work work) throws IOException {
    try (Place place = place()) {
      place.take();
      work.run();
    }
  }

  /**
   * Returns a handle with which a request can take one of the limited places later, if it turns out
   * to need one.
   */
  public Place place() {
    return new Place();
  }

  /** The place of one request. Used by one thread. */
  public final class Place implements AutoCloseable {
    private boolean isTaken;

    private Place() {}

    /**
     * Takes the place, unless the request has it.
     *
     * @throws KittenException UNAVAILABLE when none is free
     */
    public void take() {
      if (!isTaken && !enter()) {
        throw new KittenException(ErrorCode.UNAVAILABLE, refusalMessage);
      }
      isTaken = true;
    }

    @Override
    public void close() {
      if (isTaken) {
        isTaken = false;
        leave();
      }
    }
  }

  private boolean enter() {
    CompletableFuture<?> turn = new CompletableFuture<>();
    synchronized (this) {
      if (freePlaces > 0) {
        freePlaces--;
        return true;
      }
      if (waiting.size() == maxWaiting) {
        return false;
      }
      waiting.add(turn);
    }
    awaitTurn.accept(turn);
    synchronized (this) {
      // The cancellation has no effect if the request has got a place meanwhile.
      turn.cancel(false);
      waiting.removeIf(CompletableFuture::isCancelled);
      return !turn.isCancelled();
    }
  }

  /** Hands the place to the request that has waited longest. */
  private synchronized void leave() {
    if (waiting.isEmpty()) {
      freePlaces++;
    } else {
      waiting.remove().complete(null);
    }
  }
}
