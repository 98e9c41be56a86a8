package io.kittenfs.kv;

import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.Problem;
import io.kittenfs.http.Query;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.kv.FolderPlans.Planned;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.Removal;
import io.kittenfs.wire.FolderTotals;
import io.kittenfs.wire.FolderUndo;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Deletes all cluster keys with a prefix, {@code DELETE /kv?prefix=}, or brings deleted ones back,
 * {@code POST /kv:undo?prefix=}. Keys are changed in steps, so readers may still find the former
 * state of some meanwhile, and the request can be repeated after a failure. Safe for use by many
 * threads.
 */
final class PrefixOperations {
  static final String SINCE = "since";
  static final String REPLACED = "replaced";

  private final ClusterKeys keys;
  private final Bulkhead bulkhead;
  private final InstantSource clock;

  /**
   * @param bulkhead limits lists; each request counts as one
   */
  PrefixOperations(ClusterKeys keys, Bulkhead bulkhead, InstantSource clock) {
    this.keys = keys;
    this.bulkhead = bulkhead;
    this.clock = clock;
  }

  /** Answers a request that deletes keys. */
  void delete(Exchange exchange) throws IOException {
    FolderPlans plans =
        plans(exchange, "Use DELETE /kv/KEY, or ?prefix=photos/ to delete all keys below photos/.");
    Instant since = TimeParameters.past(exchange, SINCE, clock).orElse(Instant.EPOCH);
    boolean isOnlyHeld = exchange.query().flag(KvProtocol.HELD);
    if (isOnlyHeld || exchange.query().flag(KvProtocol.FOREVER)) {
      answer(
          exchange,
          true,
          () -> plans.remove((isOnlyHeld ? Removal.HELD : Removal.FOREVER).onlySince(since)));
    } else {
      answer(exchange, true, () -> plans.delete(since));
    }
  }

  /**
   * Answers a request that brings deleted keys back, or all of a folder as it was at a time. A
   * repeated request reverts nothing.
   */
  void undo(Exchange exchange) throws IOException {
    FolderPlans plans =
        plans(exchange, "Use ?key=KEY, or ?prefix=photos/ to restore all keys below photos/.");
    FolderUndo undo =
        new FolderUndo(
            TimeParameters.past(exchange, SINCE, clock), exchange.query().flag(REPLACED));
    Optional<Instant> at = TimeParameters.past(exchange, VersionRoutes.AT, clock);
    if (at.isPresent() && (undo.since().isPresent() || undo.withReplaced())) {
      throw invalid("Give ?at= without ?since= and ?replaced=.");
    }
    answer(
        exchange, false, () -> at.isPresent() ? plans.restore(at.get(), true) : plans.undo(undo));
  }

  private FolderPlans plans(Exchange exchange, String usage) {
    return new FolderPlans(
        keys, scope(exchange, usage), WriteHeaders.of(exchange, new Precondition.None()));
  }

  private void answer(Exchange exchange, boolean isDeletion, Supplier<Iterator<Planned>> plan)
      throws IOException {
    Conditions.refuse(exchange);
    boolean isDryRun = exchange.query().flag("dry_run");
    bulkhead.run(
        () -> {
          Run run = new Run(isDeletion, plan.get());
          if (isDryRun) {
            run.count();
            Json.write(exchange, 200, run.totals(null, null));
          } else {
            run.change(exchange);
          }
        });
  }

  private static ListScope scope(Exchange exchange, String usage) {
    Query query = exchange.query();
    String prefix = query.get("prefix").orElseThrow(() -> invalid("No key given. " + usage));
    if (!prefix.endsWith("/") && !query.flag("exact")) {
      throw invalid(
          "The ?prefix= does not end with a slash; ?prefix=photos, for example, would also match"
              + " photos2. Add the slash, or &exact=true to confirm.");
    }
    return ListQuery.of(exchange).scope();
  }

  private static KittenException invalid(String detail) {
    return KittenException.invalid(detail + " Nothing was changed.");
  }

  private static KittenException naming(Key key, KittenException failure) {
    return new KittenException(
        failure.code(),
        "The key "
            + key
            + " failed with status "
            + failure.code().status()
            + ". "
            + failure.getMessage(),
        failure);
  }

  /** One request. */
  private final class Run {
    private final boolean isDeletion;
    private final Iterator<Planned> plan;
    private long found;
    private long bytes;
    private long deleted;
    private long restored;
    private long notOlder;
    private long lost;
    private long overtaken;

    Run(boolean isDeletion, Iterator<Planned> plan) {
      this.isDeletion = isDeletion;
      this.plan = plan;
    }

    private List<KeyCall> nextStep() {
      List<KeyCall> step = new ArrayList<>();
      while (step.size() < ClusterKeys.KEYS_PER_STEP && plan.hasNext()) {
        Planned next = plan.next();
        next.call().ifPresent(step::add);
        bytes += next.bytes();
        lost += next.isLost() ? 1 : 0;
        notOlder += next.equals(Planned.NOT_OLDER) ? 1 : 0;
      }
      found += step.size();
      return step;
    }

    void count() {
      while (!nextStep().isEmpty()) {
        // Only counted.
      }
    }

    FolderTotals totals(Long allDeleted, Long allRestored) {
      return new FolderTotals(found, bytes, notOlder, lost, overtaken, allDeleted, allRestored);
    }

    /** Changes the keys, and writes a line after each step. */
    void change(Exchange exchange) throws IOException {
      try {
        List<KeyCall> step = nextStep();
        do {
          change(keys.forRequest(exchange.requestId()), step);
          writeProgress(exchange);
          step = nextStep();
        } while (!step.isEmpty());
      } catch (KittenException e) {
        KittenException told =
            new KittenException(
                e.code(),
                e.getMessage()
                    + " Before that, "
                    + (isDeletion
                        ? deleted + " keys were deleted."
                        : (restored + deleted) + " keys were restored."),
                e);
        if (exchange.committed()) {
          line(exchange, Problem.of(told).document(exchange.requestId()));
        }
        throw told;
      }
    }

    private void change(ClusterKeys cluster, List<KeyCall> calls) {
      List<KeyOutcome> outcomes = cluster.runAll(calls);
      List<KittenException> failures = new ArrayList<>();
      for (int i = 0; i < calls.size(); i++) {
        try {
          // Only an undo has conditions that may fail.
          if (!(isDeletion ? outcomes.get(i) : outcomes.get(i).ignoringUnmet()).hasChanged()) {
            overtaken += isDeletion ? 0 : 1;
          } else if (calls.get(i) instanceof KeyCall.Undo) {
            restored++;
          } else {
            deleted++;
          }
        } catch (KittenException e) {
          failures.add(naming(calls.get(i).key(), e));
        }
      }
      if (!failures.isEmpty()) {
        // "Nothing was stored" about one key must not hide that another may have changed.
        throw Collections.max(failures, Comparator.comparing(it -> it.code().mayHaveWritten()));
      }
    }

    private void writeProgress(Exchange exchange) throws IOException {
      if (!exchange.committed()) {
        exchange.begin(200, KvList.LINES);
      }
      line(
          exchange,
          totals(isDeletion || deleted > 0 ? deleted : null, isDeletion ? null : restored));
    }

    private void line(Exchange exchange, Object document) throws IOException {
      exchange.output().write(WireJson.write(document));
      exchange.output().write('\n');
      exchange.output().flush();
    }
  }
}
