package io.kittenfs.client.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kittenfs.api.internal.ApiJson;
import io.kittenfs.client.Body;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.RequestFailure.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Response;

/**
 * Sends requests to whichever node answers. A request is sent again only if it has had no effect,
 * or cannot have one twice. Every failure is a {@link RequestFailure}. Thread-safe.
 */
public final class Transport implements AutoCloseable {
  private static final ObjectMapper JSON = ApiJson.builder().build();

  private final List<HttpUrl> nodes;
  private final NodeCalls calls;
  private final RetryPolicy retries;
  private final SettingNames names;

  /** The position of the node that is asked first. */
  private final AtomicInteger current = new AtomicInteger();

  private volatile boolean hasWritten;
  private volatile boolean isClosed;

  public Transport(
      Addresses addresses, OkHttpClient.Builder http, RetryPolicy retries, SettingNames names) {
    this.nodes = addresses.nodes();
    this.calls = new NodeCalls(http, addresses, names, JSON);
    this.retries = retries;
    this.names = names;
  }

  public SettingNames names() {
    return names;
  }

  /** The URL of a percent-encoded path, with or without a query, on the node that answered last. */
  public String url(String target) {
    return HttpUrl.get(nodes.get(current.get()) + target.substring(1)).toString();
  }

  /** Whether a request that changes something has succeeded. */
  public boolean hasWritten() {
    return hasWritten;
  }

  /** A POST of a document. */
  public static Call post(String path, Object document) {
    try {
      return Call.of("POST", path)
          .withBody(Body.of(JSON.writeValueAsBytes(document)))
          .withHeaders(Map.of("Content-Type", "application/json"));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /**
   * Asks each node at most once, and reads the answer.
   *
   * @param type {@code Void} to ignore the body
   */
  public <T> T ask(Call call, Class<T> type) {
    return parse(call, sendToAny(call), type);
  }

  /** As {@link #ask}, but waits for an election or a takeover. */
  public <T> T askWithRetries(Call call, Class<T> type) {
    return parse(call, sendWithRetries(call), type);
  }

  /** As {@link #ask}, for an answer that is read as it arrives. The caller closes it. */
  public InputStream stream(Call call) {
    return sendToAny(call).body().byteStream();
  }

  /** As {@link #stream}, but waits for an election or a takeover. */
  public InputStream streamWithRetries(Call call) {
    return sendWithRetries(call).body().byteStream();
  }

  /** Sends a GET or HEAD of a value. */
  public Value open(Call call) {
    return new ResponseValue(sendWithRetries(call));
  }

  /** Stores a value. After a lost answer it asks the next node, with the same idempotency key. */
  public <T> T put(Call head, Body body, Class<T> type) {
    Map<String, String> headers = new HashMap<>();
    body.sha256().ifPresent(digest -> headers.put(Sha256.HEADER, Sha256.headerValue(digest)));
    if (body.length() < 0) {
      // Until a node asks for a stream, the request can go to another.

      headers.put("Expect", "100-continue");
    }
    // A digest that the caller knows covers more of the way.
    headers.putAll(head.headers());
    return changeOnce(head.withBody(body).withHeaders(headers), type);
  }

  /** The same for any change of one key. */
  public <T> T changeOnce(Call change, Class<T> type) {
    if (nodes.size() == 1) {
      return askWithRetries(change, type);
    }
    Call call = change.withHeaders(Map.of("Idempotency-Key", UUID.randomUUID().toString()));
    try {
      return askWithRetries(call, type);
    } catch (RequestFailure unknown) {
      if (!unknown.mayHaveWritten() || !call.canSend()) {
        throw unknown;
      }
      try {
        return askWithRetries(call, type);
      } catch (RequestFailure | UncheckedIOException e) {
        // Whatever the second attempt met, the first may still take effect.
        unknown.addSuppressed(e);
        throw unknown;
      }
    }
  }

  private <T> T parse(Call call, Response answer, Class<T> type) {
    try (answer) {
      if (type == Void.class) {
        return null;
      }
      return Optional.ofNullable(JSON.readValue(answer.body().bytes(), type))
          .orElseThrow(() -> foreign(call));
    } catch (JsonProcessingException e) {
      throw (RequestFailure) foreign(call).initCause(e);
    } catch (IOException e) {
      throw RequestFailure.of(
          Kind.UNANSWERED,
          "The answer of " + url("/") + " broke off: " + e.getMessage() + ".",
          call.isWrite());
    }
  }

  private RequestFailure foreign(Call call) {
    return RequestFailure.of(
        Kind.FOREIGN,
        url(call.path()) + " does not answer as KittenFS does. Check " + names.url() + ".",
        call.isWrite());
  }

  private Response sendWithRetries(Call call) {
    for (int attempt = 1; ; attempt++) {
      try {
        return sendToAny(call);
      } catch (RequestFailure e) {
        if (!e.isTransient() || !call.canSend() || isClosed || !retries.awaitNext(attempt)) {
          throw e;
        }
      }
    }
  }

  private Response sendToAny(Call call) {
    if (!call.canSend()) {
      throw new IllegalStateException("This body was sent before, and cannot be read again.");
    }
    int first = current.get();
    List<RequestFailure> failures = new ArrayList<>();
    for (int tried = 0; tried < nodes.size(); tried++) {
      if (isClosed) {
        throw RequestFailure.of(Kind.UNREACHABLE, "The client is closed.", false);
      }
      int position = (first + tried) % nodes.size();
      try {
        Response answer = calls.send(nodes.get(position), call);
        if (call.isWrite()) {
          hasWritten = true;
        }
        return answer;
      } catch (RequestFailure e) {
        if (e.isTransient() || e.mayHaveWritten()) {
          current.compareAndSet(position, (position + 1) % nodes.size());
        }
        if (!e.isTransient() || !call.canSend()) {
          throw e;
        }
        failures.add(e);
      }
    }
    throw RequestFailure.ofAll(failures);
  }

  @Override
  public void close() {
    isClosed = true;
    calls.close();
  }
}
