package io.kittenfs.store;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.base.Preconditions;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.command.ClearCommand;
import io.kittenfs.store.command.LockCommand;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.RememberedRequest;
import io.kittenfs.store.command.TagCommand;
import io.kittenfs.store.command.TagVersionCommand;
import io.kittenfs.store.command.TouchCommand;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.runtime.Submitter;
import io.kittenfs.store.value.StagedValue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Turns puts and changes of keys into commands, and submits them. Thread-safe. */
final class StoreWriter {
  private static final Duration TTL_MIN = Duration.ofMillis(1);
  private static final Duration MAX_TTL = Duration.ofDays(36_525);

  private final int slotCount;
  private final StoreView view;
  private final StoreReader reader;
  private final StagedValues values;
  private final Submitter submitter;
  private final SpaceGuard space;
  private final Commands commands;
  private final SavedValues saved;

  StoreWriter(Commands commands, StagedValues values, SpaceGuard space) {
    this.commands = commands;
    this.saved = new SavedValues(commands);
    this.space = space;
    this.slotCount = commands.options().slots();
    this.view = commands.view();
    this.reader = commands.reader();
    this.values = values;
    this.submitter = commands.submitter();
  }

  /** As {@link Store#checkPut}. */
  void checkPut(Key key, Precondition condition) {
    KeyHash hash = key.hash();
    submitter.requireWritable();
    view.requireOwned(hash.slot(slotCount));
    values.checkSpace();
    if (!(condition instanceof Precondition.None)) {
      Optional<Metadata> present = reader.record(hash).map(StoredRecord::metadata);
      condition.require(present);
    }
  }

  /** As {@link Store#hasResultFor}. */
  boolean hasResultFor(Key key, IdempotencyKey idempotencyKey) {
    int slot = key.hash().slot(slotCount);
    long oldest = submitter.nowMillis() - RememberedRequest.RETENTION.toMillis();
    return view.record(
            Layer.ANSWERS,
            slot,
            view.slot(slot).generation(),
            idempotencyKey.resultKey(key.hash()).hash())
        .filter(result -> result.metadata().written().toEpochMilli() > oldest)
        .isPresent();
  }

  /** As {@link Store#put}. */
  PreparedWrite<PutOutcome> put(Key key, PutRequest request) {
    StagedValue value = request.value();
    return cleaningUp(value, () -> prepare(key, request))
        .then(result -> {
          PutOutcome stored = cleaningUp(value, result);
          if (stored.isRepeated()) {
            values.discard(value);
          } else {
            values.endStaging(value);
          }
          return stored;
        });
  }

  /** Runs a step of a put, and ends the staging of its value if it fails. */
  private <T> T cleaningUp(StagedValue value, Supplier<T> step) {
    try {
      return step.get();
    } catch (SlotFrozenException e) {
      // The value may be put again.
      throw e;
    } catch (KittenException e) {
      if (e.code() == ErrorCode.OUTCOME_UNKNOWN) {
        // A record may or may not name the value; only the search for orphans can find out.
        values.endStaging(value);
      } else {
        values.discard(value);
      }
      throw e;
    }
  }

  private PreparedWrite<PutOutcome> prepare(Key key, PutRequest request) {
    StagedValue value = request.value();
    submitter.requireWritable();
    values.checkSpace();
    checkWritable(key, request);
    values.replicate(value);
    values.checkFresh(value);
    // The time to live begins with the command, not before the value was replicated.
    long now = submitter.nowMillis();
    boolean holds = request.holds() && Commands.isHeldBySafeWrite(key);
    return commands.expiringIfUnmet(
        commands.prepared(command(key, request, holds, now)), key.hash(), now);
  }

  /** As {@link Store#tryPut}. */
  CompletableFuture<PutOutcome> begin(Key key, PutRequest request) {
    Preconditions.checkArgument(!request.holds(), "a safe write has to wait for a read");
    checkWritable(key, request);
    space.check(0);
    values.checkOtherCopies();
    return submitter.submitAsync(command(key, request, false, submitter.nowMillis()));
  }

  private void checkWritable(Key key, PutRequest request) {
    submitter.requireWritable();
    request.ttl().ifPresent(StoreWriter::checkTtl);
    view.requireWritable(key.hash().slot(slotCount));
  }

  private PutCommand command(Key key, PutRequest request, boolean holdsOldValue, long now) {
    WriteContext context =
        commands
            .context(request.author(), holdsOldValue ? Layer.HELD : Layer.KEPT)
            .withOnce(commands.remembered(key, request.once(), request::digest));
    RepresentationFields fields = saved.withArrival(request.fields(), request.times(), now);
    PutCommand put =
        PutCommand.builder(commands.slotOf(key), key, request.value(), fields, now)
            .condition(request.condition())
            .ttl(request.ttl())
            .joins(request.joins())
            .event(request.event())
            .overdraws(request.overdraws() && commands.options().upgrade().isOpen())
            .context(context)
            .build();
    return saved.withGivenTimes(put, request.times());
  }

  private static void checkTtl(Duration ttl) {
    if (ttl.compareTo(TTL_MIN) < 0 || ttl.compareTo(MAX_TTL) > 0) {
      throw invalid("The time to live must be 1 ms to 100 years. Nothing was stored.");
    }
  }

  /** As {@link Store#change}, except for a deletion or an undo. */
  Optional<Metadata> change(KeyCall.Change call) {
    if (call instanceof KeyCall.Tag tag) {
      return tag(tag.key(), tag.id(), tag.tags());
    }
    if (call instanceof KeyCall.Lock lock) {
      return lock(lock.key(), lock.id(), lock.change(), lock.bypasses()).run();
    }
    if (call instanceof KeyCall.Touch touch) {
      ChangeOptions options = touch.change();
      return touch(touch.key(), options.condition(), touch.ttl(), options.idempotencyKey());
    }
    throw new IllegalArgumentException("no command for " + call.getClass());
  }

  private Optional<Metadata> tag(Key key, Optional<VersionId> id, String tags) {
    values.checkSpace();
    int slot = commands.slotOf(key);
    byte[] text = tags.getBytes(StandardCharsets.US_ASCII);
    if (id.isEmpty()) {
      return submitter.submit(new TagCommand(slot, key.hash(), text, submitter.nowMillis()));
    }
    return submitter.submit(
        new TagVersionCommand(slot, key, id.get().value(), text, submitter.nowMillis()));
  }

  /** Prepares a {@link KeyCall.Lock}. */
  PreparedWrite<Optional<Metadata>> lock(
      Key key, Optional<VersionId> id, ObjectLock change, boolean bypassesGovernance) {
    // Only setting a lock needs space. Ending a lock must work on a full disk, as the first step to
    // freeing room.
    if (change.isHeld() || (change.period().isPresent() && !bypassesGovernance)) {
      values.checkSpace();
    }
    return commands.prepared(
        new LockCommand(
            commands.slotOf(key),
            key,
            id.map(VersionId::value).orElse(-1L),
            change.text(),
            bypassesGovernance,
            submitter.nowMillis(),
            commands.context()));
  }

  private Optional<Metadata> touch(
      Key key,
      Precondition condition,
      Optional<Duration> ttl,
      Optional<IdempotencyKey> idempotencyKey) {
    ttl.ifPresent(StoreWriter::checkTtl);
    values.checkSpace();
    KeyHash hash = key.hash();
    long now = submitter.nowMillis();
    WriteContext context =
        WriteContext.NONE.withOnce(
            commands.rememberedChange(key, idempotencyKey, List.of("touch", condition, ttl)));
    Optional<Metadata> touched =
        commands
            .prepared(
                key, new TouchCommand(hash.slot(slotCount), hash, condition, ttl, now, context))
            .run();
    if (touched.isEmpty()) {
      reader.expire(hash, now);
    }
    return touched;
  }

  /** As {@link Store#clear}. */
  long clear() {
    long keys =
        IntStream.range(0, slotCount)
            .mapToLong(slot -> submitter.submit(new ClearCommand(slot)))
            .sum();
    submitter.wakeJanitor();
    return keys;
  }
}
