package io.kittenfs.client.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kittenfs.client.Body;
import io.kittenfs.client.internal.RequestFailure.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.ConnectionPool;
import okhttp3.Dispatcher;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;

/**
 * Sends a request to one node, and translates failures into a {@code RequestFailure}. A write is
 * sent at most once. Thread-safe.
 */
final class NodeCalls {
  private static final int MAX_PROBLEM_BYTES = 64 << 10;

  /** How many characters of a proxy's error page are quoted in a message. */
  private static final int MAX_QUOTED_CHARACTERS = 200;

  /** Each running call has a connection of its own. */
  private static final int MAX_IDLE_CONNECTIONS = 32;

  private final ClientSockets sockets = new ClientSockets();
  private final OkHttpClient http;
  private final Optional<String> authorization;
  private final SettingNames names;
  private final ObjectMapper json;
  private volatile boolean hasHadAnswer;

  /** What the interceptors know of one request. */
  private record Attempt(Duration silence, Duration extraWait, AtomicBoolean isConnected) {}

  NodeCalls(OkHttpClient base, Addresses addresses, SettingNames names, ObjectMapper json) {
    this.authorization = addresses.authorization();
    this.names = names;
    this.json = json;
    this.http =
        base.newBuilder()
            // OkHttp would follow the redirect of a write with a GET, so the write would seem to
            // have succeeded.
            .followRedirects(false)
            // An interrupt closes the connection, so no other call may share it.
            .protocols(List.of(Protocol.HTTP_1_1))
            .socketFactory(sockets)
            .connectionPool(new ConnectionPool(MAX_IDLE_CONNECTIONS, 5, TimeUnit.MINUTES))
            .dispatcher(new Dispatcher())
            .connectTimeout(Duration.ofSeconds(addresses.nodes().size() > 1 ? 2 : 10))
            .addInterceptor(NodeCalls::withTimeouts)
            .addNetworkInterceptor(chain -> {
              sockets.requireOpen(chain.connection().socket());
              chain.request().tag(Attempt.class).isConnected().set(true);
              return chain.proceed(chain.request());
            })
            .build();
  }

  private static Response withTimeouts(Interceptor.Chain chain) throws IOException {
    Attempt attempt = chain.request().tag(Attempt.class);
    int silence = millis(attempt.silence());
    return chain
        .withConnectTimeout(Math.min(silence, chain.connectTimeoutMillis()), TimeUnit.MILLISECONDS)
        .withWriteTimeout(silence, TimeUnit.MILLISECONDS)
        .withReadTimeout(millis(attempt.silence().plus(attempt.extraWait())), TimeUnit.MILLISECONDS)
        .proceed(chain.request());
  }

  private static int millis(Duration time) {
    return (int) Math.min(time.toMillis(), Integer.MAX_VALUE);
  }

  /** Returns a successful response, which the caller closes. */
  Response send(HttpUrl node, Call call, CallTimer timer) {
    Response answer = execute(node, call, timer);
    hasHadAnswer = true;
    if (answer.isSuccessful()) {
      // The socket has the same timeout. Okio's would wake a thread for each 8 KiB of the body.
      answer.body().source().timeout().clearTimeout();
      return answer;
    }
    String body;
    try (answer) {
      body = answer.peekBody(MAX_PROBLEM_BYTES).string().strip();
    } catch (IOException e) {
      // The body is not essential: the status code already shows the outcome.
      body = "";
    }
    Optional<String> detail = detail(body);
    boolean isOfNode =
        detail.isPresent()
            || answer.header("Content-Type", "").startsWith("application/problem+json");
    throw RequestFailure.ofStatus(
        isOfNode ? Kind.REFUSED : Kind.FOREIGN,
        isOfNode ? refusalMessage(answer, detail) : foreignAnswerMessage(node, answer, body),
        answer.code(),
        call.isWrite());
  }

  private Optional<String> detail(String problemJson) {
    try {
      return Optional.ofNullable(json.readTree(problemJson).path("detail").textValue());
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private Request.Builder request(HttpUrl node, Call call, CallTimer timer) {
    HttpUrl.Builder url = HttpUrl.get(node + call.path().substring(1)).newBuilder();
    call.parameters().forEach(url::addQueryParameter);
    // Without this header OkHttp unpacks values that are stored with Content-Encoding: gzip.
    Headers.Builder headers = new Headers.Builder().set("Accept-Encoding", "identity");
    authorization.ifPresent(it -> headers.set("Authorization", it));
    call.headers()
        .forEach((name, value) -> {
          if (name.equalsIgnoreCase("Content-Disposition")
              && value.chars().noneMatch(Character::isISOControl)) {
            headers.addUnsafeNonAscii(name, value);
          } else {
            headers.set(name, value);
          }
        });
    return new Request.Builder()
        .url(url.build())
        .headers(headers.build())
        .method(
            call.method(),
            call.isRead()
                ? null
                : new OneShotBody(call.body().orElseGet(() -> Body.of("")), timer));
  }

  private Response execute(HttpUrl node, Call call, CallTimer timer) {
    Attempt attempt =
        new Attempt(timer.timeoutForNextNode(), call.extraWait(), new AtomicBoolean());
    Request request = request(node, call, timer).tag(Attempt.class, attempt).build();
    while (!isCancelled()) {
      try {
        return executeOnce(request);
      } catch (ClientSockets.StaleConnectionException e) {
        // The stale connection was closed, so the next iteration uses another one.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw RequestFailure.cancelled(false).causedBy(e);
      } catch (IOException e) {
        throw failure(node, call, attempt.isConnected().get(), e);
      }
    }
    throw RequestFailure.cancelled(false);
  }

  /** While it connects, OkHttp throws an InterruptedException that it does not declare. */
  private Response executeOnce(Request request) throws IOException, InterruptedException {
    return http.newCall(request).execute();
  }

  /** Whether the calls of this thread must end. */
  boolean isCancelled() {
    return sockets.isClosed() || Thread.currentThread().isInterrupted();
  }

  /**
   * Says what a failure of a connection means, before the answer or within it.
   *
   * @param wasConnected whether any of the request may have been sent
   */
  RequestFailure failure(HttpUrl node, Call call, boolean wasConnected, IOException cause) {
    if (isCancelled()) {
      return RequestFailure.cancelled(wasConnected && call.isWrite()).causedBy(cause);
    }
    String start = "No answer from " + node + ": ";
    return !wasConnected || (cause instanceof ConnectException && !call.isWrite())
        ? RequestFailure.of(Kind.UNREACHABLE, start + whyUnreachable(cause), false).causedBy(cause)
        : RequestFailure.of(Kind.UNANSWERED, start + whyUnanswered(node, cause), call.isWrite())
            .causedBy(cause);
  }

  private String whyUnanswered(HttpUrl node, IOException failure) {
    if (failure instanceof SocketTimeoutException) {
      return "it was silent until the timeout. Check the load of the server, and the network.";
    }
    return failure.getMessage()
        + (node.isHttps() || hasHadAnswer
            ? ". Check the logs of the server, and of a proxy in front of it."
            : ". If the store uses TLS, set " + names.url() + " to a URL with https://.");
  }

  private String whyUnreachable(IOException failure) {
    if (failure instanceof ConnectException) {
      return "nothing runs there. Start a store with kittenfs serve, or set "
          + names.url()
          + " to the URL of one.";
    }
    return failure instanceof SSLHandshakeException refusal
        ? names.untrusted().apply(refusal)
        : failure.getMessage() + ". Check " + names.url() + ".";
  }

  /** What the refusal of a node means, and what to do. The answer to a HEAD has no detail. */
  private String refusalMessage(Response answer, Optional<String> detail) {
    if (answer.code() == 401 && authorization.isEmpty()) {
      return "This store requires a token. Set "
          + names.token()
          + " to a token, to USER:PASSWORD, or to the store's secret from the file cluster-secret in its directory.";
    }
    return detail
        .map(this::withoutCredentials)
        .orElse(
            answer.code() == 404
                ? "There is no object under this key."
                : answer.request().url() + ": status " + answer.code() + ".");
  }

  /**
   * Returns the error message, with a remedy, for an answer from a program other than KittenFS,
   * such as a proxy.
   */
  private String foreignAnswerMessage(HttpUrl node, Response answer, String body) {
    if (answer.isRedirect()) {
      return "%s redirects to %s. Set %s to the new address of the store."
          .formatted(node, answer.header("Location"), names.url());
    }
    String text =
        withoutCredentials(body).replaceAll("<[^<>]*>", " ").replaceAll("\\s+", " ").strip();
    return "A proxy or another program at %s answered with status %d%s. %s"
        .formatted(
            node,
            answer.code(),
            text.isEmpty()
                ? ""
                : " (" + text.substring(0, Math.min(text.length(), MAX_QUOTED_CHARACTERS)) + ")",
            switch (answer.code()) {
              case 413 -> "Raise its limit for the size of a request.";
              case 502, 503, 504 -> "Check that it reaches KittenFS.";
              default -> "Check its settings, and " + names.url() + ".";
            });
  }

  /** The error pages of some proxies repeat the headers of the request. */
  private String withoutCredentials(String text) {
    return authorization.map(it -> text.replace(it, "***")).orElse(text);
  }

  boolean isClosed() {
    return sockets.isClosed();
  }

  void close() {
    sockets.close();
    http.dispatcher().cancelAll();
    http.connectionPool().evictAll();
  }
}
