package io.kittenfs.app;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.TextFile;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** A client for the keys of a cluster, which works with any of its nodes. Thread-safe. */
final class RemoteKeys {
  private static final String USUAL_URL = "http://localhost:3000";

  /** Attempts for a request that is refused as unavailable, and so has no effect. */
  private static final int ATTEMPTS = 10;

  private static final int PAGE = 1_000;
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final OkHttpClient http;
  private final HttpUrl node;
  private final Optional<String> token;

  /**
   * Connects to the cluster that {@code KITTEN_URL}, {@code KITTEN_TOKEN} and {@code KITTEN_TLS_CA}
   * name.
   */
  RemoteKeys(Map<String, String> environment) throws IOException {
    http = client(EnvironmentDefaults.read(environment, "KITTEN_TLS_CA").map(Path::of));
    String url = EnvironmentDefaults.read(environment, "KITTEN_URL").orElse(USUAL_URL);
    node = HttpUrl.parse(url);
    if (node == null) {
      throw new Refusal("KITTEN_URL is not a URL such as " + USUAL_URL + ": " + url, Refusal.USAGE);
    }
    token = EnvironmentDefaults.read(environment, "KITTEN_TOKEN");
  }

  private static OkHttpClient client(Optional<Path> authorities) throws IOException {
    OkHttpClient.Builder client =
        new OkHttpClient.Builder()
            .readTimeout(Duration.ofMinutes(1))
            .writeTimeout(Duration.ofMinutes(1));
    if (authorities.isPresent()) {
      // Nothing needs to watch the file: commands end before it changes.
      try (NodeTls tls = new NodeTls(new TlsFiles(Optional.empty(), authorities))) {
        client.sslSocketFactory(tls.clientContext().getSocketFactory(), tls.trusted());
      } catch (KittenException e) {
        throw new Refusal("KITTEN_TLS_CA: " + e.getMessage(), Refusal.USAGE);
      }
    }
    return client.build();
  }

  /**
   * A client with all rights for a node on this machine.
   *
   * @param home has the secret and the certificates of the node, if there are any
   */
  static RemoteKeys withAllRights(Home home, String url) throws IOException {
    Map<String, String> access = new HashMap<>(Map.of("KITTEN_URL", url));
    if (Files.exists(home.secret())) {
      access.put("KITTEN_TOKEN", TextFile.read(home.secret()).strip());
    }
    if (home.hasCertificate()) {
      access.put("KITTEN_TLS_CA", home.tls().resolve("ca.pem").toString());
    }
    return new RemoteKeys(access);
  }

  /**
   * A key in a list, with the properties of its value.
   *
   * @param digest SHA-256 of the value as hex digits
   */
  record Entry(String key, long size, String etag, String digest) {}

  /** Receives the keys of a list one by one. */
  interface Reader {
    void read(Entry entry) throws IOException;
  }

  boolean hasToken() {
    return token.isPresent();
  }

  /** The URL of a route, to which parameters can be added. */
  HttpUrl.Builder url(String path) {
    return node.newBuilder().encodedPath(path);
  }

  /**
   * Lists all keys with this prefix in ascending order. Requests page after page, so the reader may
   * be slow.
   */
  void list(String prefix, Reader reader) throws IOException {
    Optional<String> after = Optional.empty();
    do {
      JsonNode page = page(prefix, after, Map.of());
      for (JsonNode entry : page.path("keys")) {
        reader.read(
            new Entry(
                entry.path("key").asText(),
                entry.path("size").asLong(),
                entry.path("etag").asText(),
                entry.path("digest").asText().replaceFirst("^sha-256:", "")));
      }
      after = Optional.ofNullable(page.path("next").asText(null));
    } while (after.isPresent());
  }

  /**
   * One page of the keys with this prefix.
   *
   * @param after the {@code next} of the previous page
   * @param parameters further query parameters
   */
  JsonNode page(String prefix, Optional<String> after, Map<String, String> parameters)
      throws IOException {
    HttpUrl.Builder url =
        url("/kv")
            .addQueryParameter("prefix", prefix)
            .addQueryParameter("limit", Integer.toString(PAGE));
    after.ifPresent(key -> url.addQueryParameter("after", key));
    parameters.forEach(url::addQueryParameter);
    try (Response answer = sendPatiently(request("GET", url))) {
      return JSON.readTree(answer.body().byteStream());
    }
  }

  /**
   * Stores a value.
   *
   * @param parameters further query parameters, such as {@code ttl}
   */
  void put(
      String key, RequestBody body, Map<String, String> headers, Map<String, String> parameters)
      throws IOException {
    HttpUrl.Builder url = url("/kv").addQueryParameter("key", key);
    parameters.forEach(url::addQueryParameter);
    Request.Builder request = new Request.Builder().url(url.build()).put(body);
    headers.forEach(request::header);
    sendPatiently(request.build()).close();
  }

  /** Sends a request about one key. The caller closes the response. */
  Response send(String method, String key) throws IOException {
    return sendPatiently(request(method, url("/kv").addQueryParameter("key", key)));
  }

  /** Returns the JSON at a path. */
  JsonNode ask(String path) throws IOException {
    return ask("GET", url(path));
  }

  /** Sends a request without a body, and returns the JSON of the response. */
  JsonNode ask(String method, HttpUrl.Builder url) throws IOException {
    return ask(request(method, url));
  }

  /** Posts a document as JSON, and returns the JSON of the response. */
  JsonNode post(String path, Object document) throws IOException {
    RequestBody body =
        RequestBody.create(JSON.writeValueAsBytes(document), MediaType.get("application/json"));
    return ask(new Request.Builder().url(url(path).build()).post(body).build());
  }

  private JsonNode ask(Request request) throws IOException {
    try (Response answer = send(request)) {
      return JSON.readTree(answer.body().string());
    }
  }

  /** A request without content. */
  private static Request request(String method, HttpUrl.Builder url) {
    return new Request.Builder()
        .url(url.build())
        .method(method, method.equals("POST") ? RequestBody.create(new byte[0]) : null)
        .build();
  }

  /**
   * Sends a request that changes many keys, and returns how many it changed. The last line of the
   * response reports whether it succeeded.
   *
   * @param done what that line calls the keys that were changed
   */
  long changeMany(String method, HttpUrl.Builder url, String done) throws IOException {
    try (Response answer = send(request(method, url))) {
      String last = answer.body().string().lines().reduce("", (before, line) -> line);
      JsonNode tally = JSON.readTree(last);
      if (!tally.has(done)) {
        throw new Refusal(detail(last));
      }
      return tally.path(done).asLong();
    }
  }

  private Response sendPatiently(Request request) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return send(request);
      } catch (Refusal refusal) {
        if (refusal.exitCode() != Refusal.UNAVAILABLE || attempt == ATTEMPTS) {
          throw refusal;
        }
      }
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
  }

  private Response send(Request request) throws IOException {
    Request.Builder known = request.newBuilder();
    token.ifPresent(it -> known.header("Authorization", "Bearer " + it));
    Response answer = answer(known.build());
    if (answer.isSuccessful()) {
      return answer;
    }
    try (answer) {
      String problem = answer.body().string();
      throw new Refusal(message(answer, problem), Refusal.exitCode(answer.code()));
    }
  }

  private Response answer(Request request) throws IOException {
    try {
      return http.newCall(request).execute();
    } catch (IOException e) {
      boolean mayBeStored = !request.method().equals("GET") && !(e instanceof ConnectException);
      throw new Refusal(
          "No answer from " + node + ": " + reason(e),
          mayBeStored ? Refusal.UNKNOWN : Refusal.UNAVAILABLE);
    }
  }

  /** Why there is no answer, and what to do. */
  private String reason(IOException e) {
    if (e instanceof ConnectException) {
      return "nothing runs there. Start a cluster with kittenfs serve, or set KITTEN_URL to the URL"
          + " of one.";
    }
    if (e instanceof SSLHandshakeException) {
      return "its certificate is not trusted. Set KITTEN_TLS_CA to the ca.pem of the cluster.";
    }
    return e.getMessage()
        + (node.isHttps()
            ? "."
            : ". If the cluster uses TLS, set KITTEN_URL to a URL with https://.");
  }

  /** What a refusal means, and what to do. */
  private String message(Response answer, String problem) {
    if (answer.code() == 401 && token.isEmpty()) {
      return "This cluster requires a token. Set KITTEN_TOKEN.";
    }
    if (!problem.isEmpty()) {
      return detail(problem);
    }
    return answer.code() == 404
        ? "There is no value under this key."
        : answer.request().url() + ": status " + answer.code();
  }

  private static String detail(String problem) {
    try {
      return JSON.readTree(problem).path("detail").asText(problem.strip());
    } catch (IOException noJson) {
      return problem.strip();
    }
  }
}
