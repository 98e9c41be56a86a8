package io.kittenfs.http.server;

import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Formats and writes the lines of an access log on a thread of its own. Requests never wait for it:
 * lines for which there is no memory, or that cannot be written, are dropped and counted. Safe for
 * use by many threads.
 */
final class AccessLog implements MultiCollector, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AccessLog.class);

  private static final int MAX_WAITING_BYTES = 8 << 20;
  private static final int CHARS_PER_WRITE = 64 << 10;

  /** The pause between writes. The writer polls, so that no request has to wake a thread. */
  private static final Duration PAUSE = Duration.ofMillis(20);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final Output output;
  private final AccessLines format;
  private final TaskQueue writer;
  private final Queue<QueuedEntry> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final LongAdder droppedLines = new LongAdder();

  /** Whether the last write failed. Used by the writer only. */
  private boolean isFailing;

  /** Where the lines go. */
  @FunctionalInterface
  interface Output {
    /** Writes whole lines. */
    void append(byte[] lines) throws IOException;
  }

  private record QueuedEntry(AnsweredRequest request, int bytes) {}

  AccessLog(Output output, AccessLines format, Scheduler scheduler) {
    this.output = output;
    this.format = format;
    this.writer = new TaskQueue(scheduler, "access-log");
    writer.runEvery(PAUSE, this::writeWaiting);
  }

  /** Adds the line of a request. Never waits. */
  void add(AnsweredRequest request) {
    if (waitingBytes.get() >= MAX_WAITING_BYTES) {
      droppedLines.increment();
      return;
    }
    int bytes = request.estimatedMemoryBytes();
    waitingBytes.addAndGet(bytes);
    waiting.add(new QueuedEntry(request, bytes));
  }

  private void writeWaiting() {
    StringBuilder text = new StringBuilder();
    while (!waiting.isEmpty()) {
      text.setLength(0);
      int lines = 0;
      long freed = 0;
      for (; text.length() < CHARS_PER_WRITE && !waiting.isEmpty(); lines++) {
        QueuedEntry next = waiting.remove();
        freed += next.bytes();
        format.append(next.request(), text);
      }
      waitingBytes.addAndGet(-freed);
      write(text.toString(), lines);
    }
  }

  private void write(String text, int lineCount) {
    try {
      output.append(text.getBytes(StandardCharsets.UTF_8));
      isFailing = false;
    } catch (IOException e) {
      droppedLines.add(lineCount);
      if (!isFailing) {
        LOG.warn("The access log drops its lines until it can be written: {}", e.toString());
      }
      isFailing = true;
    }
  }

  /** How many lines were lost. */
  long droppedLines() {
    return droppedLines.sum();
  }

  @Override
  public MetricSnapshots collect() {
    return MetricSnapshots.of(
        CounterSnapshot.builder()
            .name("kittenfs_access_log_dropped_lines")
            .help("Requests that are missing in the access log, because it was slow or failed")
            .dataPoint(CounterDataPointSnapshot.builder().value((double) droppedLines()).build())
            .build());
  }

  /** Writes the lines that wait, unless that takes long. Idempotent. */
  @Override
  public void close() {
    writer.execute(this::writeWaiting);
    writer.close(CLOSE_TIMEOUT);
  }
}
