package io.kittenfs.cluster;

import io.kittenfs.cluster.local.LocalWorker;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.cluster.local.RelayedBody;
import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotLeaderException;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.LeaderChangedException;
import io.kittenfs.keys.NotModifiedException;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.Value;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.keys.ValueReceiver;
import io.kittenfs.keys.WriteReceipt;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.ValueSource;
import io.kittenfs.model.bucket.StoreGaps;
import io.kittenfs.transport.NodeStream;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.UsagePage;
import io.kittenfs.wire.ValuePart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpFields;

/**
 * The keys of the cluster: each operation runs on a store in this process if that has the key, and
 * is sent to the key's owner if not. Safe for use by many threads.
 */
public final class RoutedKeys implements ClusterKeys {
  private static final byte[] NO_BODY = {};

  private final ClusterClient client;
  private final LocalWorkers local;
  private final Optional<String> requestId;
  private final Runnable beforeWaiting;

  /** Uses the map, the connections and the local workers of a client. */
  public RoutedKeys(ClusterClient client) {
    this(client, Optional.empty(), () -> {});
  }

  private RoutedKeys(ClusterClient client, Optional<String> requestId, Runnable beforeWaiting) {
    this.beforeWaiting = beforeWaiting;
    this.client = client;
    this.local = client.localWorkers();
    this.requestId = requestId;
  }

  @Override
  public ClusterKeys forRequest(String id) {
    return new RoutedKeys(client, Optional.of(id), beforeWaiting);
  }

  @Override
  public ClusterKeys beforeWaiting(Runnable action) {
    return new RoutedKeys(client, requestId, action);
  }

  @Override
  public Optional<Value> get(Key key, ReadOptions options) {
    return call(
        store -> store.get(key, options),
        KvRequests.get(key, client.nearestBytes().optionsForOwner(options)),
        response -> {
          if (!response.fields().contains(KvProtocol.OMITTED_BYTES_HEADER)) {
            return OwnerResponse.value(response, options);
          }
          response.close();
          return client
              .scheduler()
              .join(openFromNearestCopy(key, response.fields()))
              .or(() -> get(key, options.withSource(ReadSource.Current.FROM_OWNER)));
        });
  }

  /**
   * Opens a local copy of a large value, after the owner has answered with only the value's
   * metadata. The value may still be read after the request has released its thread, so {@link
   * #beforeWaiting} does not apply.
   */
  private CompletableFuture<Optional<Value>> openFromNearestCopy(Key key, HttpFields ownerHeaders) {
    return client.nearestBytes().open(key, ownerHeaders, beforeWaiting(() -> {}));
  }

  @Override
  public WriteResult put(Key key, PutOptions options, ReplayableBody body) {
    Function<KeyOperations, WriteResult> locally = store -> store.put(key, options, body);
    Optional<WriteResult> copy =
        body.source().orElse(null) instanceof ValueSource.Copied source
            ? write(
                locally.andThen(Optional::of),
                KvRequests.copy(key, options, source),
                OwnerResponse::resultIfKeyExisted)
            : Optional.empty();
    if (copy.isPresent()) {
      return copy.get();
    }
    try (RelayedBody relayed = relay(key, options, body).orElse(null)) {
      return write(
          locally,
          KvRequests.put(key, options, relayed == null ? body : relayed),
          OwnerResponse::written);
    } catch (LeaderChangedException e) {
      return e.putAgain((same, value) -> put(key, same, value));
    }
  }

  private Optional<RelayedBody> relay(Key key, PutOptions options, ReplayableBody body) {
    boolean isSmall =
        body.contentLength() >= 0 && body.contentLength() <= ReplayableBody.SMALL_BYTES;
    // The value in a multipart form differs from the body, so a relayed body would be of no use.
    boolean isEncoded =
        options.isForm()
            && options
                .fields()
                .contentType()
                .map(MediaTypes::of)
                .equals(Optional.of(MediaTypes.MULTIPART));
    return isSmall || isEncoded || local.ownerOf(key).isPresent()
        ? Optional.empty()
        : local
            .find(worker -> worker.hasCopyOf(key.slot()))
            .flatMap(it -> it.relay(key, options, body));
  }

  @Override
  public WriteResult join(Key key, PutOptions options, List<ValuePart> parts) {
    return write(
        store -> store.join(key, options, parts),
        KvRequests.join(key, options, parts),
        OwnerResponse::written);
  }

  @Override
  public KeyOutcome run(KeyCall.Change change) {
    return call(
            change::runOn,
            KvRequests.runAll(List.of(change)),
            response -> KeyCallsJson.readOutcomes(response, 1).get(0))
        .orThrow();
  }

  @Override
  public List<Integer> disksNotYetEncrypted() {
    return client.mapCache().disksNotYetEncrypted();
  }

  @Override
  public boolean areDisksEncrypted() {
    return client.mapCache().areDisksEncrypted();
  }

  @Override
  public List<KeyOutcome> runAll(List<? extends KeyCall> calls) {
    beforeWaiting.run();
    RoutedKeys onAnyThread = new RoutedKeys(client, requestId, () -> {});
    return client.manyKeys(onAnyThread, onAnyThread::runAtOwnerOfFirst).run(calls);
  }

  private List<KeyOutcome> runAtOwnerOfFirst(List<KeyCall> calls) {
    return call(
        store -> store.runAll(calls),
        KvRequests.runAll(calls),
        response -> KeyCallsJson.readOutcomes(response, calls.size()));
  }

  @Override
  public KeyListing list(ListScope scope, Optional<Key> after, int sizeHint) {
    return client.list(scope, after, sizeHint);
  }

  @Override
  public UsagePage usage(String firstBucket, int limit) {
    return client.usage(firstBucket, limit);
  }

  @Override
  public StoreGaps gaps(String prefix) {
    return client.gaps(prefix);
  }

  private <T> T write(
      Function<KeyOperations, T> localOperation,
      KvRequest request,
      Function<OwnerResponse, T> responseParser) {
    return call(
        localOperation, request, response -> responseParser.apply(OwnerResponse.read(response)));
  }

  /**
   * Runs an operation on the key's owner, in this process or over HTTP. The owner may change
   * between attempts.
   */
  private <T> T call(
      Function<KeyOperations, T> localOperation,
      KvRequest request,
      Function<NodeStream, T> responseParser) {
    Optional<LocalWorker> newOwner =
        local.ownerOf(request.key()).filter(it -> !isInMap(it, request));
    if (newOwner.isPresent()) {
      try {
        return localOperation.apply(newOwner.get().keys(request.slot()));
      } catch (NotOwnerException | NotLeaderException | SlotFrozenException e) {
        request.body().ifPresent(ReplayableBody::requireReplayable);
      }
    }
    AtomicReference<T> localResult = new AtomicReference<>();
    try {
      return client
          .send(
              withRequestId(request),
              worker ->
                  localResult.set(localOperation.apply(local.get(worker).keys(request.slot()))),
              beforeWaiting)
          .map(responseParser)
          .orElseGet(localResult::get);
    } catch (IOException | UncheckedIOException e) {
      throw new KittenException(ErrorCode.INTERNAL, KittenException.INTERNAL_ERROR_DETAIL, e);
    }
  }

  /**
   * Whether the map lists a worker in the group of the request's slot. The map learns of a slot
   * that has just arrived only from the master, which may be down.
   */
  private boolean isInMap(LocalWorker owner, KvRequest request) {
    MapCache maps = client.mapCache();
    return maps.members(maps.group(request.slot())).stream()
        .anyMatch(member -> owner.hasIndex(member.worker()));
  }

  private KvRequest withRequestId(KvRequest request) {
    return requestId.map(request::withRequestId).orElse(request);
  }

  @Override
  public CompletableFuture<Boolean> tryGet(Key key, ReadOptions options, ValueReceiver receiver) {
    Optional<LocalWorker> owner = local.ownerOf(key);
    if (owner.isPresent()) {
      return tryLocally(() -> owner.get().keys(key.slot()).tryGet(key, options, receiver), false);
    }
    if (!receiver.canWait()) {
      return CompletableFuture.completedFuture(false);
    }
    CompletableFuture<OwnerResponse> withoutValue = new CompletableFuture<>();
    return client
        .trySend(
            withRequestId(KvRequests.get(key, client.nearestBytes().optionsForOwner(options))),
            NO_BODY,
            (status, fields, body) -> {
              OwnerResponse.reportAnsweringCopy(fields, options);
              return OwnerResponse.hasValue(status)
                      && !fields.contains(KvProtocol.OMITTED_BYTES_HEADER)
                  ? receiver
                      .found(ValueHeaders.info(fields), ValueHeaders.range(fields), body)
                      .thenApply(done -> true)
                  : OwnerResponse.read(status, fields, body).thenApply(withoutValue::complete);
            })
        .thenCompose(isAnswered -> {
          if (!withoutValue.isDone()) {
            return CompletableFuture.completedFuture(isAnswered);
          }
          if (OwnerResponse.hasValue(withoutValue.join().status())) {
            return tryReadFromNearestCopy(key, options, withoutValue.join().fields(), receiver);
          }
          withoutValue.join().requireMissing();
          return receiver.missing().thenApply(done -> true);
        });
  }

  private CompletableFuture<Boolean> tryReadFromNearestCopy(
      Key key, ReadOptions options, HttpFields ownerHeaders, ValueReceiver receiver) {
    return openFromNearestCopy(key, ownerHeaders)
        .thenCompose(value -> {
          if (value.isEmpty()) {
            return tryGet(key, options.withSource(ReadSource.Current.FROM_OWNER), receiver);
          }
          try {
            receiver.foundOnDisk(value.get());
            return CompletableFuture.completedFuture(true);
          } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
          }
        });
  }

  @Override
  public CompletableFuture<Optional<WriteReceipt>> tryPut(
      Key key, PutOptions options, byte[] value) {
    Optional<LocalWorker> owner = local.ownerOf(key);
    if (owner.isPresent()) {
      return tryLocally(
          () -> owner.get().keys(key.slot()).tryPut(key, options, value), Optional.empty());
    }
    return client.sharedPuts().send(key, options, value, requestId);
  }

  /**
   * Runs an operation that does not block.
   *
   * @param resultIfThreadNeeded the result after a temporary failure, which makes the caller retry
   *     on a thread that may block
   */
  private static <T> CompletableFuture<T> tryLocally(
      Supplier<CompletableFuture<T>> operation, T resultIfThreadNeeded) {
    CompletableFuture<T> result;
    try {
      result = operation.get();
    } catch (KittenException | NotModifiedException e) {
      result = CompletableFuture.failedFuture(e);
    }
    return result.exceptionallyCompose(failure ->
        isTemporary(failure)
            ? CompletableFuture.completedFuture(resultIfThreadNeeded)
            : CompletableFuture.failedFuture(failure));
  }

  private static boolean isTemporary(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof KittenException refusal
        && switch (refusal.code()) {
          case NOT_OWNER, NOT_LEADER, SLOT_FROZEN, UNAVAILABLE, DISK_FULL -> true;
          default -> false;
        };
  }
}
