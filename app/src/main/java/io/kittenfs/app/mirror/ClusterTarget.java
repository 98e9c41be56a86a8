package io.kittenfs.app.mirror;

import com.google.common.hash.HashCode;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.client.StoredFields;
import io.kittenfs.app.cp.Download;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.model.GivenTimes;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import okhttp3.Headers;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;

/** A copy below a prefix of a cluster, with all stored fields and the times that it may set. */
final class ClusterTarget implements MirrorTarget {
  private final RemoteKeys source;
  private final RemoteKeys keys;
  private final String prefix;

  /** Null until the cluster was asked. */
  private Boolean setsModified;

  /** Holds while the state is the one that was last read. */
  private Map<String, String> stateCondition = Map.of();

  ClusterTarget(RemoteKeys source, RemoteKeys keys, String prefix) {
    this.source = source;
    this.keys = keys;
    this.prefix = prefix;
  }

  private interface Call<T> {
    T run() throws IOException;
  }

  private static <T> T there(Call<T> call) throws IOException {
    try {
      return call.run();
    } catch (CommandFailure e) {
      throw e.ofTarget();
    }
  }

  @Override
  public String describe(String name) {
    return "kv:" + prefix + name;
  }

  @Override
  public void open() {}

  @Override
  public boolean contains(String name) throws IOException {
    return isKey(prefix + name) && head(prefix + name).isPresent();
  }

  @Override
  public boolean isCurrent(RemoteKeys.Entry entry, String name) throws IOException {
    String key = prefix + name;
    if (key.isEmpty() && Download.isFolder(entry)) {
      return true;
    }
    if (!isKey(key)) {
      throw new CommandFailure("its key in the copy must have 1 to " + Key.MAX_BYTES + " bytes");
    }
    boolean withModified = setsModified();
    Optional<Headers> present = head(key);
    if (present
        .filter(
            it ->
                Metadata.reprDigestOf(HashCode.fromString(entry.digest()))
                    .equals(it.get(ValueHeaders.DIGEST)))
        .isPresent()) {
      try (Response wanted = source.send("HEAD", entry.key())) {
        return fields(wanted.headers(), withModified).equals(fields(present.get(), withModified));
      }
    }
    return false;
  }

  @Override
  public boolean copy(RemoteKeys.Entry entry, String name) throws IOException {
    if (isCurrent(entry, name)) {
      return false;
    }
    try (Response value = source.send("GET", entry.key())) {
      // The feed has milliseconds, but the key may have changed since.
      GivenTimes times =
          entry.etag().equals(value.header("ETag"))
              ? entry.times()
              : new GivenTimes(
                  Optional.ofNullable(value.headers().getInstant("Last-Modified")),
                  Optional.ofNullable(value.headers().getInstant("Expires")));
      Map<String, String> headers =
          StoredFields.ofPut(StoredFields.read(value::header), value.body().contentLength());
      headers.put(ValueHeaders.DIGEST, value.header(ValueHeaders.DIGEST, ""));
      put(
          prefix + name,
          new Relay(value),
          headers,
          setsModified() ? times : times.withoutModified());
      return true;
    }
  }

  private static boolean isKey(String text) {
    return !text.isEmpty() && text.getBytes(StandardCharsets.UTF_8).length <= Key.MAX_BYTES;
  }

  private synchronized boolean setsModified() throws IOException {
    if (setsModified == null) {
      setsModified = there(() -> keys.maySetModified(prefix + MirrorState.NAME));
    }
    return setsModified;
  }

  private static List<Object> fields(Headers value, boolean withModified) {
    return List.of(
        StoredFields.read(value::get),
        value.values(ValueHeaders.DIGEST),
        value.values("Expires"),
        withModified ? value.values("Last-Modified") : List.of());
  }

  private Optional<Headers> head(String key) throws IOException {
    try (Response answer = there(() -> keys.send("HEAD", key))) {
      return Optional.of(answer.headers());
    } catch (CommandFailure e) {
      if (e.is(ErrorCode.NOT_FOUND)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Passes a value from one cluster to the other. */
  private static final class Relay extends RequestBody {

    private final Response value;
    private boolean isSpent;

    Relay(Response value) {
      this.value = value;
    }

    @Override
    public MediaType contentType() {
      return null;
    }

    @Override
    public long contentLength() {
      return value.body().contentLength();
    }

    @Override
    public boolean isOneShot() {
      return isSpent;
    }

    @Override
    public void writeTo(BufferedSink sink) throws IOException {
      isSpent = true;
      try {
        RemoteKeys.copy(value, sink.outputStream());
      } catch (CommandFailure e) {
        // After an IOException OkHttp would wait for a response.
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public boolean delete(String name) throws IOException {
    if (!contains(name)) {
      return false;
    }
    there(() -> keys.send("DELETE", prefix + name)).close();
    return true;
  }

  @Override
  public void list(Names names) throws IOException {
    keys.list(prefix, entry -> names.accept(entry.key().substring(prefix.length())));
  }

  @Override
  public Optional<byte[]> readState() throws IOException {
    if (there(() -> keys.find(prefix + MirrorState.NAME)).isEmpty()) {
      stateCondition = Map.of("If-None-Match", "*");
      return Optional.empty();
    }
    try (Response state = there(() -> keys.send("GET", prefix + MirrorState.NAME))) {
      stateCondition = Map.of("If-Match", state.header("ETag", ""));
      try {
        return Optional.of(state.body().bytes());
      } catch (IOException e) {
        throw CommandFailure.unavailable(
            "The answer of KITTEN_TO_URL broke off: " + e.getMessage());
      }
    }
  }

  @Override
  public void writeState(byte[] state) throws IOException {
    put(
        prefix + MirrorState.NAME,
        RequestBody.create(state, MediaType.get("application/json")),
        stateCondition,
        GivenTimes.NONE);
  }

  @Override
  public void close() {}

  private void put(String key, RequestBody body, Map<String, String> headers, GivenTimes times)
      throws IOException {
    try {
      keys.put(key, body, headers, RemoteKeys.parameters(times));
    } catch (CommandFailure e) {
      throw e.ofTarget();
    }
  }
}
