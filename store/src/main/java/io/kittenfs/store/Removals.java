package io.kittenfs.store;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.Span;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.command.GapsCommand;
import io.kittenfs.store.command.PurgeCommand;
import io.kittenfs.store.command.RemoveCommand;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.maintenance.Reclaimer;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Deletes keys, and removes entries of their histories. Thread-safe. */
final class Removals {
  /** The deletions in one such period share the record that they were not kept. */
  private static final long ERASURE_STEP_MILLIS = 1_000;

  private final Commands commands;
  private final StoreView view;
  private final StagedValues values;
  private final SpaceGuard space;
  private final Reclaimer reclaimer;

  Removals(Commands commands, StagedValues values, SpaceGuard space, Reclaimer reclaimer) {
    this.commands = commands;
    this.view = commands.view();
    this.values = values;
    this.space = space;
    this.reclaimer = reclaimer;
  }

  /** As {@link Store#remove}. */
  PreparedWrite<Optional<Metadata>> prepare(
      Key key, ChangeOptions options, Removal removal, StoreReader.RecordLookup records) {
    if (options.isByLifecycleRule() && !commands.submitter().watch().mayEndRetentionPeriods()) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE, "The clock has jumped, so nothing is removed by it yet.");
    }
    boolean holds = options.holds() && Commands.isHeldBySafeWrite(key);
    Object what =
        removal.isOrdinaryWithoutVersions()
            ? false
            : removal.equals(Removal.FOREVER) ? true : removal.text();
    long now = commands.submitter().nowMillis();
    WriteContext context =
        commands
            .context(options.author(), layerFor(key, removal, holds, options.condition(), records))
            .withOnce(
                commands.rememberedChange(
                    key, options.idempotencyKey(), List.of("delete", options.condition(), what)));
    Removal logged = commands.options().upgrade().isOpen() ? removal : removal.partOf(0);
    RemoveCommand command =
        new RemoveCommand(commands.slotOf(key), key, logged, options.condition(), now, context);
    boolean mayBeMany =
        (removal.kind() == Removal.Kind.FOREVER || removal.kind() == Removal.Kind.HELD)
            && hasManyFormerValues(key);
    return commands
        .prepared(key, command)
        .then(result -> {
          Optional<Metadata> removed = result.get();
          if (mayBeMany && removed.isPresent()) {
            purge(key, removal, removed.get().historyId());
          }
          if (!removal.isOrdinaryWithoutVersions()) {
            commands.submitter().wakeJanitor();
          }
          return removed;
        });
  }

  /**
   * The layer that receives the deleted value, unless that value is a version. Refuses a deletion
   * that needs disk space when there is none.
   */
  private Layer layerFor(
      Key key,
      Removal removal,
      boolean holdsOldValue,
      Precondition condition,
      StoreReader.RecordLookup records) {
    boolean hasVersions = view.versioning(key) != Versioning.OFF;
    if (!removal.isOrdinaryWithoutVersions()
        || (hasVersions && removal.kind() == Removal.Kind.VERSION)) {
      return holdsOldValue ? Layer.HELD : Layer.VALUES;
    }
    if ((hasVersions || holdsOldValue)
        && (condition instanceof Precondition.Matches
            || condition instanceof Precondition.AsScanned)) {
      // Going back in time and lifecycle rules delete with such a condition, and must work on a
      // full disk.
      // Each such deletion needs a present value, so their number is bounded.
      space.awaitHalfOfMinFree(commands.submitter().scheduler());
    } else if (hasVersions) {
      // The deletion frees nothing, and writes a delete marker.
      values.checkSpace();
    } else if (holdsOldValue) {
      requireRoomToHold(key, records);
    }
    if (holdsOldValue || hasVersions) {
      return holdsOldValue ? Layer.HELD : Layer.KEPT;
    }
    if (!commands.keepsValuesForUndo()) {
      return Layer.VALUES;
    }
    if (hasRoomToKeep(key, records)) {
      return Layer.KEPT;
    }
    records.of(key.hash()).ifPresent(value -> recordErasure(key));
    return Layer.VALUES;
  }

  /** Does not wait, because the deletion follows the record in the log. */
  private void recordErasure(Key key) {
    long now = commands.submitter().nowMillis();
    long start = now - now % ERASURE_STEP_MILLIS;
    Optional<CompletableFuture<Void>> _ =
        GapsCommand.Merge.ofErasure(view, key, new Span(start, start + ERASURE_STEP_MILLIS))
            .map(commands.submitter()::submitAsync);
  }

  /**
   * Whether one command may not be enough to remove the history of a key. Leaves a margin for
   * entries that are added before the command is applied.
   */
  private boolean hasManyFormerValues(Key key) {
    return IntStream.of(view.formerValuesIndexEntry(commands.slotOf(key), key).counts()).sum()
        > PurgeCommand.MAX_ENTRIES / 2;
  }

  private void purge(Key key, Removal removal, long belowVersionId) {
    try {
      for (long next = belowVersionId; next > 0; ) {
        next =
            commands
                .submitter()
                .submit(
                    new PurgeCommand(
                        commands.slotOf(key),
                        key,
                        removal,
                        next,
                        commands.submitter().nowMillis(),
                        commands.context()));
      }
    } catch (KittenException e) {
      throw new KittenException(
          ErrorCode.OUTCOME_UNKNOWN,
          "Only a part of the history of this key was removed. "
              + (e.code() == ErrorCode.FORBIDDEN ? "The rest has a lock." : "Repeat the deletion."),
          e);
    }
  }

  /**
   * Requires disk space if the value is small, because holding it writes a record that is large
   * beside it.
   */
  private void requireRoomToHold(Key key, StoreReader.RecordLookup records) {
    if (records.of(key.hash()).filter(record -> record.blob().isEmpty()).isPresent()) {
      values.checkSpace();
    }
  }

  /**
   * Whether a deleted value can be kept for undo. Keeping a small value writes a record that is
   * large beside it, and deletions must not fill the rest of a full disk.
   */
  private boolean hasRoomToKeep(Key key, StoreReader.RecordLookup records) {
    boolean othersHaveRoom = !values.areOtherCopiesFull();
    return (othersHaveRoom && !space.isFull())
        || records.of(key.hash()).flatMap(StoredRecord::blob).isPresent()
        || (othersHaveRoom && reclaimer.tryMakeRoomForKeptValue());
  }
}
