package io.kittenfs.raft.ratis;

import java.lang.reflect.Field;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AwaitToRun;

/**
 * The entries that Ratis keeps in memory. A separate thread removes them when there are too many;
 * it needs the lock of the log. A log that closes waits for that thread while it holds the lock, so
 * both could wait forever.
 */
final class LogCache {
  private LogCache() {}

  /** Ends the thread that removes entries from the cache. Call this before the log is closed. */
  static void stopCleaning(RaftLog log) {
    try {
      // Ratis 3.3.0 has no public way to end the thread.
      Field thread = SegmentedRaftLog.class.getDeclaredField("cacheEviction");
      thread.setAccessible(true);
      ((AwaitToRun) thread.get(log)).close();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("This version of Ratis has another cache", e);
    }
  }
}
