package io.kittenfs.commands.changes;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.ProgressLines;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.keys.folders.FolderStep;
import io.kittenfs.keys.folders.FolderStep.Action;
import io.kittenfs.keys.folders.FolderStep.Note;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.WireJson;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Runs the steps of a plan with {@code POST /kv:batch}. A step is sent as a single request if the
 * batch reports it as unavailable, or if a proxy does not pass the batch. Not thread-safe.
 */
final class KeyChanges {

  private static final int MAX_LINES = 1_000;

  /** The size at which a batch is sent: far below what proxies accept by default. */
  private static final int MAX_BYTES = 256 << 10;

  /** The errors with which a proxy refuses a whole batch, or a node refuses it for this token. */
  private static final ImmutableSet<ErrorCode> BATCH_REFUSALS =
      Sets.immutableEnumSet(
          ErrorCode.INVALID_REQUEST,
          ErrorCode.FORBIDDEN,
          ErrorCode.NOT_FOUND,
          ErrorCode.METHOD_NOT_ALLOWED,
          ErrorCode.VALUE_TOO_LARGE);

  private final RemoteKeys keys;
  private final List<Change> pendingChanges = new ArrayList<>();
  private int pendingBytes;
  private long restoredCount;
  private long deletedCount;
  private long changedByOthersCount;
  private long lockedOrHeldCount;

  /** A step, and its line of a batch. */
  private record Change(FolderStep step, Map<String, Object> members, byte[] line) {
    String key() {
      return step.key();
    }
  }

  private record Answer(String key, int status, String detail, String etag) {}

  KeyChanges(RemoteKeys keys) {
    this.keys = keys;
  }

  /**
   * Adds a step to the current batch, and sends the batch if it is full.
   *
   * @param isConfirmed whether the user has confirmed the counted steps, which decides the
   *     conditions in {@link FolderStep#toBatchLine}
   */
  void add(FolderStep step, boolean isConfirmed) throws IOException {
    Map<String, Object> members = step.toBatchLine(isConfirmed);
    Change change = new Change(step, members, WireJson.write(members));
    pendingChanges.add(change);
    pendingBytes += change.line().length;
    if (pendingChanges.size() == MAX_LINES || pendingBytes >= MAX_BYTES) {
      flush();
    }
  }

  /** Sends the waiting steps, and returns the totals. */
  FolderWork.Result finish() throws IOException {
    flush();
    return new FolderWork.Result(
        restoredCount, deletedCount, changedByOthersCount, lockedOrHeldCount);
  }

  private void flush() throws IOException {
    for (Change refused : pendingChanges.isEmpty() ? pendingChanges : sendTogether()) {
      try {
        count(refused, sendAlone(refused), false);
      } catch (CommandFailure e) {
        if (!isUnchanged(e)) {
          throw e;
        }
        count(
            refused,
            false,
            e.hasStatusOf(ErrorCode.PRECONDITION_FAILED) && keys.exists(refused.key()));
      }
    }
    pendingChanges.clear();
    pendingBytes = 0;
  }

  private void count(Change change, boolean hasChanged, boolean hasOtherValue) {
    if (!hasChanged) {
      Note why = change.step().ifUnchanged();
      changedByOthersCount += hasOtherValue || why == Note.OVERTAKEN ? 1 : 0;
      lockedOrHeldCount += why == Note.LOCKED || why == Note.HELD ? 1 : 0;
    } else if (change.step().action() == Action.RESTORE) {
      restoredCount++;
    } else {
      deletedCount++;
    }
  }

  /** Sends one change as a single request, and returns whether something has changed. */
  private boolean sendAlone(Change change) throws IOException {
    if (change.step().action() == Action.DESTROY_VERSION) {
      return keys.changeMany(request(change)).deleted() > 0;
    }
    keys.send(request(change)).close();
    return true;
  }

  /** The single request that does the same as a line of a batch. */
  private Call request(Change change) {
    Call call =
        switch (change.step().action()) {
          case RESTORE -> Call.of("POST", "/kv:undo").with("key", change.key());
          case DESTROY_VERSION ->
              Call.of("DELETE", KvProtocol.VERSIONS_ROUTE).with("key", change.key());
          default -> keys.asPartOfDeletion(Call.ofKey("DELETE", change.key()));
        };
    for (Map.Entry<String, Object> member : change.members().entrySet()) {
      String text = member.getValue().toString();
      call =
          switch (member.getKey()) {
            case "undo", "delete" -> call;
            case "if_match" -> call.withHeaders(Map.of("If-Match", text));
            case "if_none_match" -> call.withHeaders(Map.of("If-None-Match", text));
            default -> call.with(member.getKey(), text);
          };
    }
    return call;
  }

  private static boolean isUnchanged(CommandFailure failure) {
    return failure.hasStatusOf(ErrorCode.NOT_FOUND)
        || failure.hasStatusOf(ErrorCode.PRECONDITION_FAILED);
  }

  /**
   * Sends the waiting changes as one batch. Returns those that were not made, and may succeed
   * alone.
   */
  private List<Change> sendTogether() throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (Change change : pendingChanges) {
      body.writeBytes(change.line());
      body.write('\n');
    }
    InputStream answer;
    try {
      answer = keys.batch(body.toByteArray());
    } catch (CommandFailure e) {
      if (BATCH_REFUSALS.stream().anyMatch(e::hasStatusOf)) {
        return pendingChanges;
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
      for (Change change : pendingChanges) {
        String line = Strings.nullToEmpty(lines.readLine());
        Answer answer = WireJson.read(line.getBytes(StandardCharsets.UTF_8), Answer.class);
        if (!change.key().equals(answer.key())) {
          throw ProgressLines.incompleteAnswerFailure();
        }
        answers.add(answer);
      }
    } catch (IOException e) {
      throw ProgressLines.incompleteAnswerFailure();
    }
    return answers;
  }

  private List<Change> refusedIn(List<Answer> answers) throws CommandFailure {
    List<Change> refused = new ArrayList<>();
    List<CommandFailure> failures = new ArrayList<>();
    for (int i = 0; i < answers.size(); i++) {
      Answer answer = answers.get(i);
      if (answer.status() / 100 == 2) {
        count(pendingChanges.get(i), true, false);
      } else if (answer.status() == ErrorCode.NOT_FOUND.status()
          || answer.status() == ErrorCode.PRECONDITION_FAILED.status()) {
        count(pendingChanges.get(i), false, answer.etag() != null);
      } else if (answer.status() == ErrorCode.UNAVAILABLE.status()) {
        refused.add(pendingChanges.get(i));
      } else {
        failures.add(
            ProgressLines.failure(
                answer.status(),
                ClientCommand.printable("kv:" + answer.key() + ": " + answer.detail())));
      }
    }
    if (!failures.isEmpty()) {
      // Prefer a failure with an unknown outcome, so that the exit code shows that a key may have
      // changed.
      throw Collections.max(
          failures, Comparator.comparing(it -> it.exitCode() == CommandFailure.OUTCOME_UNKNOWN));
    }
    return refused;
  }
}
