package io.kittenfs.worker;

import com.google.common.base.Suppliers;
import io.kittenfs.cluster.KeyCallsJson;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.WriteReceipt;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Runs the calls that another node sends in one request, and answers with the outcome of each.
 *
 * <p>The calls of one client run on a thread, by {@link KeyOperations#runAll}. The puts of
 * different clients each begin as they would in a request of their own, without a thread. One that
 * cannot is refused, so that it delays no other; its sender then repeats it alone. Thread-safe.
 */
record KeyCallsRoute(KeysOfWorker worker, Scheduler scheduler) {

  /** Answers the puts of different clients; see {@link NonBlockingRoute}. */
  CompletableFuture<Boolean> tryAnswer(Exchange exchange, byte[] body) {
    if (!isShared(exchange)) {
      return NonBlockingRoute.NEEDS_THREAD;
    }
    return putAll(KeyCallsJson.readCalls(body))
        .thenApply(outcomes -> {
          try {
            send(exchange, outcomes);
            return true;
          } catch (IOException e) {
            throw new CompletionException(e);
          }
        });
  }

  /** Answers any request, on a thread that may wait. */
  void answer(Exchange exchange) throws IOException {
    List<KeyCall> calls =
        KeyCallsJson.readCalls(
            JsonBodies.body(exchange, KeyCallsJson.MAX_BYTES, "These are too many calls."));
    send(exchange, isShared(exchange) ? scheduler.join(putAll(calls)) : runAll(calls));
  }

  private static boolean isShared(Exchange exchange) {
    return exchange.query().flag(KvProtocol.SHARED_PARAMETER);
  }

  private List<KeyOutcome> runAll(List<KeyCall> calls) {
    // If a request has a single call, its refusal fails the whole request, so that the sender tries
    // again elsewhere.
    return calls.size() <= 1
        ? calls.stream().map(call -> call.runOn(keysOf(call))).toList()
        : keysOf(calls.getFirst()).runAll(calls);
  }

  private KeyOperations keysOf(KeyCall call) {
    return worker.keys(call.key().slot());
  }

  /** Never fails: a refusal of the whole request would deny the puts that were stored. */
  private CompletableFuture<List<KeyOutcome>> putAll(List<KeyCall> calls) {
    List<CompletableFuture<KeyOutcome>> outcomes = beginInOneEntry(calls);
    return CompletableFuture.allOf(outcomes.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> outcomes.stream().map(CompletableFuture::join).toList());
  }

  /**
   * Begins the puts so that they share an entry of a replicated log. Otherwise the log would hold
   * the last ones back for the clients of the first, whose answer waits for the last ones.
   */
  private List<CompletableFuture<KeyOutcome>> beginInOneEntry(List<KeyCall> calls) {
    Supplier<List<CompletableFuture<KeyOutcome>>> beginOnce =
        Suppliers.memoize(() -> calls.stream().map(this::begin).toList());
    return calls.stream()
        .findFirst()
        .flatMap(first -> worker.replicas().withSlot(first.key().slot()))
        .filter(copy -> copy.group().isReplicated())
        .flatMap(copy -> copy.applyIfOpen(store -> store.submitTogether(beginOnce)))
        .orElseGet(beginOnce);
  }

  private CompletableFuture<KeyOutcome> begin(KeyCall call) {
    return CompletableFuture.completedFuture(call)
        .thenCompose(this::tryPut)
        .handle(KeyCallsRoute::outcome);
  }

  private CompletableFuture<Optional<WriteReceipt>> tryPut(KeyCall call) {
    return call instanceof KeyCall.Put put
        ? keysOf(put).tryPut(put.key(), put.options(), put.value())
        : CompletableFuture.completedFuture(Optional.empty());
  }

  private static KeyOutcome outcome(Optional<WriteReceipt> receipt, Throwable failure) {
    if (failure != null) {
      return new KeyOutcome.Failed(
          failure.getCause() instanceof KittenException known
              ? known
              : new KittenException(
                  ErrorCode.INTERNAL, KittenException.INTERNAL_ERROR_DETAIL, failure));
    }
    return receipt.isPresent()
        ? KeyOutcome.of(receipt.map(WriteReceipt::written))
        : new KeyOutcome.Failed(
            new KittenException(ErrorCode.UNAVAILABLE, "This write has to wait. Send it alone."));
  }

  private static void send(Exchange exchange, List<KeyOutcome> outcomes) throws IOException {
    for (KeyOutcome outcome : outcomes) {
      if (outcome instanceof KeyOutcome.Failed failed) {
        PeerRoutes.logDefect(exchange, failed.failure());
      }
    }
    boolean withDetails = outcomes.size() == 1 || isShared(exchange);
    Json.writeBytes(exchange, 200, KeyCallsJson.writeOutcomes(outcomes, withDetails));
  }
}
