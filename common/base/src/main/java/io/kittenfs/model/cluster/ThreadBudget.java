package io.kittenfs.model.cluster;

/**
 * How many of a node's request threads may wait at a time, by reason. Nodes call each other, so
 * some threads must always remain for the requests that others wait for: the package
 * io.kittenfs.http.server has the proof, and {@code ThreadBudgetTest} checks these numbers.
 */
public final class ThreadBudget {
  /**
   * All request threads of a node. Each may hold a body's buffers; together they stay far below the
   * smallest heap, 128 MB.
   */
  public static final int ALL_REQUEST_THREADS = 672;

  /** Threads that receive large bodies from clients, which may be slow. */
  public static final int THREADS_FOR_CLIENT_BODIES = 64;

  /**
   * How many of the {@link #THREADS_FOR_CLIENT_BODIES} threads may read an HTML form upload whose
   * signature has not arrived yet, so that its sender is still unauthenticated.
   */
  public static final int THREADS_FOR_UNKNOWN_SENDERS = 16;

  /** Threads that wait until a password has been compared with its slow hash. */
  public static final int THREADS_FOR_PASSWORDS = 64;

  /** Threads that receive large bodies forwarded by other nodes. */
  public static final int THREADS_FOR_NODE_BODIES = 64;

  /** Threads that wait for the owner of a key. */
  public static final int THREADS_FOR_FORWARDING = 96;

  /** Threads that answer a listing by merging the keys of all workers. */
  public static final int THREADS_FOR_LISTS = 16;

  /** Threads that wait for one of the {@link #THREADS_FOR_LISTS} places. They hold no buffers. */
  public static final int THREADS_WAITING_TO_LIST = 192;

  /** Threads that wait for slots in the last step of their move. On a worker only. */
  public static final int THREADS_FOR_FROZEN_SLOTS = 32;

  /** Threads that wait to learn how much of a quota other groups have used. On a worker only. */
  public static final int THREADS_FOR_QUOTA_CHECKS = 64;

  /** Threads that stream events or the state of the rebalance. On a master only. */
  public static final int THREADS_FOR_FEEDS = 32;

  /** Threads that wait for the acting master. On a master only. */
  public static final int THREADS_FOR_ACTING_MASTER = 64;

  /** Threads that read a page of a list for another node, which waits for it. */
  public static final int THREADS_FOR_LIST_PAGES = 32;

  /** How many of the forwarding threads may wait for one worker that does not answer. */
  public static final int THREADS_PER_UNREACHABLE_WORKER = 16;

  /** How many of the forwarding threads may wait for all workers that do not answer. */
  public static final int THREADS_FOR_ALL_UNREACHABLE_WORKERS = 32;

  /** Threads that wait until other members have copied or joined a large value. */
  public static final int THREADS_FOR_REPLICATION = 16;

  /** Threads that wait for the file of a large value that this copy lacks. */
  public static final int THREADS_FOR_MISSING_FILES = 16;

  private ThreadBudget() {}
}
