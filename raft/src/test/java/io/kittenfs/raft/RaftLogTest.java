package io.kittenfs.raft;

import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.CommandLogContract;
import io.kittenfs.log.CommitObserver;
import io.kittenfs.log.StateMachine;
import io.kittenfs.tasks.SystemScheduler;
import java.nio.file.Path;
import java.util.Random;

/** A replicated log fulfils the contract of every log, on real threads and with the real clock. */
class RaftLogTest extends CommandLogContract {
  @Override
  protected CommandLog open(Database opened, StateMachine machine) {
    return RaftLog.open(
        65_536,
        opened,
        machine,
        new CounterCodec(),
        new OneMember(),
        new NoCopies(),
        new DivergenceMark(Path.of("none")),
        new LogRuntime(new SystemScheduler(), new Random(1), CommitObserver.NONE));
  }

  /** Other copies have the commands that this one failed to apply. */
  @Override
  protected boolean isTheOnlyCopy() {
    return false;
  }
}
