package io.kittenfs.raft.ratis;

import io.kittenfs.log.LogPosition;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/** Converts positions: the indices of Ratis begin at 0, those of KittenFS at 1. */
final class Positions {
  private Positions() {}

  static LogPosition of(long term, long ratisIndex) {
    return new LogPosition(term, fromRatisIndex(ratisIndex));
  }

  static long fromRatisIndex(long ratisIndex) {
    return ratisIndex + 1;
  }

  /** The Ratis index of a position; {@link RaftLog#INVALID_LOG_INDEX} before the first entry. */
  static long ratisIndex(LogPosition position) {
    return position.index() - 1;
  }

  static TermIndex termIndex(LogPosition position) {
    return TermIndex.valueOf(position.term(), ratisIndex(position));
  }
}
