package io.kittenfs.bench;

import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.log.Fsync;
import io.kittenfs.log.LocalLog;
import io.kittenfs.model.Key;
import io.kittenfs.store.PutRequest;
import io.kittenfs.store.Store;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.record.Stored;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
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

/** Values of 100 bytes in a store without HTTP: the maximum throughput of a worker. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class StoreBenchmark {
  private static final int KEYS = 100_000;
  private static final int PARALLELISM = 1_000;
  private static final byte[] VALUE = new byte[100];

  private Store store;

  @Setup(Level.Trial)
  public void open() throws IOException {
    Path directory = Path.of(System.getProperty("bench.dir"));
    store =
        Store.open(
            directory.resolve("store" + ProcessHandle.current().pid()),
            Engine.choose(EngineChoice.AUTO, directory.resolve("native")),
            StoreOptions.ownStore(),
            (database, machine) -> new LocalLog(database, machine, Fsync.ALWAYS, "log", new SystemScheduler()),
            new SpaceGuard(() -> Long.MAX_VALUE, 0),
            InstantSource.system(),
            new Random());
    for (int first = 0; first < KEYS; first += PARALLELISM) {
      List<CompletableFuture<Stored>> stored = new ArrayList<>();
      for (int key = first; key < first + PARALLELISM; key++) {
        stored.add(store.tryPut(Key.of("key" + key), value()));
      }
      stored.forEach(CompletableFuture::join);
    }
  }

  @TearDown(Level.Trial)
  public void close() throws IOException {
    store.close();
  }

  private PutRequest value() throws IOException {
    try (ValueWriter writer = store.newValue()) {
      writer.write(VALUE, 0, VALUE.length);
      return new PutRequest(
          writer.finish(),
          RepresentationFields.ofType("application/octet-stream"),
          new Precondition.None(),
          Optional.empty());
    }
  }

  private static Key anyKey() {
    return Key.of("key" + ThreadLocalRandom.current().nextInt(KEYS));
  }

  @Benchmark
  @Threads(1)
  public Optional<OpenValue> getByOne() {
    return store.tryGet(anyKey());
  }

  @Benchmark
  @Threads(2)
  public Optional<OpenValue> getByTwo() {
    return store.tryGet(anyKey());
  }

  @Benchmark
  @Threads(1)
  public Stored putByOne() throws IOException {
    return store.put(anyKey(), value());
  }

  @Benchmark
  @Threads(32)
  public Stored putByMany() throws IOException {
    return store.put(anyKey(), value());
  }
}
