package io.kittenfs.commands.mirror;

import com.google.common.collect.ImmutableMap;
import io.kittenfs.client.Body;
import io.kittenfs.client.Value;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StoredFields;
import io.kittenfs.commands.cp.Download;
import io.kittenfs.commands.selection.KeyLookup;
import io.kittenfs.commands.selection.KeyVersions;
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
  private final RemoteKeys targetKeys;
  private final String prefix;

  /** Whether the token may set times of modification; null until the cluster was asked. */
  private Boolean maySetModifiedTime;

  /**
   * The header fields with which a write of the state fails if the state has changed since it was
   * last read.
   */
  private Map<String, String> stateWritePreconditions = Map.of();

  ClusterTarget(RemoteKeys source, RemoteKeys targetKeys, String prefix) {
    this.source = source;
    this.targetKeys = targetKeys;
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
    boolean withModified = maySetModifiedTime();
    Optional<Value> present = head(key);
    if (present
        .filter(it -> !RemoteKeys.isDamaged(it))
        .filter(it -> entry.hasDigest(it.header(ValueHeaders.DIGEST).orElse("")))
        .isPresent()) {
      try (Value wanted = source.send("HEAD", entry.key())) {
        return fieldsToCompare(wanted, withModified)
            .equals(fieldsToCompare(present.get(), withModified));
      }
    }
    return false;
  }

  @Override
  public Comparison compare() throws IOException {
    KeyLookup copies = new KeyVersions(targetKeys).lookUpPresent(prefix);
    boolean withModified = maySetModifiedTime();
    return (entry, name) ->
        onTargetCluster(() -> copies.find(prefix + name))
            .filter(copy -> !copy.damaged())
            .map(RemoteKeys::entry)
            .filter(copy -> copy.digest().equals(entry.digest()))
            .filter(copy ->
                withModified
                    ? copy.times().equals(entry.times())
                    : copy.times().expires().equals(entry.times().expires()))
            .isPresent();
  }

  @Override
  public boolean copy(RemoteKeys.Entry entry, String name) throws IOException {
    if (isCurrent(entry, name)) {
      return false;
    }
    try (Value value = source.send("GET", entry.key())) {
      StoredFields.requireTagsNotWithheld(field -> value.header(field).orElse(null));
      // Prefer the times of the feed, which have milliseconds, unless the key has changed since.
      GivenTimes times =
          entry.etag().equals(value.header("ETag").orElse(""))
              ? entry.times()
              : new GivenTimes(
                  value.header("Last-Modified").map(any -> value.modifiedAt()), value.expiresAt());
      Body body = new PassThroughBody(value);
      Map<String, String> headers = StoredFields.putHeaders(StoredFields.of(value), body.length());
      headers.put(ValueHeaders.DIGEST, value.header(ValueHeaders.DIGEST).orElse(""));
      put(prefix + name, body, headers, maySetModifiedTime() ? times : times.withoutModified());
      return true;
    }
  }

  private static boolean isKey(String text) {
    return !text.isEmpty() && text.getBytes(StandardCharsets.UTF_8).length <= Key.MAX_BYTES;
  }

  private synchronized boolean maySetModifiedTime() throws IOException {
    if (maySetModifiedTime == null) {
      maySetModifiedTime =
          onTargetCluster(() -> targetKeys.maySetModified(prefix + MirrorState.FILE_NAME));
    }
    return maySetModifiedTime;
  }

  private static List<Object> fieldsToCompare(Value value, boolean includesLastModified) {
    return List.of(
        StoredFields.of(value),
        value.header(ValueHeaders.DIGEST),
        value.header("Expires"),
        includesLastModified ? value.header("Last-Modified") : Optional.empty());
  }

  private Optional<Value> head(String key) throws IOException {
    try (Value answer = onTargetCluster(() -> targetKeys.send("HEAD", key))) {
      return Optional.of(answer);
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.NOT_FOUND)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Passes a value from one cluster to the other. */
  private static final class PassThroughBody implements Body {

    private final Value value;
    private boolean wasSent;

    PassThroughBody(Value value) {
      this.value = value;
    }

    @Override
    public long length() {
      return value.header("Content-Length").map(Long::parseLong).orElse(-1L);
    }

    @Override
    public boolean canSend() {
      return !wasSent;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      wasSent = true;
      RemoteKeys.copy(value, out);
    }
  }

  @Override
  public boolean delete(String name) throws IOException {
    if (!contains(name)) {
      return false;
    }
    onTargetCluster(() -> targetKeys.send("DELETE", prefix + name)).close();
    return true;
  }

  @Override
  public void list(NameConsumer names) throws IOException {
    targetKeys.list(prefix, entry -> names.accept(entry.key().substring(prefix.length())));
  }

  @Override
  public Optional<byte[]> readState() throws IOException {
    if (onTargetCluster(() -> targetKeys.find(prefix + MirrorState.FILE_NAME)).isEmpty()) {
      stateWritePreconditions = Map.of("If-None-Match", "*");
      return Optional.empty();
    }
    try (Value state =
        onTargetCluster(() -> targetKeys.send("GET", prefix + MirrorState.FILE_NAME))) {
      stateWritePreconditions = Map.of("If-Match", state.header("ETag").orElse(""));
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
        prefix + MirrorState.FILE_NAME,
        Body.of(state),
        ImmutableMap.<String, String>builder()
            .putAll(stateWritePreconditions)
            .put("Content-Type", "application/json")
            .buildOrThrow(),
        GivenTimes.NONE);
  }

  @Override
  public void close() {}

  private void put(String key, Body body, Map<String, String> headers, GivenTimes times)
      throws IOException {
    try {
      targetKeys.put(key, body, headers, times);
    } catch (CommandFailure e) {
      throw e.withTargetVariableNames();
    }
  }
}
