package io.kittenfs.cluster;

import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.WriteReceipt;
import io.kittenfs.model.Key;
import io.kittenfs.tasks.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/**
 * Sends small puts to the leaders of their groups without blocking a thread. Under load, puts for
 * one group share a request, because a request costs both nodes more than a put in it. Thread-safe.
 *
 * <p>Most clients write again as soon as they have their answer. So after several puts were
 * answered, the next ones gather until there are as many again, for at most a quarter of the last
 * round trip and {@link #MAX_DELAY}. A few clients never wait. No put waits for the answer to
 * another: that could take a long round trip, and the leader may be holding its log entry open for
 * this very put.
 *
 * <p>Each put is sent once and has its own outcome. If the response is lost, the outcome of all
 * puts in the request is unknown. Groups share no request, so that one cannot delay another.
 */
final class SharedPuts {

  /** Fewer clients lose more by waiting for each other than a shared request saves. */
  private static final int MIN_CLIENTS = 6;

  private static final Duration MAX_DELAY = Duration.ofMillis(2);

  /**
   * With {@link #MAX_BATCH_BYTES}, this keeps a request and its response small enough to need no
   * thread on either node.
   */
  private static final int MAX_BATCH_PUTS = 64;

  private static final int MAX_BATCH_BYTES = 32 << 10;

  private final FirstAttempt firstAttempt;
  private final MapCache maps;
  private final Scheduler scheduler;
  private final Map<Integer, GroupQueue> queues = new ConcurrentHashMap<>();

  SharedPuts(FirstAttempt firstAttempt, MapCache maps, Scheduler scheduler) {
    this.firstAttempt = firstAttempt;
    this.maps = maps;
    this.scheduler = scheduler;
  }

  /** A put, the id of its client's request, and its result. */
  private record WaitingPut(
      KeyCall.Put call,
      Optional<String> requestId,
      CompletableFuture<Optional<WriteReceipt>> result) {}

  /** The results of the puts in one request. */
  private interface Results {
    /** Returns the result of a put, or throws its failure. */
    Optional<WriteReceipt> of(int index);
  }

  /** Sends a put to another node; the result is that of {@link KeyOperations#tryPut}. */
  CompletableFuture<Optional<WriteReceipt>> send(
      Key key, PutOptions options, byte[] value, Optional<String> requestId) {
    Optional<KeyCall.Put> call =
        KeyCall.Put.of(key, options, value).filter(any -> maps.upgradeGate().isOpen());
    int bytes = call.map(KeyCallsJson::bytesOf).orElse(Integer.MAX_VALUE);
    // The leader needs a thread for a put that holds the replaced value.
    if (bytes > MAX_BATCH_BYTES / 2 || options.change().holds()) {
      return sendAlone(key, options, value, requestId);
    }
    WaitingPut put = new WaitingPut(call.orElseThrow(), requestId, new CompletableFuture<>());
    queues.computeIfAbsent(maps.group(key.slot()), _ -> new GroupQueue()).add(put, bytes);
    return put.result();
  }

  private CompletableFuture<Optional<WriteReceipt>> sendAlone(
      Key key, PutOptions options, byte[] value, Optional<String> requestId) {
    return exchange(KvRequests.put(key, options), value, requestId)
        .thenApply(response -> response.map(OwnerResponse::receipt));
  }

  /** Sends a request once. The result is empty if nothing happened. */
  private CompletableFuture<Optional<OwnerResponse>> exchange(
      KvRequest request, byte[] value, Optional<String> requestId) {
    CompletableFuture<OwnerResponse> response = new CompletableFuture<>();
    return firstAttempt
        .send(
            requestId.map(request::withRequestId).orElse(request),
            value,
            (status, fields, body) ->
                OwnerResponse.read(status, fields, body).thenApply(response::complete))
        .thenApply(isAnswered -> isAnswered ? Optional.of(response.join()) : Optional.empty());
  }

  /** Sends puts in one request, which has the id of the first. */
  private CompletableFuture<Results> sendTogether(List<WaitingPut> batch) {
    WaitingPut first = batch.getFirst();
    if (batch.size() == 1) {
      KeyCall.Put put = first.call();
      return sendAlone(put.key(), put.options(), put.value(), first.requestId())
          .thenApply(receipt -> _ -> receipt);
    }
    List<KeyCall> calls = batch.stream().<KeyCall>map(WaitingPut::call).toList();
    return exchange(KvRequests.sharedPuts(calls), new byte[0], first.requestId())
        .thenApply(response -> response.map(it -> KeyCallsJson.readOutcomes(it, calls.size())))
        .thenApply(outcomes -> index -> outcomes.flatMap(all -> receipt(all.get(index))));
  }

  private static Optional<WriteReceipt> receipt(KeyOutcome outcome) {
    return outcome.isTemporaryRefusal()
        ? Optional.empty()
        : outcome.written().map(WriteReceipt.class::cast);
  }

  /** The puts that gather for one group. */
  private final class GroupQueue {
    private List<WaitingPut> batch = new ArrayList<>();
    private int batchBytes;
    private int unansweredPuts;
    private Scheduler.Timer timer = () -> {};

    /** How many clients have just had their answer, and have not written again. */
    private int expectedPuts;

    private long lastAnswerNanos;
    private long roundTripNanos;

    void add(WaitingPut put, int bytes) {
      List<WaitingPut> full = List.of();
      List<WaitingPut> complete = List.of();
      synchronized (this) {
        if (batch.size() == MAX_BATCH_PUTS || batchBytes + bytes > MAX_BATCH_BYTES) {
          full = takeBatch();
        }
        batch.add(put);
        batchBytes += bytes;
        expectedPuts = isAnsweredWithin(roundTripNanos) ? Math.max(0, expectedPuts - 1) : 0;
        unansweredPuts++;
        if (expectedPuts == 0 || unansweredPuts + expectedPuts < MIN_CLIENTS) {
          complete = takeBatch();
        } else if (batch.size() == 1) {
          timer = scheduler.after(Duration.ofNanos(delayNanos()), () -> start(takeBatch()));
        }
      }
      start(full);
      start(complete);
    }

    private long delayNanos() {
      return Math.min(roundTripNanos / 4, MAX_DELAY.toNanos());
    }

    private boolean isAnsweredWithin(long nanos) {
      return scheduler.nanoTime() - lastAnswerNanos < nanos;
    }

    private synchronized void onAnswer(int puts, long sentNanos) {
      unansweredPuts -= puts;
      // Only answers that arrive together add up, so that clients that have left are forgotten.
      expectedPuts = puts + (isAnsweredWithin(delayNanos()) ? expectedPuts : 0);
      lastAnswerNanos = scheduler.nanoTime();
      roundTripNanos = lastAnswerNanos - sentNanos;
    }

    private synchronized List<WaitingPut> takeBatch() {
      List<WaitingPut> taken = batch;
      batch = new ArrayList<>();
      batchBytes = 0;
      timer.cancel();
      return taken;
    }

    private void start(List<WaitingPut> puts) {
      if (puts.isEmpty()) {
        return;
      }
      long sentNanos = scheduler.nanoTime();
      CompletableFuture<Results> results =
          CompletableFuture.completedFuture(puts).thenCompose(SharedPuts.this::sendTogether);
      Future<?> _ =
          results.whenComplete((_, _) -> {
            onAnswer(puts.size(), sentNanos);
            for (int i = 0; i < puts.size(); i++) {
              int index = i;
              Future<?> _ =
                  puts.get(i).result().completeAsync(() -> results.join().of(index), Runnable::run);
            }
          });
    }
  }
}
