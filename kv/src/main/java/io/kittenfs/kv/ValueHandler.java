package io.kittenfs.kv;

import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.VisibleFields;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.Problem;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.NotModifiedException;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.keys.Value;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.kv.request.ClientBody;
import io.kittenfs.kv.request.TimeToLive;
import io.kittenfs.kv.request.WriteHeaders;
import io.kittenfs.model.Key;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.history.Removal;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Translates requests about a value into {@link KeyOperations}, and their results into responses:
 * for {@code /kv}, {@code /local/kv} and node-local keys. Safe for use by many threads.
 */
public record ValueHandler(
    KeyOperations keys,
    BiFunction<Exchange, String, VisibleFields> visibleFields,
    Supplier<ClusterSettings> rules) {
  /** A handler that shows all tags and locks: for changes, and for reads by other nodes. */
  public ValueHandler(KeyOperations keys) {
    this(keys, (exchange, key) -> VisibleFields.ALL, () -> ClusterSettings.NONE);
  }

  /** A handler for the reads of clients. */
  ValueHandler(KeyOperations keys, AccessControl control) {
    this(keys, control::visibleFields, control::rules);
  }

  /** Answers GET and HEAD with the current value or a part of it. */
  public void get(Exchange exchange, Key key) throws IOException {
    get(exchange, key, ReadSource.CURRENT);
  }

  /** Answers GET and HEAD with the value that {@code source} selects, or a part of it. */
  public void get(Exchange exchange, Key key, ReadSource source) throws IOException {
    ValueResponse response =
        new ValueResponse(exchange, key, source, visibleFields.apply(exchange, key.text()), rules);
    try {
      Optional<Value> value = open(exchange, key, source);
      if (value.isPresent()) {
        response.send(value.get());
      } else {
        response.sendMissing();
      }
    } catch (NotModifiedException | KittenException e) {
      if (!response.sendIfConditionUnmet(e)) {
        throw e;
      }
    }
  }

  private Optional<Value> open(Exchange exchange, Key key, ReadSource source) {
    ReadOptions options;
    try {
      options = readOptions(exchange, source);
    } catch (KittenException e) {
      // The conditions of a missing key are ignored, also malformed ones (RFC 9110, 13.2.1).
      if (keys.head(key, ReadOptions.NONE.withSource(source)).isPresent()) {
        throw e;
      }
      return Optional.empty();
    }
    return keys.get(key, options);
  }

  private static ReadOptions readOptions(Exchange exchange, ReadSource source) {
    ReadOptions options = ReadOptions.of(exchange).withSource(source);
    return exchange.method().equals("HEAD") ? options.withoutContent() : options;
  }

  /**
   * Answers GET and HEAD like {@link #get}, but without blocking the thread; see {@link
   * NonBlockingRoute}. Unless the exchange is an {@link io.kittenfs.http.AsyncExchange}, the
   * returned future is already complete.
   */
  public CompletableFuture<Boolean> tryGet(Exchange exchange, Key key, ReadSource source) {
    ValueResponse response =
        new ValueResponse(exchange, key, source, visibleFields.apply(exchange, key.text()), rules);
    return keys.tryGet(key, readOptions(exchange, source), response)
        .exceptionally(failure -> {
          try {
            if (response.sendIfConditionUnmet(cause(failure))) {
              return true;
            }
          } catch (IOException e) {
            throw new CompletionException(e);
          }
          throw new CompletionException(cause(failure));
        });
  }

  /** Stores the body of the request: 201 when the key is new, 200 when it replaces a value. */
  public void put(Exchange exchange, Key key) throws IOException {
    KvResponses.sendWriteResult(
        exchange, key, keys.put(key, PutHead.of(exchange), new ClientBody(exchange)));
  }

  /**
   * Stores a value like {@link #put}, but without blocking the thread, for a small body that has
   * been received completely; see {@link NonBlockingRoute}.
   */
  public CompletableFuture<Boolean> tryPut(Exchange exchange, Key key, byte[] body) {
    return keys.tryPut(key, PutHead.of(exchange), body)
        .handle((receipt, failure) -> {
          try {
            if (cause(failure) instanceof PreconditionFailedException failed) {
              Problem.of(failed).write(exchange);
              return true;
            }
            if (failure != null) {
              throw new CompletionException(cause(failure));
            }
            if (receipt.isPresent()) {
              KvResponses.sendWriteResult(exchange, key, receipt.get().written());
            }
            return receipt.isPresent();
          } catch (IOException e) {
            throw new CompletionException(e);
          }
        });
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  /** Deletes a key: 204, or 404 when there is no value. */
  public void delete(Exchange exchange, Key key) {
    boolean isForever = exchange.query().flag(KvProtocol.DELETE_FOREVER_PARAMETER);
    remove(
        exchange,
        key,
        WriteHeaders.ofChange(exchange),
        TimeParameters.removal(
            isForever, false, exchange.query().get(PrefixOperations.SINCE_PARAMETER)));
  }

  /** Runs any kind of deletion: 204, or 404 when there is nothing to remove. */
  void remove(Exchange exchange, Key key, ChangeOptions options, Removal removal) {
    keys.remove(key, options, removal)
        .orElseThrow(KvResponses::noSuchKeyError)
        .version()
        .filter(version -> removal.kind() != Removal.Kind.FOREVER)
        .ifPresent(version -> ValueHeaders.write(version, exchange::header));
    exchange.status(204);
  }

  /** The version that a request names. */
  public static Optional<VersionId> version(Exchange exchange) {
    return exchange.query().get(KvProtocol.VERSION_PARAMETER).map(VersionId::of);
  }

  /**
   * Changes the time to live of a key: 200 with the metadata of its value, or 404 when there is
   * none.
   */
  public void touch(Exchange exchange, Key key) throws IOException {
    Optional<Duration> ttl = TimeToLive.newTtlOfExistingKey(exchange);
    KeyOutcome outcome = keys.run(new KeyCall.Touch(key, WriteHeaders.ofChange(exchange), ttl));
    KvResponses.sendWriteResult(
        exchange, key, outcome.written().orElseThrow(KvResponses::noSuchKeyError));
  }

  /**
   * Brings back the value that a key had before it was last deleted or replaced, or the one with an
   * id: 200 with its metadata, or 404 when none is kept. A header reports whether the key still has
   * an older held value.
   */
  void undoForClient(Exchange exchange, Key key) throws IOException {
    WriteResult restored =
        keys.restore(key, WriteHeaders.ofPut(exchange), version(exchange))
            .orElseThrow(KvResponses::noKeptValueError);
    try {
      if (version(exchange).isEmpty()
          && keys.head(key, ReadOptions.NONE.withSource(ReadSource.HELD)).isPresent()) {
        exchange.header(KvProtocol.OLDER_HELD_HEADER, "true");
      }
    } catch (KittenException e) {
      // The undo itself has succeeded, so this failure is not reported: the client might repeat
      // the undo, and a second undo would revert the first.
      exchange.header(KvProtocol.OLDER_HELD_HEADER, "unknown");
    }
    KvResponses.sendWriteResult(exchange, key, restored);
  }
}
