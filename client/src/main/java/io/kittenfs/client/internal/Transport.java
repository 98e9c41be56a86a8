package io.kittenfs.client.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kittenfs.api.internal.ApiJson;
import io.kittenfs.api.internal.NodeInfo;
import io.kittenfs.client.Body;
import io.kittenfs.client.KittenClientException;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.RequestFailure.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Response;

/**
 * Sends requests to whichever node answers. A request is sent again only if it has had no effect,
 * or cannot have one twice. Every failure is a {@link RequestFailure}. Thread-safe.
 */
public final class Transport implements AutoCloseable {
  private static final ObjectMapper JSON = ApiJson.builder().build();

  private static final RetryPolicy NO_RETRIES = (failed, closed) -> false;

  /**
   * The extra time to wait for the answer to a copy request, because a node sends nothing until the
   * whole value is copied.
   */
  private static final Duration MAX_COPY_DURATION = Duration.ofHours(6);

  private final Addresses addresses;
  private final List<HttpUrl> nodes;
  private final OkHttpClient http;
  private final NodeCalls calls;
  private final RetryPolicy retries;
  private final TimeLimit limit;
  private final SettingNames names;
  private final NodeCheck check;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** The position of the node that is asked first. */
  private final AtomicInteger firstNodeIndex = new AtomicInteger();

  private volatile boolean hasWritten;

  public Transport(
      Addresses addresses,
      OkHttpClient http,
      RetryPolicy retries,
      TimeLimit limit,
      SettingNames names,
      NodeCheck check) {
    this.addresses = addresses;
    this.nodes = addresses.nodes();
    this.http = http;
    this.calls = new NodeCalls(http, addresses, names, JSON);
    this.retries = retries;
    this.limit = limit;
    this.names = names;
    this.check = check;
  }

  /** A transport with the same settings and its own connections, which is closed separately. */
  public Transport fork() {
    Transport fork = new Transport(addresses, http, retries, limit, names, check);
    fork.firstNodeIndex.set(firstNodeIndex.get());
    return fork;
  }

  /** Returns what is left of a time that begins now; never less than zero. */
  public Supplier<Duration> countDown(Duration time) {
    long began = limit.nanoTime().getAsLong();
    return () -> {
      Duration left = time.minusNanos(limit.nanoTime().getAsLong() - began);
      return left.isNegative() ? Duration.ZERO : left;
    };
  }

  /** The URL of a percent-encoded path, with or without a query, on the node that answered last. */
  public String url(String target) {
    return HttpUrl.get(nodes.get(firstNodeIndex.get()) + target.substring(1)).toString();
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
    return send(call, NO_RETRIES, answer -> parse(call, answer, type));
  }

  /** Reads a master's answer to {@code GET /}, like {@link #ask}. Fails for any other node. */
  public <T> T askForStatus(Class<T> type) {
    Call root = Call.of("GET", "/");
    ObjectNode answer = ask(root, ObjectNode.class);
    try {
      NodeInfo node = JSON.treeToValue(answer, NodeInfo.class);
      if (!"master".equals(node.node())) {
        throw new KittenClientException(
            "%s is %s, which does not know the state of the store. Set %s to %s."
                .formatted(
                    url("/"),
                    "worker".equals(node.node()) ? "the port of one disk" : "another program",
                    names.url(),
                    Objects.requireNonNullElse(node.master(), "the address of the store")),
            404,
            false);
      }
      return JSON.treeToValue(answer, type);
    } catch (JsonProcessingException e) {
      throw foreignAnswerFailure(root).causedBy(e);
    }
  }

  /**
   * Sends a request and reads the answer like {@link #ask}, but retries while no node can serve it,
   * as during an election or a takeover.
   */
  public <T> T askWithRetries(Call call, Class<T> type) {
    return send(call, retries, answer -> parse(call, answer, type));
  }

  /**
   * Asks each node at most once, and returns the body of the answer as a stream. The caller closes
   * it.
   */
  public InputStream stream(Call call) {
    return send(call, NO_RETRIES, answer -> answer.body().byteStream());
  }

  /**
   * Returns the body of the answer like {@link #stream}, but retries while no node can serve the
   * request, as during an election or a takeover.
   */
  public InputStream streamWithRetries(Call call) {
    return send(call, retries, answer -> answer.body().byteStream());
  }

  /** Reads the body of an answer. */
  @FunctionalInterface
  public interface BodyReader<T> {
    T read(InputStream body) throws IOException;
  }

  /** Sends a read like {@link #askWithRetries}. The reader begins again if its body breaks off. */
  public <T> T readWithRetries(Call call, BodyReader<T> reader) {
    return send(
        call,
        retries,
        answer -> {
          try (answer) {
            return reader.read(answer.body().byteStream());
          } catch (JsonProcessingException e) {
            throw foreignAnswerFailure(call).causedBy(e);
          }
        });
  }

  /** Sends a request about one key. A change gets an idempotency key. */
  public Value open(Call call) {
    return send(
        call.isWrite() ? call.idempotent() : call,
        retries,
        answer ->
            new ResponseValue(
                answer,
                range -> send(call.withHeaders(range), retries, rest -> rest),
                calls::isCancelled));
  }

  /** Stores a value. After a lost answer it asks again, with the same idempotency key. */
  public <T> T put(Call head, Body body, Class<T> type) {
    Map<String, String> headers = new HashMap<>();
    body.sha256().ifPresent(digest -> headers.put(Sha256.HEADER, Sha256.headerValue(digest)));
    if (body.length() < 0) {
      // A stream can be read only once. With this header it stays unread until a node accepts the
      // request, so the request can still go to another node.
      headers.put("Expect", "100-continue");
    }
    // A digest header from the caller wins: it was computed earlier, so it detects more damage.
    headers.putAll(head.headers());
    return changeOnce(head.withBody(body).withHeaders(headers), type);
  }

  /**
   * Sends a change of one key with an idempotency key, so that it is applied only once even if it
   * is retried after a lost answer.
   */
  public <T> T changeOnce(Call change, Class<T> type) {
    return askWithRetries(change.idempotent(), type);
  }

  /**
   * Copies a value within the cluster, with an idempotency key. Unless the user has set a timeout,
   * it waits for hours, because the node is silent while it copies.
   */
  public <T> T copy(Call copy, Class<T> type) {
    return changeOnce(limit.timeout().isPresent() ? copy : copy.waiting(MAX_COPY_DURATION), type);
  }

  private <T> T parse(Call call, Response answer, Class<T> type) throws IOException {
    try (answer) {
      if (type == Void.class) {
        return null;
      }
      return Optional.ofNullable(JSON.readValue(answer.body().bytes(), type))
          .orElseThrow(() -> foreignAnswerFailure(call));
    } catch (JsonProcessingException e) {
      throw foreignAnswerFailure(call).causedBy(e);
    }
  }

  private RequestFailure foreignAnswerFailure(Call call) {
    return RequestFailure.of(
        Kind.FOREIGN,
        url(call.path()) + " does not answer as KittenFS does. Check " + names.url() + ".",
        call.isWrite());
  }

  @FunctionalInterface
  private interface AnswerReader<T> {
    T read(Response answer) throws IOException;
  }

  private <T> T send(Call call, RetryPolicy policy, AnswerReader<T> reader) {
    if (!call.canSend()) {
      throw new IllegalStateException("This body was sent before, and cannot be read again.");
    }
    return new Attempts<>(call, policy, reader).run();
  }

  private final class NodeReader implements NodeCheck.Reader {
    private final HttpUrl node;
    private final CallTimer timer;

    NodeReader(HttpUrl node, CallTimer timer) {
      this.node = node;
      this.timer = timer;
    }

    @Override
    public <T> T get(String path, Class<T> type) {
      Call call = Call.of("GET", path);
      try {
        return parse(call, calls.send(node, call, timer), type);
      } catch (IOException e) {
        throw calls.failure(node, call, true, e);
      }
    }
  }

  /** The attempts of one call. Used by one thread. */
  private final class Attempts<T> {
    private final Call call;
    private final RetryPolicy policy;
    private final AnswerReader<T> reader;
    private final CallTimer timer = new CallTimer(limit, nodes.size());

    /** Whether an earlier attempt may have taken effect. */
    private boolean isRepetition;

    Attempts(Call call, RetryPolicy policy, AnswerReader<T> reader) {
      this.call = call;
      this.policy = policy;
      this.reader = reader;
    }

    T run() {
      try {
        return tryInRounds();
      } catch (RequestFailure unknown) {
        isRepetition = true;
        if (!unknown.mayHaveWritten()
            || !call.isIdempotent()
            || calls.isCancelled()
            || !canSendAfter(Duration.ZERO)) {
          throw unknown;
        }
        try {
          return tryInRounds();
        } catch (RequestFailure | UncheckedIOException e) {
          if (e instanceof RequestFailure refusal && call.isRuledOutBy(refusal)) {
            throw refusal;
          }
          // The first failure is reported, because the first attempt may still take effect.
          unknown.addSuppressed(e);
          throw calls.isCancelled() ? RequestFailure.cancelled(true).causedBy(unknown) : unknown;
        }
      }
    }

    private boolean canSendAfter(Duration pause) {
      return call.canSend()
          && timer.hasTimeAfter(pause)
          && (!isRepetition || timer.isRepetitionSafe());
    }

    private boolean mayRetry(RequestFailure failure, Duration pause) {
      return failure.isOutage()
          && !failure.isPartial()
          && (isRepetition || !failure.mayHaveWritten())
          && canSendAfter(pause);
    }

    private T tryInRounds() {
      for (int round = 1; ; round++) {
        try {
          return tryEachNode();
        } catch (RequestFailure e) {
          if (!mayRetry(e, RetryPolicy.PAUSE) || !awaitNext(policy, round)) {
            throw e;
          }
          timer.countWait(Duration.ZERO);
        }
      }
    }

    private T tryEachNode() {
      int first = firstNodeIndex.get();
      List<RequestFailure> failures = new ArrayList<>();
      for (int tried = 0; tried < nodes.size(); tried++) {
        int position = (first + tried) % nodes.size();
        try {
          return tryNode(nodes.get(position));
        } catch (RequestFailure e) {
          timer.countWait(call.extraWait());
          if (e.kind() == Kind.UNANSWERED && e.getCause() instanceof SocketTimeoutException) {
            timer.countSilentNode();
          }
          if (e.isOutage() || e.mayHaveWritten()) {
            firstNodeIndex.compareAndSet(position, (position + 1) % nodes.size());
          }
          if (!mayRetry(e, Duration.ZERO)) {
            throw e;
          }
          failures.add(e);
        }
      }
      throw RequestFailure.ofAll(failures);
    }

    private T tryNode(HttpUrl node) {
      check.require(node, call, new NodeReader(node, timer));
      Response answer = calls.send(node, call, timer);
      if (call.isWrite()) {
        hasWritten = true;
      }
      try {
        return reader.read(answer);
      } catch (IOException e) {
        throw calls.failure(node, call, true, e);
      }
    }
  }

  private boolean awaitNext(RetryPolicy policy, int failed) {
    try {
      return policy.awaitNext(failed, closed);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw RequestFailure.cancelled(false).causedBy(e);
    }
  }

  /** Waits as between two attempts, for a caller that never gives up. */
  public void pause() {
    var _ = awaitNext(retries, 0);
  }

  public boolean isClosed() {
    return calls.isClosed();
  }

  @Override
  public void close() {
    calls.close();
    closed.countDown();
  }
}
