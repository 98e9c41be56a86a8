package io.kittenfs.app.client;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.request.KeyPath;
import io.kittenfs.tls.CertificateDates;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import io.kittenfs.wire.ProblemDocument;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.Credentials;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;

/**
 * Sends requests to one of the nodes that the user has named, each write at most once. Thread-safe.
 */
final class Endpoint {
  private static final String DEFAULT_URL = "http://localhost:3000";

  /** Paths of a node itself that users paste with its URL. Any other is that of a proxy. */
  private static final Pattern OWN_PATHS = Pattern.compile("(/kv|/ui)?/*$");

  private final OkHttpClient http;

  /** Each ends in a slash, and has no password. */
  private final List<HttpUrl> nodes;

  /** The position of the node that is asked first. */
  private final AtomicInteger current = new AtomicInteger();

  private volatile boolean hasWritten;

  private final Optional<String> credentials;
  private final Optional<Path> authorities;

  /** The nodes that {@code KITTEN_URL}, {@code KITTEN_TOKEN} and {@code KITTEN_TLS_CA} name. */
  Endpoint(Map<String, String> environment, Interceptor network) throws IOException {
    authorities = EnvironmentDefaults.read(environment, "KITTEN_TLS_CA").map(Path::of);
    List<HttpUrl> urls =
        parse(
            EnvironmentDefaults.read(environment, "KITTEN_URL").orElse(DEFAULT_URL),
            authorities.isPresent());
    nodes = urls.stream().map(Endpoint::base).toList();
    http = client(authorities, Duration.ofSeconds(hasSeveral() ? 2 : 10), network);
    credentials = credentials(EnvironmentDefaults.read(environment, "KITTEN_TOKEN"), urls.get(0));
  }

  /** A host will do, as in {@code --join}. */
  private static List<HttpUrl> parse(String text, boolean hasAuthorities) throws CommandFailure {
    // A password may contain commas.
    List<String> entries =
        Splitter.onPattern(text.contains("@") ? ",(?= *https?://)" : ",")
            .trimResults()
            .splitToList(text);
    String scheme =
        text.startsWith("https://") || (hasAuthorities && !text.startsWith("http://"))
            ? "https://"
            : "http://";
    List<HttpUrl> urls = new ArrayList<>();
    for (String entry : entries) {
      boolean isHost = !entry.contains("/");
      HttpUrl url =
          HttpUrl.parse(
              isHost ? scheme + entry + (entry.matches(".*:[0-9]+") ? "" : ":3000") : entry);
      if (url == null) {
        throw new CommandFailure(
            "KITTEN_URL is not a URL such as " + DEFAULT_URL + ": " + text, CommandFailure.USAGE);
      }
      urls.add(url);
    }
    return urls;
  }

  private static HttpUrl base(HttpUrl url) {
    return url.newBuilder()
        .username("")
        .password("")
        .query(null)
        .fragment(null)
        .encodedPath(OWN_PATHS.matcher(url.encodedPath()).replaceFirst("/"))
        .build();
  }

  private static Optional<String> credentials(Optional<String> token, HttpUrl url)
      throws CommandFailure {
    if (token.isEmpty()) {
      return url.password().isEmpty()
          ? Optional.empty()
          : Optional.of(Credentials.basic(url.username(), url.password(), StandardCharsets.UTF_8));
    }
    int odd = CharMatcher.inRange(' ', '~').negate().indexIn(token.get());
    if (odd >= 0) {
      throw new CommandFailure(
          "KITTEN_TOKEN has the character U+%04X, which no token has. Copy the token again."
              .formatted(token.get().codePointAt(odd)),
          CommandFailure.USAGE);
    }
    return Optional.of("Bearer " + token.get());
  }

  private static OkHttpClient client(
      Optional<Path> authorities, Duration connectTimeout, Interceptor network) throws IOException {
    OkHttpClient.Builder client =
        new OkHttpClient.Builder()
            // A write would be followed with a GET, and seem to have succeeded.
            .followRedirects(false)
            .connectTimeout(connectTimeout)
            // A copy is answered when all of it is stored.
            .addInterceptor(
                chain ->
                    (chain.request().header(KeyPath.COPY_FROM) == null
                            ? chain
                            : chain.withReadTimeout(6, TimeUnit.HOURS))
                        .proceed(chain.request()))
            .addNetworkInterceptor(
                chain -> {
                  chain.request().tag(AtomicBoolean.class).set(true);
                  return chain.proceed(chain.request());
                })
            .addInterceptor(network)
            .readTimeout(Duration.ofMinutes(1))
            .writeTimeout(Duration.ofMinutes(1));
    if (authorities.isPresent()) {
      // Nothing needs to watch the file: commands end before it changes.
      try (NodeTls tls = new NodeTls(new TlsFiles(Optional.empty(), authorities))) {
        client.sslSocketFactory(tls.clientContext().getSocketFactory(), tls.trusted());
      } catch (KittenException e) {
        throw new CommandFailure("KITTEN_TLS_CA: " + e.getMessage(), CommandFailure.USAGE);
      }
    }
    return client.build();
  }

  Optional<Path> authorities() {
    return authorities;
  }

  /** Whether the body of a request cannot be sent again. */
  static boolean isSpent(Request request) {
    return request.body() != null && request.body().isOneShot();
  }

  boolean hasSeveral() {
    return nodes.size() > 1;
  }

  /** The node that answered last. */
  HttpUrl node() {
    return nodes.get(current.get());
  }

  /** Whether a request that changes something has succeeded. */
  boolean hasWritten() {
    return hasWritten;
  }

  boolean hasCredentials() {
    return credentials.isPresent();
  }

  /** The URL of a percent-encoded path of the first node, with or without a query. */
  HttpUrl url(String target) {
    return HttpUrl.get(nodes.get(0) + target.substring(1));
  }

  /**
   * Returns a successful response, which the caller closes. Tries the next node as long as nothing
   * can have changed.
   *
   * @throws CommandFailure for any other, and if there is none
   */
  Response send(Request request) throws IOException {
    String target = request.url().toString().substring(nodes.get(0).toString().length());
    int first = current.get();
    List<CommandFailure> failures = new ArrayList<>();
    for (int tried = 0; tried < nodes.size(); tried++) {
      int position = (first + tried) % nodes.size();
      HttpUrl node = nodes.get(position);
      try {
        return sendTo(node, request.newBuilder().url(node + target).build());
      } catch (CommandFailure e) {
        if (e.isTemporary() || e.exitCode() == CommandFailure.UNKNOWN) {
          current.compareAndSet(position, (position + 1) % nodes.size());
        }
        if (!e.isTemporary() || isSpent(request)) {
          throw e;
        }
        failures.add(e);
      }
    }
    throw CommandFailure.ofAll(failures);
  }

  private Response sendTo(HttpUrl node, Request request) throws IOException {
    // Without this field OkHttp unpacks values that are stored with Content-Encoding: gzip.
    Request.Builder whole = request.newBuilder().header("Accept-Encoding", "identity");
    credentials.ifPresent(it -> whole.header("Authorization", it));
    if (isWrite(request)) {
      whole.method(
          request.method(),
          new OneShot(Objects.requireNonNullElse(request.body(), RequestBody.EMPTY)));
    }
    Response answer = answer(node, whole.build());
    if (!answer.isSuccessful()) {
      throw refusal(node, request, answer);
    }
    if (isWrite(request)) {
      hasWritten = true;
    }
    return answer;
  }

  private CommandFailure refusal(HttpUrl node, Request request, Response answer) {
    byte[] body;
    try (answer) {
      body = answer.body().bytes();
    } catch (IOException e) {
      // The status tells the outcome.
      body = new byte[0];
    }
    String message = message(node, answer, body);
    return isWrite(request)
        ? CommandFailure.ofWrite(
            message, answer.code(), !ProblemDocument.parse(body).equals(ProblemDocument.EMPTY))
        : CommandFailure.ofRead(message, answer.code());
  }

  private static boolean isWrite(Request request) {
    return !request.method().equals("GET")
        && !request.method().equals("HEAD")
        && request.url().queryParameter("dry_run") == null
        && !request.url().encodedPath().endsWith("/kv:sign");
  }

  /** Keeps OkHttp from repeating a request after a lost answer; it still tries all addresses. */
  private static final class OneShot extends RequestBody {
    private final RequestBody body;

    OneShot(RequestBody body) {
      this.body = body;
    }

    @Override
    public boolean isOneShot() {
      return true;
    }

    @Override
    public MediaType contentType() {
      return body.contentType();
    }

    @Override
    public long contentLength() throws IOException {
      return body.contentLength();
    }

    @Override
    public void writeTo(BufferedSink sink) throws IOException {
      body.writeTo(sink);
    }
  }

  private Response answer(HttpUrl node, Request request) throws IOException {
    AtomicBoolean isConnected = new AtomicBoolean();
    String silence = "No answer from " + node + ": ";
    try {
      return http.newCall(request.newBuilder().tag(AtomicBoolean.class, isConnected).build())
          .execute();
    } catch (ConnectException e) {
      throw CommandFailure.unreachable(
          silence
              + "nothing runs there. Start a cluster with kittenfs serve, or set KITTEN_URL to the"
              + " URL of one.");
    } catch (SSLHandshakeException e) {
      throw CommandFailure.unreachable(
          silence
              + CertificateDates.problem(e)
                  .map(dates -> "its certificate " + dates + ". " + CertificateDates.remedy())
                  .orElse(
                      "its certificate is not trusted. Set KITTEN_TLS_CA to the ca.pem of the cluster."));
    } catch (UnknownHostException | NoRouteToHostException e) {
      throw CommandFailure.unreachable(silence + e.getMessage() + ". Check KITTEN_URL.");
    } catch (IOException e) {
      if (!isConnected.get()) {
        throw CommandFailure.unreachable(silence + e.getMessage() + ". Check KITTEN_URL.");
      }
      throw new CommandFailure(
          silence
              + e.getMessage()
              + (isWrite(request) ? ". " + CommandFailure.MAY_BE_MADE : ".")
              + (node.isHttps()
                  ? ""
                  : " If the cluster uses TLS, set KITTEN_URL to a URL with https://."),
          isWrite(request) ? CommandFailure.UNKNOWN : CommandFailure.UNAVAILABLE);
    }
  }

  /** What a refusal means, and what to do. */
  private String message(HttpUrl node, Response answer, byte[] body) {
    if (answer.isRedirect()) {
      return node
          + " redirects to "
          + answer.header("Location")
          + ". Set KITTEN_URL to the new address of the cluster.";
    }
    if (answer.code() == 401 && credentials.isEmpty()) {
      return "This cluster requires a token. Set KITTEN_TOKEN.";
    }
    if (body.length > 0) {
      ProblemDocument problem = ProblemDocument.parse(body);
      return problem.equals(ProblemDocument.EMPTY)
          ? new String(body, StandardCharsets.UTF_8).strip()
          : problem.detail();
    }
    return answer.code() == 404
        ? "There is no value under this key."
        : answer.request().url() + ": status " + answer.code() + ".";
  }
}
