package io.kittenfs.commands.readahead;

import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.files.IoAction;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs steps in order, and requests small values before their turn: present ones in batches, and
 * versions side by side. A large value is requested only at its turn, because a node does not wait
 * long for its reader. Used by one thread.
 */
public final class ReadAhead implements Closeable {

  private static final int PARALLELISM = 8;

  /** A response of this size fits into the buffers of its connection. */
  static final int SMALL_BYTES = 32 << 10;

  /** One batch is read while the steps of the one before run. */
  private static final int MAX_PENDING_STEPS = 2 * ValueBatch.MAX_KEYS;

  private static final int MAX_PENDING_BYTES = 2 << 20;

  private final RemoteKeys keys;
  private final ExecutorService threads = Executors.newFixedThreadPool(PARALLELISM);
  private final Deque<PendingStep> pendingSteps = new ArrayDeque<>();
  private long pendingBytes;
  private PendingBatch batch = new PendingBatch();

  /** False after a batch has brought nothing, as behind a proxy that refuses it. */
  private boolean usesBatches = true;

  /** Opens a value, or throws the failure of its GET. */
  public interface Request {
    Value open() throws IOException;
  }

  /** A step that needs a value. The step opens and closes the value. */
  public interface ValueStep {
    void run(Request request) throws IOException;
  }

  private record PendingStep(IoAction step, CompletableFuture<Value> value, long bytes) {}

  private final class PendingBatch {
    private final ValueBatch wanted = new ValueBatch();

    /** Null until it is sent. */
    private CompletableFuture<Map<String, Value>> values;

    void send() {
      if (values == null) {
        values = CompletableFuture.supplyAsync(() -> wanted.read(keys), threads);
        batch = new PendingBatch();
      }
    }

    Value open(String key) throws IOException {
      send();
      Value value = values.join().get(key);
      if (value != null) {
        return value;
      }
      Value alone = keys.send("GET", key);
      usesBatches &= !values.join().isEmpty();
      return alone;
    }
  }

  public ReadAhead(RemoteKeys keys) {
    this.keys = keys;
  }

  /** Adds a step that needs no value. */
  public void add(IoAction step) throws IOException {
    if (pendingSteps.isEmpty()) {
      step.run();
    } else {
      add(new PendingStep(step, new CompletableFuture<>(), 0), MAX_PENDING_STEPS);
    }
  }

  /** Adds a step for the present value of a key, which had this size. */
  public void add(String key, long size, ValueStep step) throws IOException {
    if (!usesBatches) {
      add(Call.ofKey("GET", key), size, step);
    } else if (size > SMALL_BYTES) {
      add(() -> step.run(() -> keys.send("GET", key)));
    } else {
      PendingBatch own = batch;
      own.wanted.add(key, size);
      if (own.wanted.isFull()) {
        own.send();
      }
      add(
          new PendingStep(() -> step.run(() -> own.open(key)), new CompletableFuture<>(), size),
          MAX_PENDING_STEPS);
    }
  }

  /** Adds a step for a value that had this size. */
  public void add(Call getCall, long size, ValueStep step) throws IOException {
    if (size > SMALL_BYTES) {
      finish();
      step.run(() -> keys.send(getCall));
      return;
    }
    CompletableFuture<Value> value = CompletableFuture.supplyAsync(() -> open(getCall), threads);
    add(new PendingStep(() -> step.run(() -> await(value)), value, size), PARALLELISM);
  }

  private void add(PendingStep step, int maxPending) throws IOException {
    pendingSteps.add(step);
    pendingBytes += step.bytes();
    while (pendingSteps.size() >= maxPending || pendingBytes > MAX_PENDING_BYTES) {
      runNext();
    }
  }

  private void runNext() throws IOException {
    PendingStep next = pendingSteps.remove();
    pendingBytes -= next.bytes();
    next.step().run();
  }

  private Value open(Call getCall) {
    try {
      return keys.send(getCall);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Value await(CompletableFuture<Value> value) throws IOException {
    try {
      return value.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof UncheckedIOException failure) {
        throw failure.getCause();
      }
      throw e;
    }
  }

  /** Runs the steps that are left. */
  public void finish() throws IOException {
    while (!pendingSteps.isEmpty()) {
      runNext();
    }
  }

  /** Drops the steps that are left. */
  @Override
  public void close() {
    for (PendingStep step : pendingSteps) {
      Future<?> _ = step.value().thenAccept(Value::close);
    }
    threads.shutdown();
  }
}
