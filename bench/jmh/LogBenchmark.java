package io.kittenfs.bench;

import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.log.Command;
import io.kittenfs.log.Fsync;
import io.kittenfs.log.LocalLog;
import io.kittenfs.log.StateMachine;
import io.kittenfs.log.Transaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;

/** Commands that write one row of 100 bytes: the maximum throughput of the log of a single copy. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class LogBenchmark {
  private static final byte[] VALUE = new byte[100];

  private Database database;
  private LocalLog log;

  private record Write(int row) implements Command<Boolean> {}

  /** Writes the row that a command names. */
  private static final class Rows implements StateMachine {
    @SuppressWarnings("unchecked")
    @Override
    public <R> R apply(Command<R> command, Transaction txn) {
      txn.put(ByteBuffer.allocate(4).putInt(((Write) command).row()).array(), VALUE);
      return (R) Boolean.TRUE;
    }
  }

  @Setup(Level.Trial)
  public void open() throws IOException {
    Path directory = Path.of(System.getProperty("bench.dir"));
    Path rows = Files.createDirectories(directory.resolve("log" + ProcessHandle.current().pid()));
    database =
        Database.open(rows, Engine.choose(EngineChoice.AUTO, directory.resolve("native")));
    log = new LocalLog(database, new Rows(), Fsync.ALWAYS, "log", new SystemScheduler());
  }

  @TearDown(Level.Trial)
  public void close() throws IOException {
    log.close();
    database.close();
  }

  @Benchmark
  @Threads(1)
  public boolean byOne() {
    return log.submitAndWait(new Write(1));
  }

  @Benchmark
  @Threads(32)
  public boolean byMany() {
    return log.submitAndWait(new Write((int) Thread.currentThread().getId()));
  }
}
