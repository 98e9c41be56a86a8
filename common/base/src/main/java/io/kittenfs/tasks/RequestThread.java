package io.kittenfs.tasks;

/**
 * A thread that may take the next request of a client. Other threads, such as the thread of a log,
 * must not be held by a client that sends fast.
 */
public class RequestThread extends Thread {
  /**
   * @param pool begins the thread's name
   */
  @SuppressWarnings("this-escape") // Thread's own methods, which no subclass overrides.
  public RequestThread(Runnable work, String pool) {
    super(work);
    setName(pool + "-" + getId());
    setDaemon(true);
  }
}
