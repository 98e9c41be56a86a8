package io.kittenfs.store.keys;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.Value;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.Admission;
import io.kittenfs.store.PreparedWrite;
import io.kittenfs.store.QuotaGuard;
import io.kittenfs.store.Store;
import io.kittenfs.store.StoreBatch;
import io.kittenfs.store.blob.ValueWriter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs calls for different keys of one store. All writes are prepared before the first is
 * submitted, and submitted before the first is awaited, so that they share syncs and log entries.
 */
record StoreCalls(Store store, BodyRules bodies, KeyOperations singly) {

  /**
   * Runs the calls and returns their outcomes in the same order; see {@link KeyOperations#runAll}.
   * Throws if this store does not serve the key of the first call.
   */
  List<KeyOutcome> runAll(List<? extends KeyCall> calls) {
    List<QuotaGuard.QuotaDemand> demands =
        calls.stream().flatMap(call -> quotaDemandOf(call).stream()).toList();
    try (Admission admission = store.buckets().quotas().admit(demands)) {
      return runAll(calls, admission);
    }
  }

  private Optional<QuotaGuard.QuotaDemand> quotaDemandOf(KeyCall call) {
    QuotaGuard quotas = store.buckets().quotas();
    if (call instanceof KeyCall.Put put) {
      return quotas
          .ofPut(put.key(), put.fields(), put.value().length, put.change().holds())
          .filter(any -> !StoreKeys.isRepeat(store, put.key(), put.change()));
    }
    return call instanceof KeyCall.Undo undo ? StoreKeys.demandOf(store, undo) : Optional.empty();
  }

  private List<KeyOutcome> runAll(List<? extends KeyCall> calls, Admission admission) {
    List<PreparedWrite<KeyOutcome>> prepared =
        store.prepare(
            calls.get(0).key(),
            batch -> calls.stream().map(call -> tryToPrepare(batch, call, admission)).toList());
    List<Supplier<KeyOutcome>> submitted =
        store.submitTogether(() -> prepared.stream().map(StoreCalls::tryToSubmit).toList());
    return submitted.stream().map(KeyOutcome::attempt).toList();
  }

  /**
   * Submits a write, and turns a refusal into its outcome. The refusal must not fail the whole
   * batch, because other writes are in the log by then.
   */
  private static Supplier<KeyOutcome> tryToSubmit(PreparedWrite<KeyOutcome> write) {
    try {
      return write.submit();
    } catch (KittenException e) {
      return () -> new KeyOutcome.Failed(e);
    }
  }

  private PreparedWrite<KeyOutcome> tryToPrepare(
      StoreBatch batch, KeyCall call, Admission admission) {
    try {
      admission.require(call.key());
      return prepare(batch, call);
    } catch (KittenException e) {
      return PreparedWrite.done(new KeyOutcome.Failed(e));
    } catch (IOException e) {
      return PreparedWrite.done(
          new KeyOutcome.Failed(
              new KittenException(ErrorCode.INTERNAL, KittenException.INTERNAL_ERROR_DETAIL, e)));
    }
  }

  private PreparedWrite<KeyOutcome> prepare(StoreBatch batch, KeyCall call) throws IOException {
    if (call instanceof KeyCall.Read read) {
      return PreparedWrite.done(read.outcomeOf(open(batch, read)));
    }
    if (call instanceof KeyCall.Put put) {
      return put(batch, put);
    }
    if (call instanceof KeyCall.Delete delete) {
      return withOutcome(delete, batch.remove(delete.key(), delete.change(), delete.removal()));
    }
    if (call instanceof KeyCall.Lock lock) {
      return withOutcome(lock, batch.lock(lock));
    }
    if (call instanceof KeyCall.Undo undo) {
      return withOutcome(undo, batch.undo(undo.key(), undo.change(), undo.id()));
    }
    // Any other change runs by itself, when its outcome is awaited.
    return () -> () -> call.runOn(singly);
  }

  private static PreparedWrite<KeyOutcome> withOutcome(
      KeyCall.Change change, PreparedWrite<Optional<Metadata>> write) {
    return write.then(result -> StoreKeys.outcome(change, result.get()));
  }

  private static Optional<Value> open(StoreBatch batch, KeyCall.Read read) {
    return read.maxBytes() == 0
        ? batch.metadata(read.key()).map(ValueInfo::of).map(Value::withoutContent)
        : batch.get(read.key()).map(found -> StoreKeys.open(found, ReadOptions.NONE));
  }

  private PreparedWrite<KeyOutcome> put(StoreBatch batch, KeyCall.Put put) throws IOException {
    PutOptions options = put.options();
    try (ValueWriter writer = store.newValue()) {
      RepresentationFields fields =
          bodies.write(put.key(), options, ReplayableBody.of(put.value()), writer);
      return batch
          .put(put.key(), StoreKeys.request(writer.finish(), fields, options, Optional.empty()))
          .then(result -> KeyOutcome.of(Optional.of(StoreKeys.result(result.get()))));
    }
  }
}
