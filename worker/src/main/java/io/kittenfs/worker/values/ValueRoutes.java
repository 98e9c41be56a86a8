package io.kittenfs.worker.values;

import com.google.common.math.LongMath;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.Problem;
import io.kittenfs.http.request.BodySource;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.kv.KvResponses;
import io.kittenfs.kv.PutHead;
import io.kittenfs.kv.TimeToLive;
import io.kittenfs.kv.Values;
import io.kittenfs.kv.WriteHeaders;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.StaleView;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.ValuePart;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Answers requests about the values of one store. Safe for use by many threads. */
public final class ValueRoutes implements Values {
  /** The longest list of parts, in bytes: ten thousand of the longest keys that S3 gives them. */
  private static final int MAX_LIST_BYTES = 4 << 20;

  private final StoreAccess stores;
  private final BodyRules bodies;
  private final StoreKeys keys;

  /**
   * @param stores where the values are
   * @param bodies reads the value from the body of a PUT
   */
  public ValueRoutes(StoreAccess stores, BodyRules bodies) {
    this.stores = stores;
    this.bodies = bodies;
    this.keys = new StoreKeys(stores, bodies);
  }

  /** The same values without HTTP. */
  public KeyOperations keys() {
    return keys;
  }

  /** Stores the body of the request: 201 when the key is new, 200 when it replaces a value. */
  public void put(Exchange exchange, Key key) throws IOException {
    put(exchange, key, PutHead.of(exchange), exchange::body);
  }

  /** The same with a body that the caller supplies, such as one that was read before. */
  @Override
  public void put(Exchange exchange, Key key, PutHead head, BodySource body) throws IOException {
    WriteResult result =
        keys.store(
            key, head.options(), (store, writer) -> bodies.read(exchange, head, key, body, writer));
    KvResponses.written(exchange, key, result);
  }

  /** Joins values of the same slot, which the body lists, under a key. */
  public void putJoined(Exchange exchange, Key key) throws IOException {
    PutHead head = PutHead.ofRaw(exchange);
    List<ValuePart> parts =
        List.of(
            JsonBodies.read(
                exchange, ValuePart[].class, MAX_LIST_BYTES, "Send a list of parts with ETags."));
    KvResponses.written(exchange, key, keys.join(key, head, parts));
  }

  /** Stores a small value that has arrived in full; see {@link NonBlockingRoute}. */
  public CompletableFuture<Boolean> tryPut(Exchange exchange, Key key, byte[] body)
      throws IOException {
    return tryPut(exchange, key, PutHead.of(exchange), body);
  }

  @Override
  public CompletableFuture<Boolean> tryPut(Exchange exchange, Key key, PutHead head, byte[] body)
      throws IOException {
    if (!head.isRaw() && MediaTypes.isForm(head.options().fields().contentType().orElse(""))) {
      return NonBlockingRoute.NEEDS_THREAD;
    }
    return keys.tryStore(
            key,
            head.options(),
            body.length,
            (store, writer) ->
                bodies.read(exchange, head, key, () -> new ByteArrayInputStream(body), writer))
        .thenApply(result -> result.isPresent() && answer(exchange, key, result.get()));
  }

  private static boolean answer(Exchange exchange, Key key, WriteResult result) {
    try {
      KvResponses.written(exchange, key, result);
      return true;
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  /** Answers GET and HEAD with a value or a part of it. */
  @Override
  public void get(Exchange exchange, Key key) throws IOException {
    stores.with(
        store -> {
          if (exchange.method().equals("HEAD")) {
            ValueResponse.head(exchange, store.metadata(key).orElseThrow(KvResponses::missing));
          } else {
            ValueResponse.send(exchange, store.get(key).orElseThrow(KvResponses::missing));
          }
        });
  }

  @Override
  public void getHeld(Exchange exchange, Key key) throws IOException {
    stores.with(
        store -> {
          OpenValue held = store.getHeld(key).orElseThrow(KvResponses::nothingKept);
          if (exchange.method().equals("HEAD")) {
            held.close();
            ValueResponse.head(exchange, held.metadata());
          } else {
            ValueResponse.send(exchange, held);
          }
        });
  }

  /** Answers GET and HEAD with a small value; see {@link NonBlockingRoute}. */
  @Override
  public boolean tryGet(Exchange exchange, Key key) throws IOException {
    Optional<OpenValue> found = stores.call(store -> store.tryGet(key));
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
              Problem.of(KvResponses.missing()).write(exchange);
            }
          } else {
            Optional<OpenValue> found = view.get(key);
            if (found.isPresent()) {
              ValueResponse.send(exchange, found.get(), () -> describe(exchange, copy, view));
            } else {
              describe(exchange, copy, view);
              Problem.of(KvResponses.missing()).write(exchange);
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
    if (!keys.delete(
        key, WriteHeaders.ofChange(exchange), exchange.query().flag(KvProtocol.FOREVER))) {
      throw KvResponses.missing();
    }
    exchange.status(204);
  }

  /**
   * Changes the time to live of a key: 200 with the metadata of its value, or 404 when there is
   * none.
   */
  @Override
  public void touch(Exchange exchange, Key key) throws IOException {
    Optional<WriteResult> touched =
        keys.touch(key, WriteHeaders.ofChange(exchange), TimeToLive.ofExisting(exchange));
    KvResponses.written(exchange, key, touched.orElseThrow(KvResponses::missing));
  }

  /**
   * Brings back the value that a key had before it was last deleted or replaced: 200 with its
   * metadata, or 404 when none is kept.
   */
  public void undo(Exchange exchange, Key key) throws IOException {
    Optional<WriteResult> restored = keys.undo(key, WriteHeaders.ofPut(exchange));
    KvResponses.written(exchange, key, restored.orElseThrow(KvResponses::nothingKept));
  }

  /** Replaces the tags of a value: 204, or 404 when there is none. */
  public void tag(Exchange exchange, Key key) {
    if (!keys.tag(key, exchange.header(RepresentationFields.TAGS).orElse(""))) {
      throw KvResponses.missing();
    }
    exchange.status(204);
  }

  /** Removes the held value of a key: 204, or 404 when there is none. */
  public void forgetHeld(Exchange exchange, Key key) {
    if (!keys.forgetHeld(key)) {
      throw KvResponses.nothingKept();
    }
    exchange.status(204);
  }
}
