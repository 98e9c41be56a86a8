package io.kittenfs.commands.changes;

import io.kittenfs.client.internal.Transport;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.legacy.OldMoves;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.keys.folders.FolderStep;
import io.kittenfs.keys.folders.Readers;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warns before an undo brings objects back where others can read them, and asks at a terminal. It
 * warns at most once. Not thread-safe.
 */
final class ReadersWarning {
  /** Even the longest keys fit into one request. */
  private static final int KEYS_PER_REQUEST = 500;

  private final ClientCommand command;
  private final RemoteKeys keys;
  private final boolean isDryRun;
  private final boolean mayAsk;

  /** Whether a warning was printed, or the store cannot report readers. */
  private boolean isDone;

  ReadersWarning(ClientCommand command, RemoteKeys keys, Selection selection, boolean isSure) {
    this.command = command;
    this.keys = keys;
    this.isDryRun = selection.isDryRun();
    this.mayAsk = !isSure && !isDryRun && command.context().isAtTerminal().getAsBoolean();
  }

  /** Checks a key, or a folder as a whole. */
  void checkName(String keyOrFolder) throws IOException {
    check(keyOrFolder, Sequence.of(Optional.of(keyOrFolder)));
  }

  /**
   * Checks each object that a plan restores, since a part of a folder may be public or shared. That
   * takes a request for every 500 objects, so it is skipped unless the user can still stop the
   * undo.
   */
  void checkPlan(String folder, Sequence<FolderStep> plan) throws IOException {
    if (!isDone && (mayAsk || isDryRun)) {
      check(
          folder,
          plan.filter(step -> step.action() == FolderStep.Action.RESTORE).map(FolderStep::key));
    }
  }

  private void check(String keyOrFolder, Sequence<String> names) throws IOException {
    List<String> batch = new ArrayList<>();
    try {
      names.forEach(name -> {
        batch.add(name);
        if (batch.size() == KEYS_PER_REQUEST) {
          warnOfFirstReadable(batch);
          batch.clear();
        }
      });
      warnOfFirstReadable(batch);
    } catch (CommandFailure e) {
      // Getting data back must not depend on this question.
      if (!isDone) {
        isDone = true;
        if (!OldMoves.lacksRoute(e) && !e.concernsAllKeys()) {
          print("It is unknown who else can read kv:%s. %s".formatted(keyOrFolder, e.getMessage()));
        }
        return;
      }
    }
    if (isDone && mayAsk) {
      command.confirmAtTerminal();
    }
  }

  private void warnOfFirstReadable(List<String> names) throws IOException {
    if (isDone || names.isEmpty()) {
      return;
    }
    Readers readers =
        keys.askWithRetries(
            Transport.post(KvProtocol.MOVE_ROUTE, new Readers.Request(names)).with("dry_run", true),
            Readers.class);
    isDone = !readers.open().isEmpty() || !readers.shared().isEmpty();
    if (!readers.open().isEmpty()) {
      print("%s public, so anybody can read what comes back.".formatted(subject(readers.open())));
    } else if (!readers.shared().isEmpty()) {
      print(
          "%s shared, so anybody with the link can read what comes back."
              .formatted(subject(readers.shared())));
    }
  }

  private static String subject(List<String> names) {
    return "kv:" + names.getFirst() + (names.size() == 1 ? " is" : " and other objects are");
  }

  private void print(String message) {
    command.messages().println(ClientCommand.printable(message));
  }
}
