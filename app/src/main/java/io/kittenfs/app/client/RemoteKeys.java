package io.kittenfs.app.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import io.kittenfs.app.home.Home;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.files.TextFile;
import io.kittenfs.http.request.KeyPath;
import io.kittenfs.model.GivenTimes;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.PercentEncoding;
import io.kittenfs.model.RepresentationFields;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** A client for the keys of a cluster, which works with any of its nodes. Thread-safe. */
public final class RemoteKeys {

  /** Attempts for a request that is refused as unavailable, and so has no effect. */
  private static final int ATTEMPTS = 10;

  private static final int PAGE = 1_000;
  private static final int BUFFER_BYTES = 64 << 10;
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Endpoint node;
  private final Consumer<Duration> pause;

  /**
   * Set once a request has used all its attempts. The command has failed then, and waits no more.
   */
  private volatile boolean hasGivenUp;

  /**
   * Connects to the cluster that {@code KITTEN_URL}, {@code KITTEN_TOKEN} and {@code KITTEN_TLS_CA}
   * name.
   */
  public RemoteKeys(Map<String, String> environment) throws IOException {
    this(CommandContext.ofProcess(environment));
  }

  /** The same for the variables of a command. */
  RemoteKeys(CommandContext context) throws IOException {
    node = new Endpoint(context.environment(), context.network());
    pause = context.pause();
  }

  /**
   * A client with all rights for a node on this machine.
   *
   * @param home has the secret and the certificates of the node, if there are any
   */
  public static RemoteKeys withAllRights(Home home, String url) throws IOException {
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
  public record Entry(String key, long size, String etag, String digest, GivenTimes times) {}

  /** Receives the keys of a list one by one. */
  public interface Reader {
    void read(Entry entry) throws IOException;
  }

  /** The URL of a percent-encoded path on the node that answered last. */
  HttpUrl liveUrl(String target) {
    return HttpUrl.get(node.node() + target.substring(1));
  }

  /** The file of the authorities that the user has named. */
  Optional<Path> authorities() {
    return node.authorities();
  }

  boolean hasWritten() {
    return node.hasWritten();
  }

  boolean hasToken() {
    return node.hasCredentials();
  }

  /** The URL of a route, to which parameters can be added. */
  public HttpUrl.Builder url(String path) {
    return node.url(path).newBuilder();
  }

  /**
   * Lists all keys with this prefix in ascending order. Requests page after page, so the reader may
   * be slow.
   */
  public void list(String prefix, Reader reader) throws IOException {
    list(prefix, Map.of(), reader);
  }

  /** As {@link #list}, also keys beside a damaged record. Of these only the name is known. */
  public void salvage(String prefix, Reader reader) throws IOException {
    list(prefix, Map.of("salvage", "true"), reader);
  }

  private void list(String prefix, Map<String, String> parameters, Reader reader)
      throws IOException {
    Optional<String> after = Optional.empty();
    do {
      JsonNode page = page(prefix, after, parameters);
      for (JsonNode entry : page.path("keys")) {
        reader.read(entry(entry));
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
    parameters.forEach(url::setQueryParameter);
    JsonNode page = read(url);
    if (!page.path("keys").isArray()) {
      throw new CommandFailure(
          node.url("/") + " does not answer with a list of keys. Check KITTEN_URL.");
    }
    return page;
  }

  /**
   * Stores a value.
   *
   * @param parameters further query parameters, such as {@code ttl}
   */
  public void put(
      String key, RequestBody body, Map<String, String> headers, Map<String, String> parameters)
      throws IOException {
    put(url("/kv").addQueryParameter("key", key), body, headers, parameters);
  }

  /** The same with its URL. */
  public void put(
      HttpUrl.Builder url,
      RequestBody body,
      Map<String, String> headers,
      Map<String, String> parameters)
      throws IOException {
    parameters.forEach(url::addQueryParameter);
    Headers.Builder fields = new Headers.Builder();
    headers.forEach(
        (name, value) -> {
          if (name.equals(RepresentationFields.DISPOSITION)) {
            fields.addUnsafeNonAscii(name, value);
          } else {
            fields.set(name, value);
          }
        });
    Request.Builder request =
        new Request.Builder().url(url.build()).headers(fields.build()).put(body);
    if (node.hasSeveral()) {
      request.header("Idempotency-Key", UUID.randomUUID().toString());
    }
    try {
      sendWithRetries(request.build()).close();
    } catch (CommandFailure e) {
      if (e.exitCode() != CommandFailure.UNKNOWN || !node.hasSeveral() || body.isOneShot()) {
        throw e;
      }
      repeat(request.build(), e);
    }
  }

  /**
   * Repeats a write that takes effect only once. Unless that succeeds, its outcome stays unknown.
   */
  private void repeat(Request request, CommandFailure unknown) throws IOException {
    try {
      sendWithRetries(request).close();
    } catch (CommandFailure e) {
      unknown.addSuppressed(e);
      throw unknown;
    }
  }

  /**
   * Copies a version of a value within the cluster.
   *
   * @param times of the copy; where they are empty, it is new and never expires
   */
  public void copy(Entry source, String key, GivenTimes times) throws IOException {
    put(
        key,
        RequestBody.EMPTY,
        Map.of(
            KeyPath.COPY_FROM,
            PercentEncoding.encode(source.key()),
            "Kitten-Copy-If-Match",
            source.etag()),
        parameters(times));
  }

  /**
   * Whether the token may store this key with a time of modification, which safe_write may not.
   * Asks with a condition that never holds.
   */
  public boolean maySetModified(String key) throws IOException {
    GivenTimes any = new GivenTimes(Optional.of(Instant.EPOCH), Optional.empty());
    try {
      put(key, RequestBody.EMPTY, Map.of("If-Match", "\"none\""), parameters(any));
    } catch (CommandFailure e) {
      if (!e.is(ErrorCode.FORBIDDEN) && !e.is(ErrorCode.PRECONDITION_FAILED)) {
        throw e;
      }
      return !e.is(ErrorCode.FORBIDDEN);
    }
    throw new CommandFailure(node.url("/") + " ignores If-Match. Check KITTEN_URL.");
  }

  /** The parameters of a PUT that set these times. */
  public static Map<String, String> parameters(GivenTimes times) {
    Map<String, String> parameters = new HashMap<>();
    times.modified().ifPresent(time -> parameters.put("modified_at", time.toString()));
    times.expires().ifPresent(time -> parameters.put("expires_at", time.toString()));
    return parameters;
  }

  /** Deletes a key if it still has this version. */
  public void delete(Entry version) throws IOException {
    sendWithRetries(
            request("DELETE", url("/kv").addQueryParameter("key", version.key()))
                .newBuilder()
                .header("If-Match", version.etag())
                .build())
        .close();
  }

  /**
   * Exchanges the value of a key for the one that is kept.
   *
   * @param conditions header fields about the present value
   */
  void undo(String key, Map<String, String> conditions) throws IOException {
    Request request = request("POST", url("/kv:undo").addQueryParameter("key", key));
    sendWithRetries(request.newBuilder().headers(Headers.of(conditions)).build()).close();
  }

  /** Lists a key and all keys below it, but not those whose names only begin like it. */
  public void walk(String key, Reader reader) throws IOException {
    String folder = folder(key);
    if (!folder.equals(key)) {
      try {
        Optional<Entry> itself = find(key);
        if (itself.isPresent()) {
          reader.read(itself.get());
        }
      } catch (CommandFailure e) {
        // A token may be for the folder alone.
        if (!e.is(ErrorCode.FORBIDDEN)) {
          throw e;
        }
      }
    }
    list(folder, reader);
  }

  /** The entry of a key. By a list, because a 404 may also come from a proxy. */
  public Optional<Entry> find(String key) throws IOException {
    return page(key, Optional.empty(), Map.of("limit", "1"))
        .path("keys")
        .valueStream()
        .map(RemoteKeys::entry)
        .filter(entry -> entry.key().equals(key))
        .findAny();
  }

  /** As {@link #find}, but faster for a key that exists. */
  public boolean exists(String key) throws IOException {
    try {
      send("HEAD", key).close();
      return true;
    } catch (CommandFailure e) {
      return find(key).isPresent();
    }
  }

  /** Whether no key has this prefix. */
  public boolean isEmpty(String prefix) throws IOException {
    return page(prefix, Optional.empty(), Map.of("limit", "1")).path("keys").isEmpty();
  }

  /** The prefix of all keys below a folder. */
  public static String folder(String key) {
    return key.isEmpty() || key.endsWith("/") ? key : key + "/";
  }

  /** As {@link #ask(String)}, but waits for an election or a takeover. */
  public JsonNode read(HttpUrl.Builder url) throws IOException {
    return read(request("GET", url));
  }

  /** The same after posting a document. Only for a change that can be repeated. */
  public JsonNode read(HttpUrl.Builder url, JsonNode document) throws IOException {
    RequestBody body =
        RequestBody.create(JSON.writeValueAsBytes(document), MediaType.get("application/json"));
    return read(new Request.Builder().url(url.build()).post(body).build());
  }

  private JsonNode read(Request request) throws IOException {
    Response answer = sendWithRetries(request);
    try (answer) {
      return JSON.readTree(answer.body().bytes());
    } catch (JsonProcessingException e) {
      throw new CommandFailure(node.url("/") + " does not answer with JSON. Check KITTEN_URL.");
    } catch (IOException e) {
      throw CommandFailure.unreachable(
          "The answer of " + node.node() + " broke off: " + e.getMessage());
    }
  }

  /** An entry of a list, or of the feed. */
  public static Entry entry(JsonNode listed) {
    return new Entry(
        listed.path("key").asText(),
        listed.path("size").asLong(),
        listed.path("etag").asText(),
        listed.path("digest").asText().replaceFirst("^sha-256:", ""),
        times(listed));
  }

  /** Sends a request about one key. The caller closes the response. */
  public Response send(String method, String key) throws IOException {
    return send(method, url("/kv").addQueryParameter("key", key));
  }

  /** The same with its URL. */
  public Response send(String method, HttpUrl.Builder url) throws IOException {
    return sendWithRetries(request(method, url));
  }

  /** Copies the value in a response, and compares its digest at the end. */
  public static void copy(Response value, OutputStream out) throws IOException {
    HashingOutputStream hashing = new HashingOutputStream(Hashing.sha256(), out);
    InputStream in = value.body().byteStream();
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int count = read(in, buffer); count >= 0; count = read(in, buffer)) {
      hashing.write(buffer, 0, count);
    }
    if (!Metadata.reprDigestOf(hashing.hash()).equals(value.header("Repr-Digest"))) {
      throw new CommandFailure("damaged in transit; try again");
    }
  }

  /** A failure of the node is a {@link CommandFailure}, unlike one of the receiver. */
  private static int read(InputStream value, byte[] buffer) throws CommandFailure {
    try {
      return value.read(buffer);
    } catch (IOException e) {
      throw new CommandFailure(
          "the value broke off ("
              + e.getMessage()
              + "). kittenfs status shows whether it is damaged.");
    }
  }

  /** Returns the JSON at a path. */
  public JsonNode ask(String path) throws IOException {
    return ask("GET", url(path));
  }

  /** Sends a request without a body, and returns the JSON of the response. */
  public JsonNode ask(String method, HttpUrl.Builder url) throws IOException {
    return ask(request(method, url));
  }

  /** Posts a document as JSON, and returns the JSON of the response. */
  public JsonNode post(String path, Object document) throws IOException {
    RequestBody body =
        RequestBody.create(JSON.writeValueAsBytes(document), MediaType.get("application/json"));
    return ask(new Request.Builder().url(url(path).build()).post(body).build());
  }

  private JsonNode ask(Request request) throws IOException {
    try (Response answer = node.send(request)) {
      return JSON.readTree(answer.body().string());
    }
  }

  /** A request without content. */
  private static Request request(String method, HttpUrl.Builder url) {
    return new Request.Builder()
        .url(url.build())
        .method(
            method,
            method.equals("POST") || method.equals("PUT") ? RequestBody.create(new byte[0]) : null)
        .build();
  }

  /**
   * Sends a request that changes many keys, and returns its totals. The last line of the response
   * reports whether it succeeded.
   *
   * @param done what that line calls the keys that were changed
   */
  JsonNode changeMany(String method, HttpUrl.Builder url, String done) throws IOException {
    String last = "";
    Response answer = node.send(request(method, url));
    try (answer) {
      while (!answer.body().source().exhausted()) {
        last = answer.body().source().readUtf8LineStrict();
      }
    } catch (IOException e) {
      throw failure(JSON.readTree(last));
    }
    JsonNode tally = JSON.readTree(last);
    if (!tally.has(done)) {
      throw failure(tally);
    }
    return tally;
  }

  /** The failure after some keys were changed, by the last line that arrived. */
  private static CommandFailure failure(JsonNode last) {
    return last.has("detail")
        ? CommandFailure.ofWrite(last.path("detail").asText(), last.path("status").asInt(), true)
        : new CommandFailure(
            "The answer broke off. Repeat the command for the remaining keys.",
            CommandFailure.UNKNOWN);
  }

  private Response sendWithRetries(Request request) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return node.send(request);
      } catch (CommandFailure e) {
        if (!e.isTemporary() || Endpoint.isSpent(request)) {
          throw e;
        }
        if (hasGivenUp || attempt == ATTEMPTS) {
          hasGivenUp = true;
          throw e;
        }
      }
      pause.accept(PAUSE);
    }
  }

  /** The times in an entry of a list, that of a backup or that of a cluster. */
  public static GivenTimes times(JsonNode entry) {
    return new GivenTimes(time(entry.path("modified_at")), time(entry.path("expires_at")));
  }

  private static Optional<Instant> time(JsonNode text) {
    return Optional.ofNullable(text.asText(null)).map(Instant::parse);
  }
}
