package io.kittenfs.kv;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Problem;
import io.kittenfs.http.RequestNotes;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.folders.FolderPlans;
import io.kittenfs.keys.folders.FolderStep;
import io.kittenfs.keys.folders.FolderStep.Note;
import io.kittenfs.model.Key;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.history.Gap;
import io.kittenfs.model.history.Removal;
import io.kittenfs.text.WireName;
import io.kittenfs.wire.FolderTotals;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Runs one of the {@link FolderPlans} in batches, and reports its totals. Used once, by one thread.
 */
final class FolderRun {
  /** What a request does to its keys. */
  enum Kind {
    DELETED,
    RESTORED,
    LOCKED
  }

  private final Kind kind;
  private final Iterator<FolderStep> plan;
  private final Supplier<List<Gap>> gaps;
  private final Optional<FolderTotals.Earlier> earlier;
  private final Multiset<Note> notes = EnumMultiset.create(Note.class);
  private final Multiset<Kind> changes = EnumMultiset.create(Kind.class);
  private long keysToChange;
  private long bytes;

  /**
   * @param gaps supplies the gaps in the history; called again for each line of totals, since
   *     entries may be removed meanwhile
   * @param earlier the deleted keys that the plan leaves out
   */
  FolderRun(
      Kind kind,
      Iterator<FolderStep> plan,
      Supplier<List<Gap>> gaps,
      Optional<FolderTotals.Earlier> earlier) {
    this.kind = kind;
    this.plan = plan;
    this.gaps = gaps;
    this.earlier = earlier;
  }

  FolderRun(Kind kind, Iterator<FolderStep> plan) {
    this(kind, plan, List::of, Optional.empty());
  }

  private List<FolderStep> nextBatch() {
    List<FolderStep> step = new ArrayList<>();
    while (step.size() < ClusterKeys.KEYS_PER_BATCH && plan.hasNext()) {
      FolderStep next = plan.next();
      addToTotals(next);
      if (next.changesKey()) {
        step.add(next);
      }
    }
    return step;
  }

  private void addToTotals(FolderStep step) {
    keysToChange += step.changesKey() ? 1 : 0;
    // For an undo, only the restored bytes are counted, not those of the newer values that it
    // deletes.
    bytes += step.action() == FolderStep.Action.DELETE_AND_HOLD ? 0 : step.bytes();
    notes.add(step.note());
  }

  /**
   * One line in the output of a dry run, which describes one step.
   *
   * @param note why the key is left unchanged, or may be
   * @param line the line that runs this step in a batch, unless the key has changed; null if the
   *     key stays
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Shown(
      String key,
      String version,
      long bytes,
      String note,
      Instant expiresAt,
      Map<String, Object> line) {}

  /**
   * Changes nothing, and writes the line of the next step, or at the end the totals. Returns
   * whether more lines follow.
   */
  boolean writeLineOfDryRun(OutputStream out) throws IOException {
    if (!plan.hasNext()) {
      writeLine(out, totals(any -> null));
      return false;
    }
    FolderStep step = plan.next();
    addToTotals(step);
    Note why =
        step.action() == FolderStep.Action.DESTROY_VERSION ? step.ifUnchanged() : step.note();
    writeLine(
        out,
        new Shown(
            step.key(),
            step.version(),
            step.bytes(),
            why == Note.NONE ? null : WireName.of(why),
            step.expiresAt(),
            step.changesKey() ? step.toBatchLine(true) : null));
    return true;
  }

  /** The totals of a dry run. */
  FolderTotals dryRunTotals() {
    plan.forEachRemaining(this::addToTotals);
    return totals(any -> null);
  }

  private FolderTotals totals(Function<Kind, Long> changedCountByKind) {
    return new FolderTotals(
        keysToChange,
        bytes,
        notes.count(Note.NOT_OLDER),
        (long) notes.count(Note.LOST) + notes.count(Note.UNKNOWN),
        notes.count(Note.OVERTAKEN),
        (long) notes.count(Note.LOCKED) + notes.count(Note.HELD),
        notes.count(Note.NOT_KEPT),
        notes.count(Note.OLDER_HELD),
        gaps.get(),
        earlier.orElse(null),
        changedCountByKind.apply(Kind.DELETED),
        changedCountByKind.apply(Kind.RESTORED),
        changedCountByKind.apply(Kind.LOCKED));
  }

  /** Changes the keys, and writes a line with the totals after each batch. */
  void changeKeys(ClusterKeys keys, Function<FolderStep, KeyCall> callForStep, Exchange exchange)
      throws IOException {
    try {
      do {
        if (keysToChange > 0) {
          exchange.notes().flush(exchange.requestId());
        }
        changeKeys(keys, callForStep, nextBatch(), exchange.notes());
        writeProgress(exchange);
      } while (plan.hasNext());
    } catch (KittenException e) {
      KittenException told =
          new KittenException(
              e.code(),
              e.getMessage()
                  + " Before that, "
                  + changes.size()
                  + " keys were "
                  + WireName.of(kind)
                  + ".",
              e);
      if (exchange.committed()) {
        writeLine(exchange.stream(), Problem.of(told).document(exchange.requestId()));
      }
      throw told;
    }
  }

  private void changeKeys(
      ClusterKeys keys,
      Function<FolderStep, KeyCall> callForStep,
      List<FolderStep> batch,
      RequestNotes log) {
    List<KeyCall> calls = batch.stream().map(callForStep).toList();
    List<IntConsumer> statuses = calls.stream().map(call -> addToAccessLog(call, log)).toList();
    List<KeyOutcome> outcomes = keys.runAll(calls);
    List<KittenException> failures = new ArrayList<>();
    for (int i = 0; i < calls.size(); i++) {
      try {
        // Only an undo has conditions that may fail.
        if ((kind == Kind.RESTORED ? outcomes.get(i).ignoringFailedPrecondition() : outcomes.get(i))
            .hasChanged()) {
          changes.add(calls.get(i) instanceof KeyCall.Delete ? Kind.DELETED : kind);
          statuses.get(i).accept(calls.get(i) instanceof KeyCall.Delete ? 204 : 200);
        } else {
          notes.add(batch.get(i).ifUnchanged());
          statuses.get(i).accept(304);
        }
      } catch (KittenException e) {
        statuses.get(i).accept(e.code().status());
        failures.add(withKeyInMessage(calls.get(i).key(), e));
      }
    }
    if (!failures.isEmpty()) {
      // Prefers a failure that may have written: "Nothing was stored" about one key must not hide
      // that another key may have changed.
      throw Collections.max(failures, Comparator.comparing(it -> it.code().mayHaveWritten()));
    }
  }

  private static IntConsumer addToAccessLog(KeyCall call, RequestNotes log) {
    Optional<VersionId> version =
        call instanceof KeyCall.Delete delete
            ? Optional.of(delete.removal().version()).filter(id -> !id.isNull())
            : call instanceof KeyCall.Undo undo ? undo.id() : Optional.empty();
    return log.noteListedKey(
        call instanceof KeyCall.Delete ? "DELETE" : "POST",
        call.key().text(),
        version.map(VersionId::text).orElse(""),
        call instanceof KeyCall.Delete deletion ? deletion.removal().kind() : Removal.Kind.PRESENT);
  }

  private static KittenException withKeyInMessage(Key key, KittenException failure) {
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

  private void writeProgress(Exchange exchange) throws IOException {
    FolderTotals totals =
        totals(each ->
            each == kind || changes.contains(each) ? Long.valueOf(changes.count(each)) : null);
    if (!exchange.committed()) {
      exchange.begin(200, KvList.NDJSON_TYPE);
    }
    writeLine(exchange.stream(), totals);
  }

  static void writeLine(OutputStream out, Object document) throws IOException {
    out.write(WireJson.write(document));
    out.write('\n');
    out.flush();
  }
}
