package io.kittenfs.client.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kittenfs.client.Body;
import io.kittenfs.client.internal.RequestFailure.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;

/**
 * Sends a request to one node, a write at most once, and says what a failure means. Thread-safe.
 */
final class NodeCalls {
  private static final int MAX_PROBLEM_BYTES = 64 << 10;

  private final OkHttpClient http;
  private final Optional<String> authorization;
  private final SettingNames names;
  private final ObjectMapper json;

  NodeCalls(OkHttpClient.Builder base, Addresses addresses, SettingNames names, ObjectMapper json) {
    this.authorization = addresses.authorization();
    this.names = names;
    this.json = json;
    this.http =
        base
            // A write would be followed with a GET, and seem to have succeeded.
            .followRedirects(false)
            .connectTimeout(Duration.ofSeconds(addresses.nodes().size() > 1 ? 2 : 10))
            .writeTimeout(Duration.ofMinutes(1))
            .addInterceptor(
                chain ->
                    chain
                        .withReadTimeout(
                            (int) chain.request().tag(Duration.class).toSeconds(), TimeUnit.SECONDS)
                        .proceed(chain.request()))
            .addNetworkInterceptor(
                chain -> {
                  chain.request().tag(AtomicBoolean.class).set(true);
                  return chain.proceed(chain.request());
                })
            .build();
  }

  /** Returns a successful response, which the caller closes. */
  Response send(HttpUrl node, Call call) {
    Response answer = execute(node, call);
    if (answer.isSuccessful()) {
      return answer;
    }
    String body;
    try (answer) {
      body = answer.peekBody(MAX_PROBLEM_BYTES).string().strip();
    } catch (IOException e) {
      // The status tells the outcome.
      body = "";
    }
    Optional<String> detail = detail(body);
    boolean isOfNode =
        detail.isPresent()
            || answer.header("Content-Type", "").startsWith("application/problem+json");
    throw RequestFailure.ofStatus(
        isOfNode ? Kind.REFUSED : Kind.FOREIGN,
        message(node, answer, detail.orElse(body)),
        answer.code(),
        call.isWrite());
  }

  private Optional<String> detail(String problem) {
    try {
      return Optional.ofNullable(json.readTree(problem).path("detail").textValue());
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private Request.Builder request(HttpUrl node, Call call) {
    HttpUrl.Builder url = HttpUrl.get(node + call.path().substring(1)).newBuilder();
    call.parameters().forEach(url::addQueryParameter);
    // Without this header OkHttp unpacks values that are stored with Content-Encoding: gzip.
    Headers.Builder headers = new Headers.Builder().set("Accept-Encoding", "identity");
    authorization.ifPresent(it -> headers.set("Authorization", it));
    call.headers()
        .forEach(
            (name, value) -> {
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
        .tag(Duration.class, call.silence())
        .method(
            call.method(),
            call.isRead() ? null : new OneShotBody(call.body().orElseGet(() -> Body.of(""))));
  }

  private Response execute(HttpUrl node, Call call) {
    AtomicBoolean isConnected = new AtomicBoolean();
    try {
      return http.newCall(request(node, call).tag(AtomicBoolean.class, isConnected).build())
          .execute();
    } catch (IOException e) {
      String silence = "No answer from " + node + ": ";
      if (!isConnected.get() || (e instanceof ConnectException && !call.isWrite())) {
        throw RequestFailure.of(Kind.UNREACHABLE, silence + whyUnreachable(e), false);
      }
      String hint =
          node.isHttps()
              ? ""
              : " If the cluster uses TLS, set " + names.url() + " to a URL with https://.";
      throw RequestFailure.of(
          Kind.UNANSWERED, silence + e.getMessage() + "." + hint, call.isWrite());
    }
  }

  private String whyUnreachable(IOException failure) {
    if (failure instanceof ConnectException) {
      return "nothing runs there. Start a cluster with kittenfs serve, or set "
          + names.url()
          + " to the URL of one.";
    }
    return failure instanceof SSLHandshakeException refusal
        ? names.untrusted().apply(refusal)
        : failure.getMessage() + ". Check " + names.url() + ".";
  }

  /** What a refusal means, and what to do. */
  private String message(HttpUrl node, Response answer, String said) {
    if (answer.isRedirect()) {
      return "%s redirects to %s. Set %s to the new address of the cluster."
          .formatted(node, answer.header("Location"), names.url());
    }
    if (answer.code() == 401 && authorization.isEmpty()) {
      return "This cluster requires a token. Set " + names.token() + ".";
    }
    if (!said.isEmpty()) {
      return said;
    }
    return answer.code() == 404
        ? "There is no value under this key."
        : answer.request().url() + ": status " + answer.code() + ".";
  }

  void close() {
    http.dispatcher().cancelAll();
    http.connectionPool().evictAll();
  }
}
