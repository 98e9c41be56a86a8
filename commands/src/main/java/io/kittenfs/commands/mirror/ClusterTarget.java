package io.kittenfs.commands.mirror;

import com.google.common.collect.ImmutableMap;
import io.kittenfs.client.Body;
import io.kittenfs.client.Value;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StoredFields;
import io.kittenfs.commands.cp.Download;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.model.Key;
import io.kittenfs.model.history.GivenTimes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The target of a mirror in a second cluster, below a key prefix. It keeps all stored header
 * fields, and the times that the token is allowed to set.
 */
final class ClusterTarget implements MirrorTarget {
  private final RemoteKeys source;
  private final RemoteKeys keys;
  private final String prefix;

  /** Whether the token may set times of modification; null until the cluster was asked. */
  private Boolean setsModified;

  /**
   * The header fields with which a write of the state fails if the state has changed since it was
   * last read.
   */
  private Map<String, String> stateCondition = Map.of();

  ClusterTarget(RemoteKeys source, RemoteKeys keys, String prefix) {
    this.source = source;
    this.keys = keys;
    this.prefix = prefix;
  }

  private interface Call<T> {
    T run() throws IOException;
  }

  private static <T> T onTargetCluster(Call<T> call) throws IOException {
    try {
      return call.run();
    } catch (CommandFailure e) {
      throw e.withTargetVariableNames();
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
    Optional<Value> present = head(key);
    if (present
        .filter(it -> entry.hasDigest(it.header(ValueHeaders.DIGEST).orElse("")))
        .isPresent()) {
      try (Value wanted = source.send("HEAD", entry.key())) {
        return fields(wanted, withModified).equals(fields(present.get(), withModified));
      }
    }
    return false;
  }

  @Override
  public boolean copy(RemoteKeys.Entry entry, String name) throws IOException {
    if (isCurrent(entry, name)) {
      return false;
    }
    try (Value value = source.send("GET", entry.key())) {
      StoredFields.requireTags(field -> value.header(field).orElse(null));
      // Prefer the times of the feed, which have milliseconds, unless the key has changed since.
      GivenTimes times =
          entry.etag().equals(value.header("ETag").orElse(""))
              ? entry.times()
              : new GivenTimes(
                  value.header("Last-Modified").map(any -> value.modifiedAt()), value.expiresAt());
      Body body = new Relay(value);
      Map<String, String> headers = StoredFields.putHeaders(StoredFields.of(value), body.length());
      headers.put(ValueHeaders.DIGEST, value.header(ValueHeaders.DIGEST).orElse(""));
      put(prefix + name, body, headers, setsModified() ? times : times.withoutModified());
      return true;
    }
  }

  private static boolean isKey(String text) {
    return !text.isEmpty() && text.getBytes(StandardCharsets.UTF_8).length <= Key.MAX_BYTES;
  }

  private synchronized boolean setsModified() throws IOException {
    if (setsModified == null) {
      setsModified = onTargetCluster(() -> keys.maySetModified(prefix + MirrorState.NAME));
    }
    return setsModified;
  }

  private static List<Object> fields(Value value, boolean withModified) {
    return List.of(
        StoredFields.of(value),
        value.header(ValueHeaders.DIGEST),
        value.header("Expires"),
        withModified ? value.header("Last-Modified") : Optional.empty());
  }

  private Optional<Value> head(String key) throws IOException {
    try (Value answer = onTargetCluster(() -> keys.send("HEAD", key))) {
      return Optional.of(answer);
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.NOT_FOUND)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Passes a value from one cluster to the other. */
  private static final class Relay implements Body {

    private final Value value;
    private boolean isSpent;

    Relay(Value value) {
      this.value = value;
    }

    @Override
    public long length() {
      return value.header("Content-Length").map(Long::parseLong).orElse(-1L);
    }

    @Override
    public boolean canSend() {
      return !isSpent;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      isSpent = true;
      RemoteKeys.copy(value, out);
    }
  }

  @Override
  public boolean delete(String name) throws IOException {
    if (!contains(name)) {
      return false;
    }
    onTargetCluster(() -> keys.send("DELETE", prefix + name)).close();
    return true;
  }

  @Override
  public void list(Names names) throws IOException {
    keys.list(prefix, entry -> names.accept(entry.key().substring(prefix.length())));
  }

  @Override
  public Optional<byte[]> readState() throws IOException {
    if (onTargetCluster(() -> keys.find(prefix + MirrorState.NAME)).isEmpty()) {
      stateCondition = Map.of("If-None-Match", "*");
      return Optional.empty();
    }
    try (Value state = onTargetCluster(() -> keys.send("GET", prefix + MirrorState.NAME))) {
      stateCondition = Map.of("If-Match", state.header("ETag").orElse(""));
      try {
        return Optional.of(state.stream().readAllBytes());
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
        Body.of(state),
        ImmutableMap.<String, String>builder()
            .putAll(stateCondition)
            .put("Content-Type", "application/json")
            .buildOrThrow(),
        GivenTimes.NONE);
  }

  @Override
  public void close() {}

  private void put(String key, Body body, Map<String, String> headers, GivenTimes times)
      throws IOException {
    try {
      keys.put(key, body, headers, times);
    } catch (CommandFailure e) {
      throw e.withTargetVariableNames();
    }
  }
}
