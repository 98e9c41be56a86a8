package io.kittenfs.store;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.base.Preconditions;
import com.google.common.hash.Hashing;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.log.CommandLog;
import io.kittenfs.model.GivenTimes;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.command.ClearCommand;
import io.kittenfs.store.command.DatedPutCommand;
import io.kittenfs.store.command.DeleteCommand;
import io.kittenfs.store.command.ForgetCommand;
import io.kittenfs.store.command.HoldingCommand;
import io.kittenfs.store.command.IdempotentChange;
import io.kittenfs.store.command.IdempotentPut;
import io.kittenfs.store.command.JoinCommand;
import io.kittenfs.store.command.KeepingCommand;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.TagCommand;
import io.kittenfs.store.command.TouchCommand;
import io.kittenfs.store.command.UndoCommand;
import io.kittenfs.store.maintenance.Reclaimer;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StagedValue;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.Stored;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.runtime.Submitter;
import io.kittenfs.wire.WorkerFormat;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Writes, deletes and touches keys by submitting commands. Thread-safe. */
final class StoreWriter {
  private static final Duration TTL_MIN = Duration.ofMillis(1);
  private static final Duration MAX_TTL = Duration.ofDays(36_525);

  private final int slots;
  private final StoreView view;
  private final StoreReader reader;
  private final StagedValues values;
  private final Submitter submitter;
  private final SpaceGuard space;
  private final Reclaimer reclaimer;
  private final SafeWrites safeWrites;
  private final Supplier<Optional<Duration>> keepDeleted;
  private final IntSupplier commonFormat;

  StoreWriter(
      StoreOptions options,
      StoreView view,
      StoreReader reader,
      StagedValues values,
      Submitter submitter,
      SpaceGuard space,
      Reclaimer reclaimer) {
    this.space = space;
    this.reclaimer = reclaimer;
    this.slots = options.slots();
    this.keepDeleted = options.keepDeleted();
    this.commonFormat = options.commonFormat();
    this.view = view;
    this.reader = reader;
    this.values = values;
    this.submitter = submitter;
    this.safeWrites = new SafeWrites(slots, view, reader, submitter);
  }

  /** As {@link Store#checkPut}. */
  void checkPut(Key key, Precondition condition) {
    KeyHash hash = key.hash();
    submitter.requireWritable();
    view.owned(hash.slot(slots));
    values.checkSpace();
    if (!(condition instanceof Precondition.None)) {
      Optional<Metadata> present = reader.record(hash).map(StoredRecord::metadata);
      condition.require(present);
    }
  }

  /** As {@link Store#remembers}. */
  boolean remembers(Key key, IdempotencyKey once) {
    int slot = key.hash().slot(slots);
    long oldest = submitter.nowMillis() - IdempotentPut.REMEMBERED.toMillis();
    return view.record(
            Layer.ANSWERS, slot, view.slot(slot).generation(), once.id(key.hash()).hash())
        .filter(result -> result.metadata().written().toEpochMilli() > oldest)
        .isPresent();
  }

  /** As {@link Store#put}. */
  PreparedWrite<Stored> put(Key key, PutRequest request, StoreReader.Records records) {
    StagedValue value = request.value();
    return cleaningUp(value, () -> prepare(key, request, records))
        .then(
            result -> {
              Stored stored = cleaningUp(value, result);
              if (stored.isRepeated()) {
                values.discard(value);
              } else {
                values.handOver(value);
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
        values.handOver(value);
      } else {
        values.discard(value);
      }
      throw e;
    }
  }

  private PreparedWrite<Stored> prepare(Key key, PutRequest request, StoreReader.Records records) {
    StagedValue value = request.value();
    submitter.requireWritable();
    values.checkSpace();
    checkWritable(key, request);
    values.replicate(value);
    values.checkFresh(value);
    // The time to live begins with the command, not before the value was replicated.
    long now = submitter.nowMillis();
    PreparedWrite<Stored> put =
        !request.holds() || !SafeWrites.protects(key)
            ? prepared(command(key, request, request.condition(), false, now))
            : safeWrites.prepare(
                key,
                request.condition(),
                request.ttl().isPresent() || request.times().expires().isPresent(),
                records,
                condition -> prepared(command(key, request, condition, true, now)));
    return expiringIfUnmet(put, key.hash(), now);
  }

  private <R> PreparedWrite<R> prepared(StoreCommand<R> command) {
    return () -> {
      CompletableFuture<R> result = submitter.begin(command);
      return () -> CommandLog.await(submitter.scheduler(), result);
    };
  }

  /** Removes the value of the key if the condition failed because it has expired. */
  private <R> PreparedWrite<R> expiringIfUnmet(PreparedWrite<R> write, KeyHash hash, long now) {
    return write.then(
        result -> {
          try {
            return result.get();
          } catch (PreconditionFailedException e) {
            reader.expire(hash, now);
            throw e;
          }
        });
  }

  /** As {@link Store#tryPut}. */
  CompletableFuture<Stored> begin(Key key, PutRequest request) {
    Preconditions.checkArgument(!request.holds(), "a safe write has to wait for a read");
    checkWritable(key, request);
    space.check(0);
    values.checkOtherCopies();
    return submitter.begin(
        command(key, request, request.condition(), false, submitter.nowMillis()));
  }

  private void checkWritable(Key key, PutRequest request) {
    submitter.requireWritable();
    request.ttl().ifPresent(StoreWriter::checkTtl);
    view.writable(key.hash().slot(slots));
  }

  private StoreCommand<Stored> command(
      Key key, PutRequest request, Precondition condition, boolean holds, long now) {
    KeyHash hash = key.hash();
    int slot = hash.slot(slots);
    StoreCommand<Stored> plain =
        dated(
            request.times(),
            new PutCommand(
                slot,
                key,
                hash,
                request.value(),
                readableByAll(request.fields()),
                condition,
                request.ttl(),
                now));
    StoreCommand<Stored> put = holds ? holding(plain) : keeping(plain);
    // Without a time, other copies may not know the command yet.
    StoreCommand<Stored> remembered =
        request.once().isPresent() && keepDeleted.get().isPresent()
            ? new IdempotentPut(slot, request.once().get().id(hash), request.digest(), now, put)
            : put;
    return request.joins().isPresent() && view.counted().hasBegun()
        ? new JoinCommand(request.joins().get(), key, remembered)
        : remembered;
  }

  private StoreCommand<Stored> dated(GivenTimes times, PutCommand put) {
    if (times.isEmpty()) {
      return put;
    }
    Optional<Long> expires = times.expires().map(Instant::toEpochMilli);
    if (expires.isPresent() && expires.get() <= put.nowMillis()) {
      throw new KittenException(
          ErrorCode.GONE, "This value has expired already. Nothing was stored.");
    }
    requireFormat(WorkerFormat.GIVEN_TIMES, "Times can be set");
    return new DatedPutCommand(
        times.modified().map(Instant::toEpochMilli).orElse(put.nowMillis()),
        expires.orElse(0L),
        put);
  }

  private void requireFormat(int format, String what) {
    if (commonFormat.getAsInt() < format) {
      throw WorkerFormat.tooOld(what);
    }
  }

  /** Without the fields that earlier releases lack, a value gets the headers that they give it. */
  private RepresentationFields readableByAll(RepresentationFields fields) {
    if (fields.tags().isPresent()) {
      requireFormat(WorkerFormat.TAGS_AND_RULES, "Tags can be set");
    }
    int format = commonFormat.getAsInt();
    RepresentationFields known = format < WorkerFormat.S3_FIELDS ? fields.ofFormat4() : fields;
    return format < WorkerFormat.TAGS_AND_RULES
        ? known.without(RepresentationFields.PARTS_MD5)
        : known;
  }

  private <R> StoreCommand<R> holding(StoreCommand<R> command) {
    requireFormat(WorkerFormat.TAGS_AND_RULES, "The right safe_write works");
    return new HoldingCommand<>(command);
  }

  private Optional<StoredRecord> held(KeyHash hash) {
    int slot = hash.slot(slots);
    return view.held(slot, view.slot(slot).generation(), hash);
  }

  private <R> StoreCommand<R> keeping(StoreCommand<R> command) {
    return keeps() ? new KeepingCommand<>(command) : command;
  }

  private boolean keeps() {
    return keepDeleted.get().filter(time -> !time.isZero()).isPresent();
  }

  /**
   * Keeping a small value writes it once more, and deletions must not fill the rest of a full disk.
   */
  private boolean hasRoomToKeep(KeyHash hash, StoreReader.Records records) {
    boolean othersHaveRoom = !values.areOtherCopiesFull();
    return (othersHaveRoom && !space.isFull())
        || records.of(hash).flatMap(StoredRecord::blob).isPresent()
        || (othersHaveRoom && reclaimer.makesRoomToKeep());
  }

  private static void checkTtl(Duration ttl) {
    if (ttl.compareTo(TTL_MIN) < 0 || ttl.compareTo(MAX_TTL) > 0) {
      throw invalid("The time to live must be 1 ms to 100 years. Nothing was stored.");
    }
  }

  /** As {@link Store#delete}. */
  PreparedWrite<Optional<Metadata>> delete(
      Key key,
      Precondition condition,
      boolean forever,
      Optional<IdempotencyKey> once,
      StoreReader.Records records) {
    KeyHash hash = key.hash();
    long now = submitter.nowMillis();
    int slot = hash.slot(slots);
    Change change = new Change(hash, now, once, List.of("delete", condition, forever));
    if (forever) {
      return prepare(change, new DeleteCommand(slot, hash, condition, now));
    }
    if (keeps() && (held(hash).isPresent() || hasRoomToKeep(hash, records))) {
      return prepare(change, new KeepingCommand<>(new DeleteCommand(slot, hash, condition, now)));
    }
    // For a key without a value, this command would delete and report the value that is kept.
    return prepare(change, new DeleteCommand(slot, hash, condition.andPresent(), now))
        .then(
            result -> {
              try {
                return result.get();
              } catch (PreconditionFailedException e) {
                if (e.currentEtag().isEmpty() && condition.holds(Optional.empty())) {
                  return Optional.empty();
                }
                throw e;
              }
            });
  }

  /** As {@link Store#deleteAndHold}. */
  PreparedWrite<Optional<Metadata>> deleteAndHold(
      Key key, Precondition condition, Optional<IdempotencyKey> once, StoreReader.Records records) {
    if (!SafeWrites.protects(key)) {
      return delete(key, condition, false, once, records);
    }
    KeyHash hash = key.hash();
    if (records.of(hash).filter(record -> record.blob().isEmpty()).isPresent()) {
      // Holding a small value writes it once more.
      values.checkSpace();
    }
    long now = submitter.nowMillis();
    Change change = new Change(hash, now, once, List.of("delete", condition, false));
    return safeWrites.prepare(
        key,
        condition,
        false,
        records,
        narrowed ->
            prepare(change, holding(new DeleteCommand(hash.slot(slots), hash, narrowed, now))));
  }

  /** As {@link Store#forgetHeld}, once the log allows reads. */
  PreparedWrite<Boolean> forgetHeld(Key key) {
    KeyHash hash = key.hash();
    view.writable(hash.slot(slots));
    if (held(hash).isEmpty()) {
      return PreparedWrite.done(false);
    }
    return prepared(new ForgetCommand(hash.slot(slots), Layer.HELD, List.of(hash), Long.MAX_VALUE))
        .then(
            result -> {
              Void unused = result.get();
              submitter.wakeJanitor();
              return true;
            });
  }

  /** As {@link Store#tag}. */
  Optional<Metadata> tag(Key key, String tags) {
    requireFormat(WorkerFormat.TAGS_AND_RULES, "Tags can be set");
    values.checkSpace();
    KeyHash hash = key.hash();
    return submitter.submit(
        new TagCommand(
            hash.slot(slots),
            hash,
            tags.getBytes(StandardCharsets.US_ASCII),
            submitter.nowMillis()));
  }

  /** As {@link Store#undo}. */
  PreparedWrite<Optional<Metadata>> undo(
      Key key, Precondition condition, Optional<IdempotencyKey> once) {
    KeyHash hash = key.hash();
    if (held(hash).isPresent()) {
      // A stolen token can fill the disk; restoring a held value must still work.
      space.checkUrgent();
    } else {
      // Making room could remove the very value that is wanted.
      space.check(0);
      values.checkOtherCopies();
    }
    long now = submitter.nowMillis();
    return prepare(
        new Change(hash, now, once, List.of("undo", condition)),
        new UndoCommand(hash.slot(slots), hash, condition, now));
  }

  /**
   * A request that changes an existing key.
   *
   * @param content everything that distinguishes it from another request with the same key
   */
  private record Change(KeyHash hash, long now, Optional<IdempotencyKey> once, List<?> content) {}

  private PreparedWrite<Optional<Metadata>> prepare(
      Change change, StoreCommand<Optional<Metadata>> command) {
    return expiringIfUnmet(prepared(remembered(change, command)), change.hash(), change.now());
  }

  private StoreCommand<Optional<Metadata>> remembered(
      Change change, StoreCommand<Optional<Metadata>> command) {
    if (change.once().isEmpty()
        || keepDeleted.get().isEmpty()
        || commonFormat.getAsInt() < WorkerFormat.GIVEN_TIMES) {
      return command;
    }
    return new IdempotentChange(
        change.hash().slot(slots),
        change.once().get().id(change.hash()),
        Hashing.sha256().hashUnencodedChars(change.content().toString()).asBytes(),
        change.now(),
        command);
  }

  /** As {@link Store#touch}. */
  Optional<Metadata> touch(
      Key key, Precondition condition, Optional<Duration> ttl, Optional<IdempotencyKey> once) {
    ttl.ifPresent(StoreWriter::checkTtl);
    values.checkSpace();
    KeyHash hash = key.hash();
    long now = submitter.nowMillis();
    Optional<Metadata> touched =
        prepare(
                new Change(hash, now, once, List.of("touch", condition, ttl)),
                new TouchCommand(hash.slot(slots), hash, condition, ttl, now))
            .run();
    if (touched.isEmpty()) {
      reader.expire(hash, now);
    }
    return touched;
  }

  /** As {@link Store#clear}. */
  long clear() {
    long keys =
        IntStream.range(0, slots).mapToLong(slot -> submitter.submit(new ClearCommand(slot))).sum();
    submitter.wakeJanitor();
    return keys;
  }
}
