package io.kittenfs.app.client;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.client.internal.Call;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.WireJson;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Deletes or brings back many keys with {@code POST /kv:batch}. What a batch refuses for the
 * moment, or a proxy does not pass, is sent by itself. Not thread-safe.
 */
final class KeyChanges {

  private static final int MAX_LINES = 1_000;

  /** Far below what proxies take by default. */
  private static final int MAX_BYTES = 256 << 10;

  /** How a proxy, or a token, refuses a whole batch. */
  private static final ImmutableSet<ErrorCode> NOT_OFFERED =
      Sets.immutableEnumSet(
          ErrorCode.INVALID_REQUEST,
          ErrorCode.FORBIDDEN,
          ErrorCode.NOT_FOUND,
          ErrorCode.METHOD_NOT_ALLOWED,
          ErrorCode.VALUE_TOO_LARGE);

  private final RemoteKeys keys;
  private final List<Change> waiting = new ArrayList<>();
  private int bytes;
  private long changed;

  /** A line of a batch, and the same as a request. */
  private record Change(String key, byte[] line, Call alone) {}

  private record Answer(String key, int status, String detail) {}

  KeyChanges(RemoteKeys keys) {
    this.keys = keys;
  }

  /**
   * Deletes a key.
   *
   * @param since with forever: values from before this stay
   */
  void delete(String key, boolean forever, Optional<Instant> since) throws IOException {
    Map<String, Object> line = new HashMap<>(Map.of("delete", key));
    Call call = Call.ofKey("DELETE", key);
    if (forever) {
      line.put(KvProtocol.FOREVER, true);
      since.ifPresent(time -> line.put("since", time.toString()));
      call =
          call.with(KvProtocol.FOREVER, true)
              .withAll(since.map(time -> Map.of("since", time.toString())).orElse(Map.of()));
    }
    add(key, line, call);
  }

  /** Deletes a key, unless it has changed since it was listed. */
  void delete(ListingEntry listed) throws IOException {
    add(
        listed.key(),
        Map.of("delete", listed.key(), "if_match", listed.etag()),
        Call.ofKey("DELETE", listed.key()).withHeaders(Map.of("If-Match", listed.etag())));
  }

  /**
   * Brings back a value, unless its key has changed since it was listed.
   *
   * @param etag of the present value; empty if there is none
   * @param version empty for the newest former value
   */
  void undo(String key, Optional<String> etag, Optional<String> version) throws IOException {
    Map<String, String> which = version.map(id -> Map.of(KvProtocol.VERSION, id)).orElse(Map.of());
    Map<String, String> line = new HashMap<>(which);
    line.putAll(
        Map.of("undo", key, etag.isPresent() ? "if_match" : "if_none_match", etag.orElse("*")));
    add(
        key,
        line,
        Call.of("POST", "/kv:undo")
            .with("key", key)
            .withAll(which)
            .withHeaders(
                Map.of(etag.isPresent() ? "If-Match" : "If-None-Match", etag.orElse("*"))));
  }

  private void add(String key, Map<String, ?> line, Call alone) throws IOException {
    Change change = new Change(key, WireJson.write(line), alone);
    waiting.add(change);
    bytes += change.line().length;
    if (waiting.size() == MAX_LINES || bytes >= MAX_BYTES) {
      flush();
    }
  }

  /** Sends the rest, and returns for how many keys there was something to change. */
  @CanIgnoreReturnValue
  long finish() throws IOException {
    flush();
    return changed;
  }

  private void flush() throws IOException {
    for (Change refused : waiting.isEmpty() ? waiting : sendTogether()) {
      try {
        keys.send(refused.alone()).close();
        changed++;
      } catch (CommandFailure e) {
        if (!isUnchanged(e)) {
          throw e;
        }
      }
    }
    waiting.clear();
    bytes = 0;
  }

  private static boolean isUnchanged(CommandFailure failure) {
    return failure.is(ErrorCode.NOT_FOUND) || failure.is(ErrorCode.PRECONDITION_FAILED);
  }

  /** Returns the changes that were not made, and may succeed alone. */
  private List<Change> sendTogether() throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (Change change : waiting) {
      body.writeBytes(change.line());
      body.write('\n');
    }
    InputStream answer;
    try {
      answer = keys.batch(body.toByteArray());
    } catch (CommandFailure e) {
      if (NOT_OFFERED.stream().anyMatch(e::is)) {
        return waiting;
      }
      throw e;
    }
    return refusedIn(read(answer));
  }

  /** Reads an answer for each change, and closes the response. */
  private List<Answer> read(InputStream response) throws CommandFailure {
    List<Answer> answers = new ArrayList<>();
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(response, StandardCharsets.UTF_8))) {
      for (Change change : waiting) {
        String line = Strings.nullToEmpty(lines.readLine());
        Answer answer = WireJson.read(line.getBytes(StandardCharsets.UTF_8), Answer.class);
        if (!change.key().equals(answer.key())) {
          throw ProgressLines.brokenOff();
        }
        answers.add(answer);
      }
    } catch (IOException e) {
      throw ProgressLines.brokenOff();
    }
    return answers;
  }

  private List<Change> refusedIn(List<Answer> answers) throws CommandFailure {
    List<Change> refused = new ArrayList<>();
    List<CommandFailure> failures = new ArrayList<>();
    for (int i = 0; i < answers.size(); i++) {
      Answer answer = answers.get(i);
      if (answer.status() / 100 == 2) {
        changed++;
      } else if (answer.status() == ErrorCode.UNAVAILABLE.status()) {
        refused.add(waiting.get(i));
      } else {
        failures.add(
            ProgressLines.failure(
                answer.status(),
                ClientCommand.printable("kv:" + answer.key() + ": " + answer.detail())));
      }
    }
    failures.removeIf(KeyChanges::isUnchanged);
    if (!failures.isEmpty()) {
      // The refusal of one key must not hide that another may have changed.
      throw Collections.max(
          failures, Comparator.comparing(it -> it.exitCode() == CommandFailure.UNKNOWN));
    }
    return refused;
  }
}
