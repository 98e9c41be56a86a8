package io.kittenfs.kv;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Failures;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.ThreadShare;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * Runs many small requests for cluster keys in one: {@code POST /kv:batch}. Each line is handled
 * like a request of its own. Several run at once, but those for one key run in order. Safe for use
 * by many threads.
 */
final class KvBatch {
  private static final int BODY_BYTES = 4 << 20;
  private static final int LINES = 1000;

  /** Lines of one batch that run at once, or whose responses wait for earlier ones. */
  private static final int PARALLELISM = 8;

  private static final int THREADS = 16;

  private final ClusterKeys keys;
  private final AccessControl control;
  private final Bulkhead batches;
  private final Bulkhead lists;
  private final Scheduler scheduler;
  private final Executor threads;

  /**
   * @param control checks each line
   * @param batches limits batches
   * @param lists limits lists; each batch counts as one
   */
  KvBatch(
      ClusterKeys keys,
      AccessControl control,
      Bulkhead batches,
      Bulkhead lists,
      Scheduler scheduler) {
    this.keys = keys;
    this.control = control;
    this.batches = batches;
    this.lists = lists;
    this.scheduler = scheduler;
    this.threads = new ThreadShare(scheduler.threads("batch"), THREADS);
  }

  /** Answers with one line for each line of the request, in the same order. */
  void answer(Exchange exchange) throws IOException {
    batches.run(
        () ->
            lists.run(
                () -> {
                  // The whole body first: many clients read nothing before they have sent
                  // everything.
                  List<BatchLine> lines = lines(exchange);
                  exchange.begin(200, KvList.LINES);
                  new Run(exchange).answer(lines);
                }));
  }

  private static List<BatchLine> lines(Exchange exchange) throws IOException {
    byte[] body = exchange.contentLength() > BODY_BYTES ? null : read(exchange);
    if (body == null || body.length > BODY_BYTES) {
      throw new KittenException(
          ErrorCode.VALUE_TOO_LARGE,
          "A batch has at most " + BODY_BYTES + " bytes. Nothing was done; split it into several.");
    }
    List<BatchLine> lines = new ArrayList<>();
    int number = 0;
    for (int start = 0; start < body.length; number++) {
      int end = start;
      while (end < body.length && body[end] != '\n') {
        end++;
      }
      byte[] line = Arrays.copyOfRange(body, start, end);
      if (!isBlank(line)) {
        lines.add(parse(line, number + 1));
        requireFewEnough(lines);
      }
      start = end + 1;
    }
    if (lines.isEmpty()) {
      throw wrongNumber();
    }
    return lines;
  }

  private static void requireFewEnough(List<BatchLine> lines) {
    if (lines.size() > LINES) {
      throw wrongNumber();
    }
  }

  private static KittenException wrongNumber() {
    return invalid(
        "A batch has 1 to " + LINES + " lines, such as {\"get\": \"KEY\"}. Nothing was done.");
  }

  private static byte[] read(Exchange exchange) throws IOException {
    return exchange.body().readNBytes(BODY_BYTES + 1);
  }

  private static boolean isBlank(byte[] line) {
    for (byte each : line) {
      if (each != ' ' && each != '\t' && each != '\r') {
        return false;
      }
    }
    return true;
  }

  private static BatchLine parse(byte[] line, int number) {
    try {
      return BatchLine.parse(line);
    } catch (KittenException e) {
      throw new KittenException(
          e.code(), "Line " + number + ": " + e.getMessage() + " Nothing was done.", e);
    }
  }

  /** One batch. */
  private final class Run {
    private final Exchange exchange;
    private final ClusterKeys cluster;
    private final Optional<IdempotencyKey> idempotencyKey;
    private final Deque<Pending> pending = new ArrayDeque<>();

    /** The last pending line for each key. */
    private final Map<Key, CompletableFuture<byte[]>> last = new HashMap<>();

    private record Pending(Key key, CompletableFuture<byte[]> answer) {}

    Run(Exchange exchange) {
      this.exchange = exchange;
      this.cluster = keys.forRequest(exchange.requestId());
      this.idempotencyKey = WriteHeaders.key(exchange);
    }

    void answer(List<BatchLine> lines) throws IOException {
      for (int i = 0; i < lines.size(); i++) {
        if (pending.size() == PARALLELISM) {
          writeNext();
        }
        pending.add(new Pending(lines.get(i).key(), start(lines.get(i), i)));
      }
      while (!pending.isEmpty()) {
        writeNext();
      }
    }

    private CompletableFuture<byte[]> start(BatchLine line, int number) {
      try {
        control.requireForKey(exchange, line.method(), line.key().text());
      } catch (KittenException e) {
        return CompletableFuture.failedFuture(e);
      }
      ChangeOptions ofLine =
          new ChangeOptions(
              new Precondition.None(),
              idempotencyKey.map(key -> key.forLine(number)),
              !exchange.mayDestroy());
      CompletableFuture<byte[]> answer =
          last.getOrDefault(line.key(), CompletableFuture.completedFuture(null))
              .handleAsync((before, failed) -> BatchAnswers.run(cluster, line, ofLine), threads);
      last.put(line.key(), answer);
      return answer;
    }

    private byte[] await(Pending line) {
      try {
        return scheduler.join(line.answer());
      } catch (CompletionException e) {
        return BatchAnswers.failed(line.key(), Failures.problem(exchange, e.getCause()));
      }
    }

    private void writeNext() throws IOException {
      Pending next = pending.remove();
      exchange.output().write(await(next));
      exchange.output().write('\n');
      last.remove(next.key(), next.answer());
    }
  }
}
