package io.kittenfs.store.keys;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.DigestClaims;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.LeaderChangedException;
import io.kittenfs.keys.NotModifiedException;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.Value;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.ValueReceiver;
import io.kittenfs.keys.WriteReceipt;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.UploadName;
import io.kittenfs.model.ValueSource;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.store.Admission;
import io.kittenfs.store.PutRequest;
import io.kittenfs.store.QuotaGuard;
import io.kittenfs.store.StaleView;
import io.kittenfs.store.Store;
import io.kittenfs.store.blob.LinkableFiles;
import io.kittenfs.store.blob.OpenInlineValue;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.blob.RelayedValue;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.record.Overhead;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.value.StagedValue;
import io.kittenfs.wire.ValuePart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Implements the operations on keys directly on one local store. Safe for use by many threads. */
public final class StoreKeys implements KeyOperations {
  private final StoreAccess stores;
  private final BodyRules bodies;
  private final FrozenSlots frozenSlots;
  private final IntSupplier workerIndex;
  private final LinkedCopies links;

  /**
   * Creates the key operations for a store. Its stale reads do not report which worker answered,
   * and its copies link no files.
   */
  public StoreKeys(StoreAccess stores, BodyRules bodies) {
    this(stores, bodies, new FrozenSlots(), () -> SlotTable.NO_OWNER, _ -> Optional.empty());
  }

  private StoreKeys(
      StoreAccess stores,
      BodyRules bodies,
      FrozenSlots frozenSlots,
      IntSupplier workerIndex,
      Function<ValueSource.Copied, Optional<LinkableFiles>> onSameDisk) {
    this.stores = stores;
    this.bodies = bodies;
    this.frozenSlots = frozenSlots;
    this.workerIndex = workerIndex;
    this.links = new LinkedCopies(bodies, onSameDisk);
  }

  /**
   * Returns key operations on the same store, as a part of a worker.
   *
   * @param index reported by stale reads as that of the answering worker
   * @param onSameDisk finds the files that a copy can link, in all stores of the worker
   */
  public StoreKeys ofWorker(
      IntSupplier index, Function<ValueSource.Copied, Optional<LinkableFiles>> onSameDisk) {
    return new StoreKeys(stores, bodies, frozenSlots, index, onSameDisk);
  }

  @Override
  public Optional<Value> get(Key key, ReadOptions options) {
    return call(store -> {
      if (options.source() instanceof ReadSource.Stale stale) {
        return getStale(store.staleView(stale.maxAge()), key, options, stale.listener());
      }
      if (options.source() instanceof ReadSource.Held) {
        return store.getHeld(key).map(found -> open(found, options));
      }
      if (options.source() instanceof ReadSource.Version version) {
        return store
            .getVersion(key, version.id(), version.withUndo())
            .map(found -> open(found, options));
      }
      return options.wantsContent()
          ? store.get(key).map(found -> open(found, options))
          : store
              .metadata(key)
              .flatMap(found ->
                  PartDigests.describe(found, store::get)
                      .map(info -> store.isDamaged(found) ? info.asDamaged() : info))
              .map(found -> describe(found, options));
    });
  }

  /**
   * Performs a stale read on this copy, without asking the leader. The age of the data is measured
   * after the read, because the read may have waited for the file of the value.
   */
  private Optional<Value> getStale(
      StaleView view, Key key, ReadOptions options, ReadSource.Listener listener) {
    Optional<OpenValue> value = options.wantsContent() ? view.get(key) : Optional.empty();
    Optional<ValueInfo> info =
        options.wantsContent()
            ? Optional.empty()
            : view.metadata(key).flatMap(found -> PartDigests.describe(found, view::get));
    try {
      listener.answeredBy(workerIndex.getAsInt(), view.age());
    } catch (RuntimeException e) {
      value.ifPresent(OpenValue::close);
      throw e;
    }
    return value
        .map(found -> open(found, options))
        .or(() -> info.map(found -> describe(found, options)));
  }

  private static Value describe(ValueInfo info, ReadOptions options) {
    var _ = options.select(info);
    return Value.withoutContent(info);
  }

  static Value open(OpenValue found, ReadOptions options) {
    try {
      ValueInfo info = PartDigests.describe(found);
      Optional<ByteRange.Part> range = options.select(info);
      return new Value(
          info,
          range,
          range
              .map(part -> found.read(part.first(), part.length()))
              .orElseGet(() -> found.read(0, info.size())),
          false);
    } catch (RuntimeException e) {
      found.close();
      throw e;
    }
  }

  @Override
  public CompletableFuture<Boolean> tryGet(Key key, ReadOptions options, ValueReceiver receiver) {
    if (!(options.source() instanceof ReadSource.Current)
        || !(call(store -> store.tryGet(key)).orElse(null) instanceof OpenInlineValue found)) {
      return CompletableFuture.completedFuture(false);
    }
    ValueInfo info = ValueInfo.of(found.metadata());
    Optional<ByteRange.Part> range;
    try {
      range = options.select(info);
    } catch (KittenException | NotModifiedException e) {
      return CompletableFuture.failedFuture(e);
    }
    ByteBuffer bytes =
        range
            .map(part -> found.buffer(part.first(), part.length()))
            .orElseGet(() -> found.buffer(0, options.wantsContent() ? info.size() : 0));
    return receiver.foundInMemory(info, range, bytes).thenApply(done -> true);
  }

  @Override
  public WriteResult put(Key key, PutOptions options, ReplayableBody body) {
    return call(store -> result(store(store, key, options, body, Optional.empty())));
  }

  /**
   * Prepares to keep a local copy of a request body while this worker forwards the body to the
   * leader. The caller closes the result.
   */
  public RelayedValue relay(Key key, PutOptions options, ReplayableBody body) {
    return call(store -> {
      long length = body.contentLength();
      RelayedValue value = store.blobs().incoming().relay();
      value.expect(length, PartDigests.needsSha256(key, options, length), body.checkedSha256());
      return value;
    });
  }

  @Override
  public WriteResult join(Key key, PutOptions options, List<ValuePart> parts) {
    boolean needsBytes =
        options.wantsMd5()
            || options.fields().requestedChecksumAlgorithm().isPresent()
            || !options.digests().ofValue().isEmpty()
            || options.fields().contentType().isEmpty();
    Optional<Key> part = parts.stream().findFirst().map(first -> Key.of(first.key()));
    Optional<PutOutcome> linked =
        needsBytes
            ? Optional.empty()
            : call(store -> {
              checkPut(store, key, options.change());
              return store
                  .join(parts, bodies::checkSize)
                  .map(
                      value -> commit(store, key, request(value, options.fields(), options, part)));
            });
    return linked
        .map(StoreKeys::result)
        .orElseGet(() ->
            call(store -> result(store(store, key, options, new JoinedParts(store, parts), part))));
  }

  private PutOutcome store(
      Store store, Key key, PutOptions options, ReplayableBody body, Optional<Key> joinedPartKey)
      throws IOException {
    // Check before the body is requested: it may be large, and after a refusal it can still go to
    // another worker.
    checkPut(store, key, options.change());
    Optional<PutRequest> linked = links.stage(store, key, options, body);
    if (linked.isPresent()) {
      return commit(store, key, linked.get());
    }
    try (QuotaGuard.IncomingBodyCheck arrival =
            store
                .buckets()
                .quotas()
                .beginIncomingBodyCheck(key, options.fields(), options.change().holds());
        ValueWriter writer = store.newValue()) {
      writer.useSha256(PartDigests.needsSha256(key, options, body.contentLength()));
      store
          .buckets()
          .quotas()
          .ofPut(key, options.fields(), 0, options.change().holds())
          .filter(any ->
              joinedPartKey.isEmpty()
                  && !options.times().isRepair()
                  && !options.overdraws()
                  && !isRepeat(store, key, options.change()))
          .ifPresent(any -> writer.checkSizeWith(arrival::expect));
      RepresentationFields fields = bodies.write(key, options, body, writer);
      PutRequest request = request(writer.finish(), fields, options, joinedPartKey);
      return body.isConsumed()
          ? commitUpload(store, key, request, options)
          : commit(store, key, request);
    }
  }

  /**
   * Commits a value that its sender cannot repeat. Throws {@link LeaderChangedException} if another
   * worker has to store it.
   */
  private PutOutcome commitUpload(Store store, Key key, PutRequest request, PutOptions options)
      throws IOException {
    try (ReceivedValue value = new ReceivedValue(store, request.value())) {
      try {
        return commit(store, key, request);
      } catch (KittenException e) {
        boolean isForAnother =
            switch (e.code()) {
              case NOT_LEADER, NOT_OWNER, SLOT_FROZEN -> true;
              case UNAVAILABLE -> !store.role().leads();
              default -> false;
            };
        throw isForAnother ? value.passOn(e, optionsOfValue(options, request)) : e;
      }
    }
  }

  /** The options with which the value alone is put, without the form that it may have come in. */
  private static PutOptions optionsOfValue(PutOptions options, PutRequest request) {
    return options.isForm()
        ? options
            .withIsForm(false)
            .withDigests(DigestClaims.NONE)
            .withFields(options.fields().withType(request.fields().contentType().orElseThrow()))
        : options;
  }

  /**
   * Whether the store has a remembered result for the idempotency key of this request. A repeated
   * request gets its first result, even if its bucket is full by now.
   */
  static boolean isRepeat(Store store, Key key, ChangeOptions change) {
    return change.idempotencyKey().filter(once -> store.hasResultFor(key, once)).isPresent();
  }

  /**
   * Refuses a put early. With an idempotency key the condition is not checked, because a repeated
   * request may have met it the first time.
   */
  private static void checkPut(Store store, Key key, ChangeOptions change) {
    store.checkPut(
        key, change.idempotencyKey().isPresent() ? new Precondition.None() : change.condition());
  }

  private PutOutcome commit(Store store, Key key, PutRequest request) {
    AtomicBoolean isHandedOver = new AtomicBoolean();
    try {
      return runWithinQuota(
          store,
          key,
          demand(store, key, request),
          () -> {
            isHandedOver.set(true);
            return frozenSlots.write(store.slots(), () -> store.put(key, request));
          });
    } catch (KittenException e) {
      if (!isHandedOver.get() || e instanceof SlotFrozenException) {
        store.discard(request.value());
      }
      throw e;
    }
  }

  /**
   * What a put needs of its bucket's quota. Completing an upload adds no bytes, because its parts
   * count already.
   */
  private static Optional<QuotaGuard.QuotaDemand> demand(Store store, Key key, PutRequest request) {
    if (request.times().isRepair()) {
      return Optional.empty();
    }
    if (UploadName.uploadIdIn(key).isPresent()) {
      return store
          .buckets()
          .quotas()
          .ofOverhead(key, Overhead.of(key, request.fields(), request.value()));
    }
    long size = request.joins().isPresent() ? 0 : request.value().size();
    return store
        .buckets()
        .quotas()
        .ofPut(key, request.fields(), size, request.holds())
        .map(demand -> request.overdraws() ? demand.withLimitsOfUndo() : demand)
        .filter(any -> request.once().filter(once -> store.hasResultFor(key, once)).isEmpty());
  }

  /** Runs a write if the quota of its bucket has room for it. */
  private static <T> T runWithinQuota(
      Store store, Key key, Optional<QuotaGuard.QuotaDemand> demand, Supplier<T> write) {
    try (Admission admission = store.buckets().quotas().admit(demand.stream().toList())) {
      admission.require(key);
      return write.get();
    }
  }

  @Override
  public CompletableFuture<Optional<WriteReceipt>> tryPut(
      Key key, PutOptions options, byte[] value) {
    return call(store -> {
      if (!store.canTryPut(value.length) || options.isForm() || options.change().holds()) {
        return CompletableFuture.completedFuture(Optional.empty());
      }
      try (ValueWriter writer = store.newValue()) {
        RepresentationFields fields = bodies.write(key, options, ReplayableBody.of(value), writer);
        return tryCommit(store, key, request(writer.finish(), fields, options, Optional.empty()));
      }
    });
  }

  private static CompletableFuture<Optional<WriteReceipt>> tryCommit(
      Store store, Key key, PutRequest request) {
    Optional<QuotaGuard.QuotaDemand> demand = demand(store, key, request);
    Optional<Admission> admission = demand.flatMap(store.buckets().quotas()::tryAdmit);
    if (demand.isPresent() && admission.isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    try {
      CompletableFuture<PutOutcome> put = store.tryPut(key, request);
      return admission
          .map(room -> put.whenComplete((stored, failure) -> room.close()))
          .orElse(put)
          .thenApply(stored -> Optional.of(result(stored)));
    } catch (RuntimeException e) {
      admission.ifPresent(Admission::close);
      throw e;
    }
  }

  static PutRequest request(
      StagedValue value,
      RepresentationFields fields,
      PutOptions options,
      Optional<Key> joinedPartKey) {
    ChangeOptions change = options.change();
    return new PutRequest(
        value,
        fields,
        change.condition(),
        options.ttl(),
        change.idempotencyKey(),
        options.times(),
        change.holds(),
        joinedPartKey,
        change.author(),
        change.event(),
        options.overdraws());
  }

  static WriteResult result(PutOutcome stored) {
    return WriteResult.of(stored.metadata(), stored.created());
  }

  @Override
  public KeyOutcome run(KeyCall.Change change) {
    return outcome(
        change, call(store -> frozenSlots.write(store.slots(), () -> admitAndRun(store, change))));
  }

  private static Optional<Metadata> admitAndRun(Store store, KeyCall.Change change) {
    return runWithinQuota(store, change.key(), demandOf(store, change), () -> store.change(change));
  }

  /** What a change adds to a bucket with a quota; empty if it needs no room there. */
  static Optional<QuotaGuard.QuotaDemand> demandOf(Store store, KeyCall.Change change) {
    if (change instanceof KeyCall.Undo undo) {
      return store
          .demandOfUndo(undo.key(), undo.id(), undo.change().author())
          .filter(any -> !isRepeat(store, undo.key(), undo.change()));
    }
    if (change instanceof KeyCall.Tag tag) {
      return BucketName.of(tag.key())
          .map(bucket -> new Overhead(bucket, tag.tags().length()))
          .flatMap(overhead -> store.buckets().quotas().ofOverhead(tag.key(), overhead));
    }
    return Optional.empty();
  }

  static KeyOutcome outcome(KeyCall.Change change, Optional<Metadata> changed) {
    return changed.map(change::outcomeOf).orElseGet(KeyOutcome.Missing::new);
  }

  /**
   * Runs calls whose keys must differ, except in removals by id. Throws if this store does not
   * serve the first key.
   */
  @Override
  public List<KeyOutcome> runAll(List<? extends KeyCall> calls) {
    return calls.isEmpty()
        ? List.of()
        : call(store -> new StoreCalls(store, bodies, this).runAll(calls));
  }

  private <T> T call(StoreAccess.Call<T> call) {
    try {
      return stores.call(call);
    } catch (IOException e) {
      throw new KittenException(ErrorCode.INTERNAL, KittenException.INTERNAL_ERROR_DETAIL, e);
    }
  }
}
