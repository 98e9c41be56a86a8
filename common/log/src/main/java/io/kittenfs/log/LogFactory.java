package io.kittenfs.log;

import io.kittenfs.leveldb.Database;

/**
 * Starts the command log of a store, so that the store need not know whether its log is local or
 * replicated.
 */
@FunctionalInterface
public interface LogFactory {
  /**
   * Starts a log that applies its commands to this database with this state machine. The database
   * stays open as long as the log.
   */
  CommandLog open(Database database, StateMachine machine);
}
