package io.kittenfs.kv;

import com.google.common.collect.Streams;
import io.kittenfs.access.Credential;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Failures;
import io.kittenfs.http.Problem;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.kv.move.KeyMover;
import io.kittenfs.kv.request.DeletionId;
import io.kittenfs.kv.request.WriteHeaders;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.VersionId;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskGroup;
import io.kittenfs.wire.UpgradeGate;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs the lines of one batch in rounds, each with at most one line of a key, and writes their
 * answers in order. The size of a value is not known before it is read. So a get first takes only a
 * small value, and a larger one in a later round that has memory for it. Used by one thread, once.
 */
final class BatchRun {

  /**
   * The memory budget of a batch, in bytes. It applies once to all small values together, and once
   * to the large values.
   */
  private static final int MEMORY_BUDGET_BYTES = 2 << 20;

  private static final int MAX_SMALL_VALUE_BYTES = 32 << 10;

  private static final int PARALLEL_MOVES = 8;

  private final Exchange exchange;
  private final ClusterKeys keys;
  private final AccessControl control;
  private final KeyMover mover;
  private final Scheduler scheduler;
  private final int maxSmallValueBytes;
  private final DeletionId deletion;

  /** Whether the answer to a get has the headers of the value. */
  private final boolean hasDetails;

  /** The lines whose answers are not written yet. */
  private final Deque<PendingLine> pending = new ArrayDeque<>();

  private static final class PendingLine {

    private final BatchLine line;
    private final ChangeOptions change;

    /** Receives the status of the line for the access log. */
    private final IntConsumer statusLogger;

    /** The bytes reserved for the line's value once it has turned out to be large; 0 until then. */
    private int reservedValueBytes;

    /** The response line; null until the line has run. */
    private byte[] responseLine;

    PendingLine(BatchLine line, ChangeOptions change, IntConsumer statusLogger) {
      this.statusLogger = statusLogger;
      this.line = line;
      this.change = change;
    }
  }

  BatchRun(
      Exchange exchange,
      ClusterKeys keys,
      AccessControl control,
      UpgradeGate upgrade,
      Scheduler scheduler,
      List<BatchLine> lines,
      boolean hasDetails) {
    this.hasDetails = hasDetails;
    this.mover = new KeyMover(exchange, keys, control, upgrade);
    this.scheduler = scheduler;
    this.exchange = exchange;
    this.keys = keys;
    this.control = control;
    this.deletion = DeletionId.of(exchange);
    this.maxSmallValueBytes = Math.min(MAX_SMALL_VALUE_BYTES, MEMORY_BUDGET_BYTES / lines.size());
    Optional<IdempotencyKey> once = WriteHeaders.idempotencyKey(exchange);
    Optional<Credential> token = control.tokenOf(exchange);
    for (BatchLine line : lines) {
      ChangeOptions change =
          new ChangeOptions(
              new Precondition.None(),
              once.map(key -> key.forBatchLine(pending.size())),
              token.filter(it -> it.grants().holdFormerValueOf(line.key().text())).isPresent(),
              WriteHeaders.author(exchange));
      pending.add(
          new PendingLine(
              line,
              change,
              exchange
                  .notes()
                  .noteListedKey(
                      line.method(),
                      line.key().text(),
                      line.version().map(VersionId::text).orElse(""),
                      line.removal().kind())));
    }
  }

  void answer() throws IOException {
    while (!pending.isEmpty()) {
      run(nextRound());
      while (!pending.isEmpty() && pending.element().responseLine != null) {
        exchange.output().write(pending.remove().responseLine);
        exchange.output().write('\n');
      }
    }
  }

  /**
   * Chooses the lines to run next. The first pending line is always included, because the answers
   * after it keep their memory until it is written.
   */
  private List<PendingLine> nextRound() {
    long used =
        pending.stream()
            .filter(it -> it.responseLine != null)
            .mapToLong(it -> it.reservedValueBytes)
            .sum();
    List<PendingLine> round = new ArrayList<>();
    Set<Key> seen = new HashSet<>();
    for (PendingLine next : pending) {
      if (next.responseLine == null && addKeys(next.line, seen)) {
        used += next.reservedValueBytes;
        if (round.isEmpty() || next.reservedValueBytes == 0 || used <= MEMORY_BUDGET_BYTES) {
          round.add(next);
        }
      }
    }
    return round;
  }

  /** Adds the keys of a line to a set, and returns whether all of them are new there. */
  private static boolean addKeys(BatchLine line, Set<Key> keys) {
    boolean isNew = keys.add(line.key());
    return line.move().map(move -> keys.add(move.to())).orElse(true) && isNew;
  }

  private void run(List<PendingLine> round) {
    Map<Boolean, List<PendingLine>> byIsMove =
        round.stream().collect(Collectors.partitioningBy(next -> next.line.move().isPresent()));
    runCalls(byIsMove.get(false));
    if (!byIsMove.get(true).isEmpty()) {
      runMoves(byIsMove.get(true));
    }
  }

  /** A move takes several calls, so moves run side by side to share their syncs. */
  private void runMoves(List<PendingLine> moves) {
    Map<PendingLine, KittenException> failures = new ConcurrentHashMap<>();
    try (TaskGroup tasks = new TaskGroup(scheduler, "moves", PARALLEL_MOVES)) {
      for (PendingLine next : moves) {
        try {
          Supplier<KeyMover.Moved> move =
              mover.prepare(next.line.move().orElseThrow(), next.change.idempotencyKey());
          tasks.start(
              1,
              () -> {
                try {
                  next.responseLine = WireJson.write(move.get());
                  next.statusLogger.accept(204);
                } catch (KittenException e) {
                  failures.put(next, e);
                }
              });
        } catch (KittenException e) {
          failures.put(next, e);
        }
      }
    }
    moves.stream().filter(failures::containsKey).forEach(next -> fail(next, failures.get(next)));
  }

  private void runCalls(List<PendingLine> round) {
    List<PendingLine> allowed = new ArrayList<>();
    List<KeyCall> calls = new ArrayList<>();
    for (PendingLine next : round) {
      try {
        control.requireForKey(exchange, next.line.actions(), next.line.key().text());
        if (next.line.usesHistory()) {
          control.requireOwnHistory(exchange, next.line.key().text());
        }
        if (next.line.isUndo() || next.line.method().equals("PUT")) {
          control
              .tokenOf(exchange)
              .ifPresent(
                  token -> control.bucketCreation().refuseIfDenied(token, next.line.key().text()));
        }
        calls.add(
            deletion.addTo(
                next.line.toKeyCall(
                    next.change,
                    Math.max(maxSmallValueBytes, next.reservedValueBytes),
                    control.rules())));
        allowed.add(next);
      } catch (KittenException e) {
        fail(next, e);
      }
    }
    Streams.forEachPair(allowed.stream(), keys.runAll(calls).stream(), this::recordOutcome);
  }

  private void recordOutcome(PendingLine done, KeyOutcome outcome) {
    if (outcome instanceof KeyOutcome.Found found
        && found.bytes().isEmpty()
        && found.info().size() <= BatchLine.MAX_VALUE_BYTES) {
      // The first retry reserves the value's size. If the value has outgrown that reservation, it
      // may grow again, so the maximum is reserved.
      done.reservedValueBytes =
          done.reservedValueBytes == 0 ? (int) found.info().size() : BatchLine.MAX_VALUE_BYTES;
      return;
    }
    try {
      done.responseLine =
          BatchAnswers.of(
              done.line,
              outcome,
              hasDetails
                  ? Optional.of(control.visibleFields(exchange, done.line.key().text()))
                  : Optional.empty());
      done.statusLogger.accept(BatchAnswers.status(outcome));
    } catch (KittenException e) {
      fail(done, e);
    }
  }

  private void fail(PendingLine failed, KittenException why) {
    Problem problem = Failures.problem(exchange, why);
    failed.responseLine = BatchAnswers.failed(failed.line.key(), problem);
    failed.statusLogger.accept(problem.status());
  }
}
