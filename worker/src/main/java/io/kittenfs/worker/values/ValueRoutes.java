package io.kittenfs.worker.values;

import com.google.common.math.LongMath;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.Problem;
import io.kittenfs.http.QuickRoute;
import io.kittenfs.http.request.BodySource;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.kv.PutHead;
import io.kittenfs.kv.RepeatedWrites;
import io.kittenfs.kv.TimeToLive;
import io.kittenfs.kv.Values;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.PutRequest;
import io.kittenfs.store.StaleView;
import io.kittenfs.store.Store;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.record.StagedValue;
import io.kittenfs.store.record.Stored;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.ValuePart;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Puts, gets and deletes the values of one store. Safe for use by many threads. */
public final class ValueRoutes implements Values {
  /** The longest list of parts, in bytes: ten thousand of the longest keys that S3 gives them. */
  private static final int LONGEST_LIST = 4 << 20;

  private final StoreAccess stores;
  private final BodyRules bodies;
  private final FrozenSlots frozen = new FrozenSlots();

  /**
   * @param stores where the values are
   * @param bodies reads the value from the body of a PUT
   */
  public ValueRoutes(StoreAccess stores, BodyRules bodies) {
    this.stores = stores;
    this.bodies = bodies;
  }

  /** Stores the body of the request: 201 when the key is new, 200 when it replaces a value. */
  public void put(Exchange exchange, Key key) throws IOException {
    put(exchange, key, PutHead.of(exchange), exchange::body);
  }

  /** The same with a body that the caller supplies, such as one that was read before. */
  @Override
  public void put(Exchange exchange, Key key, PutHead head, BodySource body) throws IOException {
    put(exchange, key, head, (store, writer) -> bodies.read(exchange, head, key, body, writer));
  }

  /** Joins values of the same slot, which the body lists, under a key. */
  public void putJoined(Exchange exchange, Key key) throws IOException {
    PutHead head = PutHead.ofRaw(exchange);
    List<ValuePart> parts =
        List.of(
            JsonBodies.read(
                exchange, ValuePart[].class, LONGEST_LIST, "Send a list of parts with ETags."));
    put(
        exchange,
        key,
        head,
        (store, writer) -> bodies.join(head, new JoinedParts(store, parts), writer));
  }

  /** Reads a value into a writer of a store, and returns its header fields. */
  private interface Reading {
    RepresentationFields into(Store store, ValueWriter writer) throws IOException;
  }

  private void put(Exchange exchange, Key key, PutHead head, Reading reading) throws IOException {
    stores.with(store -> answerStored(exchange, store(store, key, reading, head)));
  }

  private Stored store(Store store, Key key, Reading reading, PutHead head) throws IOException {
    // Before the body is requested: it may be large, and after a refusal it can go to another
    // worker. A repeated request may have met its condition the first time.
    store.checkPut(key, head.once().isPresent() ? new Precondition.None() : head.condition());
    try (ValueWriter writer = store.newValue()) {
      RepresentationFields fields = reading.into(store, writer);
      StagedValue value = writer.finish();
      try {
        return frozen.write(store.slots(), () -> store.put(key, request(value, fields, head)));
      } catch (SlotFrozenException e) {
        store.discard(value);
        throw e;
      }
    }
  }

  /** Stores a small value that has arrived in full; see {@link QuickRoute}. */
  public CompletableFuture<Boolean> putNow(Exchange exchange, Key key, byte[] body)
      throws IOException {
    return putNow(exchange, key, PutHead.of(exchange), body);
  }

  @Override
  public CompletableFuture<Boolean> putNow(Exchange exchange, Key key, PutHead head, byte[] body)
      throws IOException {
    boolean isForm = !head.isRaw() && MediaTypes.isForm(head.fields().contentType().orElse(""));
    return stores.call(
        store -> {
          if (isForm || body.length > store.inlineMax()) {
            return QuickRoute.NEEDS_THREAD;
          }
          try (ValueWriter writer = store.newValue()) {
            RepresentationFields fields =
                bodies.read(exchange, head, key, () -> new ByteArrayInputStream(body), writer);
            return store
                .putNow(key, request(writer.finish(), fields, head))
                .thenApply(stored -> answerNow(exchange, stored));
          }
        });
  }

  private static PutRequest request(StagedValue value, RepresentationFields fields, PutHead head) {
    return new PutRequest(value, fields, head.condition(), head.ttl(), head.once(), head.times());
  }

  private static boolean answerNow(Exchange exchange, Stored stored) {
    try {
      answerStored(exchange, stored);
      return true;
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  private static void answerStored(Exchange exchange, Stored stored) throws IOException {
    Metadata metadata = stored.metadata();
    exchange.header("ETag", metadata.etag());
    metadata.md5().ifPresent(md5 -> exchange.header(RepresentationFields.MD5, md5));
    Json.write(exchange, stored.created() ? 201 : 200, document(metadata));
  }

  /**
   * The visible properties of a stored value: key, hash, size, etag, created_at and modified_at.
   */
  private static Map<String, Object> document(Metadata metadata) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("key", metadata.key().text());
    document.put("hash", metadata.key().hash().toString());
    document.put("size", metadata.size());
    document.put("etag", metadata.etag());
    document.put("created_at", metadata.created().toString());
    document.put("modified_at", metadata.modified().toString());
    metadata.expires().ifPresent(end -> document.put("expires_at", end.toString()));
    return document;
  }

  /** Answers GET and HEAD with a value or a part of it. */
  @Override
  public void get(Exchange exchange, Key key) throws IOException {
    stores.with(
        store -> {
          if (exchange.method().equals("HEAD")) {
            ValueResponse.head(exchange, store.metadata(key).orElseThrow(ValueRoutes::missing));
          } else {
            ValueResponse.send(exchange, store.get(key).orElseThrow(ValueRoutes::missing));
          }
        });
  }

  /** Answers GET and HEAD with a small value; see {@link QuickRoute}. */
  @Override
  public boolean getNow(Exchange exchange, Key key) throws IOException {
    Optional<OpenValue> found = stores.call(store -> store.getNow(key));
    if (found.isEmpty()) {
      return false;
    }
    if (exchange.method().equals("HEAD")) {
      ValueResponse.head(exchange, found.get().metadata());
    } else {
      ValueResponse.send(exchange, found.get());
    }
    return true;
  }

  /**
   * Answers GET and HEAD from this copy, whether or not it leads, and reports how old its data may
   * be.
   *
   * @param copy the index of the worker that has the copy
   * @param limit how old it may be
   * @throws KittenException UNAVAILABLE when the data may be older
   */
  public void getStale(Exchange exchange, Key key, int copy, Duration limit) throws IOException {
    stores.with(
        store -> {
          StaleView view = store.staleView(limit);
          if (exchange.method().equals("HEAD")) {
            Optional<Metadata> found = view.metadata(key);
            describe(exchange, copy, view);
            if (found.isPresent()) {
              ValueResponse.head(exchange, found.get());
            } else {
              Problem.of(missing()).write(exchange);
            }
          } else {
            Optional<OpenValue> found = view.get(key);
            if (found.isPresent()) {
              ValueResponse.send(exchange, found.get(), () -> describe(exchange, copy, view));
            } else {
              describe(exchange, copy, view);
              Problem.of(missing()).write(exchange);
            }
          }
        });
  }

  private static void describe(Exchange exchange, int copy, StaleView view) {
    long nanos = view.age().toNanos();
    exchange.header(KvProtocol.COPY, Integer.toString(copy));
    exchange.header(
        KvProtocol.STALENESS,
        Long.toString(LongMath.divide(nanos, 1_000_000, RoundingMode.CEILING)));
  }

  /** Deletes a key: 204, or 404 when there is no value. */
  @Override
  public void delete(Exchange exchange, Key key) throws IOException {
    Precondition condition = Conditions.ofChange(exchange);
    boolean forever = exchange.query().flag(KvProtocol.FOREVER);
    stores.with(
        store -> {
          Optional<Metadata> deleted =
              frozen.write(
                  store.slots(),
                  () -> store.delete(key, condition, forever, RepeatedWrites.key(exchange)));
          if (deleted.isEmpty()) {
            throw missing();
          }
          exchange.status(204);
        });
  }

  /**
   * Changes the time to live of a key: 200 with the metadata of its value, or 404 when there is
   * none.
   */
  @Override
  public void touch(Exchange exchange, Key key) throws IOException {
    Precondition condition = Conditions.ofChange(exchange);
    Optional<Duration> ttl = TimeToLive.ofExisting(exchange);
    stores.with(
        store -> {
          Metadata touched =
              frozen
                  .write(
                      store.slots(),
                      () -> store.touch(key, condition, ttl, RepeatedWrites.key(exchange)))
                  .orElseThrow(ValueRoutes::missing);
          answerStored(exchange, new Stored(touched, false));
        });
  }

  /**
   * Brings back the value that a key had before it was last deleted or replaced: 200 with its
   * metadata, or 404 when none is kept.
   */
  public void undo(Exchange exchange, Key key) throws IOException {
    Precondition condition = Conditions.ofPut(exchange);
    stores.with(
        store -> {
          Metadata restored =
              frozen
                  .write(
                      store.slots(), () -> store.undo(key, condition, RepeatedWrites.key(exchange)))
                  .orElseThrow(
                      () ->
                          new KittenException(
                              ErrorCode.NOT_FOUND,
                              "No deleted or replaced value is kept for this key."));
          answerStored(exchange, new Stored(restored, false));
        });
  }

  private static KittenException missing() {
    return new KittenException(ErrorCode.NOT_FOUND, "There is no value under this key.");
  }
}
