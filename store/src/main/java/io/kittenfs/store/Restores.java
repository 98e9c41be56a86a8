package io.kittenfs.store;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RequestText;
import io.kittenfs.model.ValueDigests;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.command.RestoreCommand;
import io.kittenfs.store.command.Twins;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.record.BucketShare;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.Overhead;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.StagedValue;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Restores former values. A kept or held value moves back into the place of the present one. An old
 * version stays in the history; the new present value shares its bytes (see {@link Twins}), or else
 * is a copy that counts against the quota like any write. Thread-safe.
 */
record Restores(Commands commands, StoreWriter writer, StagedValues values, SpaceGuard space) {

  /** The entry that an undo would bring back, as far as this copy knows. */
  Optional<HistoryEntry> entryToRestore(Key key, Optional<VersionId> id) {
    return commands
        .reader()
        .entryWithinRead(
            key,
            (history, time) ->
                id.isPresent()
                    ? history.find(id.get(), KeyHistory.ALL_LAYERS)
                    : history.newestRestorable(time));
  }

  private boolean needsCopy(HistoryEntry entry, String author) {
    return entry.layer() == Layer.VERSIONS
        && entry.sharesBytesWithOtherVersions()
        && commands
            .reader()
            .entryWithinRead(
                entry.metadata().key(),
                (history, time) ->
                    history
                        .find(new VersionId(entry.id()), KeyHistory.VERSION_LAYERS)
                        .filter(old -> !Twins.mayRestoreWithoutCopy(history, old, author)))
            .isPresent();
  }

  /** What an undo would add to its bucket; empty for nothing. */
  Optional<QuotaGuard.QuotaDemand> demand(Key key, Optional<VersionId> id, String author) {
    // The bytes of a held value count against the quota already; only the object is new.
    return entryToRestore(key, id)
        .filter(entry -> entry.isForUndo() || needsCopy(entry, author))
        .map(entry ->
            new QuotaGuard.QuotaDemand(
                key,
                BucketName.of(key).orElse(BucketShare.NO_BUCKET),
                Usage.of(1, entry.layer() == Layer.HELD ? 0 : entry.metadata().size())
                    .withOverheadBytes(Overhead.of(entry.record()).bytes()),
                false,
                entry.isForUndo(),
                0));
  }

  /**
   * As {@link Store#undo}, once the log allows reads.
   *
   * @param isOutsideBatch false in a batch, whose other writes must not wait for the file of a
   *     large value
   */
  PreparedWrite<Optional<Metadata>> prepare(
      Key key, ChangeOptions options, Optional<VersionId> id, boolean isOutsideBatch) {
    // Read the present value first, so that a change in between fails the condition of the copy.
    Optional<Metadata> present =
        hasVersions(key)
            ? commands.reader().recordWithinRead(key.hash()).map(StoredRecord::metadata)
            : Optional.empty();
    Optional<HistoryEntry> wanted = entryToRestore(key, id);
    List<?> content =
        id.isPresent()
            ? List.of("undo", options.condition(), id.get())
            : List.of("undo", options.condition());
    if (wanted.filter(HistoryEntry::isMarker).isPresent()) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "This version is a deletion. Choose an earlier one, or delete the key.");
    }
    if (wanted.filter(entry -> needsCopy(entry, options.author())).isPresent()) {
      return copy(
          wanted.get(),
          options,
          content,
          id.isPresent() ? options.condition() : orUnchanged(options.condition(), present),
          isOutsideBatch);
    }

    // A restore must work on a full disk: a stolen token can fill the disk, and making room could
    // remove the very value that is wanted.
    space.awaitHalfOfMinFree(commands.submitter().scheduler());
    long now = commands.submitter().nowMillis();
    int slot = commands.slotOf(key);
    // The id 0 means the newest former value, so a version that is not found gets at least the id
    // 1, which no entry has.
    long number =
        id.map(any -> wanted.map(HistoryEntry::id).orElse(Math.max(1, any.value()))).orElse(0L);
    // The present value is kept even without undo, so that a second undo reverts the first.
    WriteContext context =
        commands
            .context()
            .withAuthor(options.author())
            .withKeptIn(Optional.of(Layer.KEPT))
            .withOnce(commands.rememberedChange(key, options.idempotencyKey(), content));
    return commands.prepared(
        key, new RestoreCommand(slot, key, number, options.condition(), now, context));
  }

  private boolean hasVersions(Key key) {
    int slot = commands.slotOf(key);
    return commands
        .view()
        .hasEntryIn(Layer.VERSIONS, slot, commands.view().slot(slot).generation(), key);
  }

  /**
   * Requires the key to be unchanged, unless the caller has a condition. The newest former version
   * is the right one only while the key is as it was read.
   */
  private static Precondition orUnchanged(Precondition condition, Optional<Metadata> present) {
    if (!(condition instanceof Precondition.None)) {
      return condition;
    }
    return present.map(it -> Precondition.matching(it.etag())).orElseGet(Precondition.Absent::new);
  }

  private PreparedWrite<Optional<Metadata>> copy(
      HistoryEntry old,
      ChangeOptions options,
      List<?> requestIdentity,
      Precondition condition,
      boolean isOutsideBatch) {

    if (old.record().blob().isPresent() && !isOutsideBatch) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE, "A large version is restored by itself. Try again.");
    }
    PutRequest request =
        new PutRequest(
            stage(old),
            old.metadata().fields().withoutLock(),
            condition,
            Optional.empty(),
            options
                .idempotencyKey()
                .map(once ->
                    new IdempotencyKey(once.text(), Optional.of(RequestText.of(requestIdentity)))),
            new GivenTimes(Optional.of(old.metadata().modified()), Optional.empty()),
            false,
            Optional.empty(),
            options.author());
    try {
      return writer
          .put(old.metadata().key(), request)
          .then(result ->
              Optional.of(await(result, request, !condition.equals(options.condition()))));
    } catch (SlotFrozenException e) {
      values.discard(request.value());
      throw e;
    }
  }

  private Metadata await(
      Supplier<PutOutcome> result, PutRequest request, boolean hasAddedCondition) {
    try {
      return result.get().metadata();
    } catch (SlotFrozenException e) {
      values.discard(request.value());
      throw e;
    } catch (PreconditionFailedException e) {
      throw hasAddedCondition ? RestoreCommand.changedMeanwhile() : e;
    }
  }

  private StagedValue stage(HistoryEntry old) {
    Metadata metadata = old.metadata();
    return BlobContent.of(old.record())
        .flatMap(blob -> values.join(List.of(blob), metadata.size(), metadata.digest().asBytes()))
        .orElseGet(() -> copyOfBytes(old));
  }

  private StagedValue copyOfBytes(HistoryEntry old) {
    Key key = old.metadata().key();
    StoreReader.RecordLookup same =
        hash -> entryToRestore(key, Optional.of(new VersionId(old.id()))).map(HistoryEntry::record);
    try (OpenValue value =
            commands.reader().get(key.hash(), same).orElseThrow(RestoreCommand::changedMeanwhile);
        ValueWriter copy = values.newValue()) {
      copy.useSha256(ValueDigests.isSha256(old.metadata().digest()));
      value.writeTo(copy, 0, old.metadata().size());
      return copy.finish(old.metadata().digest());
    } catch (IOException e) {
      throw new KittenException(
          ErrorCode.INTERNAL, "This version cannot be read. See the server's log.", e);
    }
  }
}
