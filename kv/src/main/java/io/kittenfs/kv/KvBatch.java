package io.kittenfs.kv;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Failures;
import io.kittenfs.http.KeyRoute;
import io.kittenfs.model.Key;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.ThreadShare;
import io.kittenfs.wire.ProblemDocument;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
  private static final int AT_ONCE = 8;

  private static final int THREADS = 16;

  private final Map<String, KeyRoute> routes;
  private final Bulkhead batches;
  private final Bulkhead lists;
  private final Scheduler scheduler;
  private final Executor threads;

  /**
   * @param routes the routes for one key, by method
   * @param batches limits batches
   * @param lists limits lists; each batch counts as one
   */
  KvBatch(Map<String, KeyRoute> routes, Bulkhead batches, Bulkhead lists, Scheduler scheduler) {
    this.routes = routes;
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
    private final BatchExchange.Sender sender;
    private final Deque<Pending> pending = new ArrayDeque<>();

    /** The last pending line for each key. */
    private final Map<Key, CompletableFuture<byte[]>> last = new HashMap<>();

    private record Pending(Key key, CompletableFuture<byte[]> answer) {}

    Run(Exchange exchange) {
      this.exchange = exchange;
      this.sender = BatchExchange.Sender.of(exchange);
    }

    void answer(List<BatchLine> lines) throws IOException {
      for (int i = 0; i < lines.size(); i++) {
        int number = i;
        BatchLine line = lines.get(i);
        if (pending.size() == AT_ONCE) {
          writeNext();
        }
        CompletableFuture<byte[]> answer =
            last.getOrDefault(line.key(), CompletableFuture.completedFuture(null))
                .handleAsync(
                    (before, failed) -> KvBatch.this.answer(line, number, sender), threads);
        last.put(line.key(), answer);
        pending.add(new Pending(line.key(), answer));
      }
      while (!pending.isEmpty()) {
        writeNext();
      }
    }

    private void writeNext() throws IOException {
      Pending next = pending.remove();
      exchange.output().write(scheduler.join(next.answer()));
      exchange.output().write('\n');
      last.remove(next.key(), next.answer());
    }
  }

  private byte[] answer(BatchLine line, int number, BatchExchange.Sender sender) {
    BatchExchange exchange = new BatchExchange(line, number, sender);
    try {
      routes.get(line.method()).handle(exchange, line.key());
    } catch (IOException | RuntimeException | Error e) {
      // Errors too, so that running out of memory is answered and logged.
      Failures.answer(exchange, e);
    }
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("key", line.key().text());
    answer.put("status", exchange.status());
    Optional.ofNullable(exchange.answered().get("ETag"))
        .ifPresent(etag -> answer.put("etag", etag));
    if (exchange.status() >= 400) {
      answer.put("detail", ProblemDocument.parse(exchange.answeredBody().toByteArray()).detail());
    } else if (line.method().equals("GET")) {
      Optional.ofNullable(exchange.answered().get("Content-Type"))
          .ifPresent(type -> answer.put("content_type", type));
      addValue(answer, exchange.answeredBody().toByteArray());
    }
    return WireJson.write(answer);
  }

  private static void addValue(Map<String, Object> answer, byte[] value) {
    if (hasControls(value)) {
      // Each control character would take six bytes as JSON text.
      answer.put("base64", value);
      return;
    }
    try {
      answer.put(
          "value", StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(value)).toString());
    } catch (CharacterCodingException itIsNoText) {
      answer.put("base64", value);
    }
  }

  private static boolean hasControls(byte[] value) {
    for (byte each : value) {
      if (each >= 0 && each < ' ' && each != '\t' && each != '\n' && each != '\r') {
        return true;
      }
    }
    return false;
  }
}
