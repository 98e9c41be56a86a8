package io.kittenfs.log;

/**
 * A self-contained change: it carries the time, the random numbers and the ids that it needs, so
 * that applying it is a pure function of the state and the command.
 *
 * @param <R> the type of its result
 */
public interface Command<R> {
  /**
   * The approximate size of this command in bytes. It limits what a log queues and what one batch
   * holds. The default suits a command that has no values in it.
   */
  default int weight() {
    return 512;
  }
}
