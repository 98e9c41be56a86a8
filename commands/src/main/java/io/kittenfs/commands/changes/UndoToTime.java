package io.kittenfs.commands.changes;

import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.TimeOption;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.selection.PastKeys;
import io.kittenfs.commands.selection.RemoteLists;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.commands.selection.UndoLimits;
import io.kittenfs.keys.folders.FolderPlans;
import io.kittenfs.keys.folders.FolderStep;
import io.kittenfs.keys.folders.FolderStep.Note;
import io.kittenfs.model.history.Gap;
import io.kittenfs.wire.FolderTotals;
import java.io.IOException;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.ExitCode;

/** Puts a key or a folder back to how it was at a time: {@code kittenfs undo --at}. */
record UndoToTime(ClientCommand command, RemoteKeys keys, Selection selection, TimeOption at) {

  /**
   * What became of the keys.
   *
   * @param lost those that stay, because their state of that time is unknown
   * @param overtaken those that stay, because others have changed them meanwhile
   */
  private record Totals(long restored, long deleted, long lost, long overtaken, List<Gap> gaps) {}

  /** Puts the key or folder back, and returns the exit code. */
  int run(String keyOrFolder, boolean isSure, ReadersWarning readers) throws IOException {
    KeyVersions versions = new KeyVersions(keys);
    // Compute the time now, since the user may take long to confirm.
    Instant time = at.time(command.context().clock());
    boolean mayAsk = !isSure && !selection.isDryRun();
    boolean isFinal = mayAsk && UndoLimits.of(keys).isOff().orElse(false);
    // Scripts are asked only if the deletions would be final.
    boolean asks =
        isFinal
            || (mayAsk
                && keyOrFolder.endsWith("/")
                && command.context().isAtTerminal().getAsBoolean());
    FailureLog unknown = new FailureLog(command.messages());
    Totals totals;
    try (FolderWork work = new FolderWork(command, selection, keyOrFolder)) {
      RemoteLists lists = new RemoteLists(keys, keyOrFolder);
      Iterator<FolderStep> plan = new FolderPlans(lists).restoreTo(time, lists::isInGap);
      if (asks || selection.needsKeyListing() || !keyOrFolder.endsWith("/")) {
        work.addAll(plan);
        if (keyOrFolder.endsWith("/")) {
          readers.checkPlan(keyOrFolder, work.steps());
        }
        if (asks) {
          confirm(keyOrFolder, work, isFinal);
        }
        FolderWork.Result done = work.run(keys, asks);
        totals =
            new Totals(
                done.restored(),
                done.deleted(),
                work.count(Note.LOST) + work.count(Note.UNKNOWN),
                done.overtaken(),
                lists.gaps(selection));
      } else {
        totals = restoreInOneRequest(keyOrFolder);
        if (totals.lost() > 0) {
          work.addAll(plan);
        }
      }
      reportUnrestoredKeys(work, totals.gaps(), unknown);
    }
    if (totals.equals(new Totals(0, 0, 0, 0, List.of()))
        && (keyOrFolder.endsWith("/")
            ? !versions.hasAny(keyOrFolder)
            : versions.firstEntry(keyOrFolder, Map.of()).isEmpty())) {
      throw CommandFailure.nothingUnder(keyOrFolder);
    }
    PastKeys.report(totals.gaps(), unknown);
    report(totals);
    if (keyOrFolder.endsWith("/")) {
      new ChangedSettings(command, keys).report(keyOrFolder, time);
    }
    return totals.lost() + totals.overtaken() + totals.gaps().size() > 0
        ? ExitCode.SOFTWARE
        : ExitCode.OK;
  }

  private void confirm(String keyOrFolder, FolderWork work, boolean isIrreversible)
      throws IOException {
    LongSummaryStatistics newer =
        work.sizes(step -> step.action() == FolderStep.Action.DELETE_AND_HOLD);
    String question =
        "Delete %s with %s below kv:%s that did not exist then?%s"
            .formatted(
                Display.count(newer.getCount(), "object"),
                Display.count(newer.getSum(), "byte"),
                ClientCommand.printable(keyOrFolder),
                isIrreversible
                    ? " Undo is off, so in a bucket without versions this deletes newer objects for"
                        + " good."
                    : "");
    if ((isIrreversible || newer.getCount() > 0) && !command.isConfirmed(question)) {
      throw new CommandFailure("Nothing was changed.");
    }
  }

  private void report(Totals totals) {
    if (!selection.isDryRun()) {
      command
          .messages()
          .printf(
              "Restored %s, and deleted %,d that did not exist then.%n",
              Display.count(totals.restored(), "object"), totals.deleted());
    }
    // Before the history begins, all objects are left, and the report of that gap has said why.
    if (totals.lost() > 0 && totals.gaps().stream().noneMatch(PastKeys::isBeforeHistory)) {
      command
          .messages()
          .printf(
              "Left as they are: %,d whose state of that time is no longer kept.%n", totals.lost());
    }
    if (totals.overtaken() > 0) {
      command
          .messages()
          .printf(
              "Not restored: %,d that others changed meanwhile. Stop those writers, and repeat"
                  + " this.%n",
              totals.overtaken());
    }
  }

  private Totals restoreInOneRequest(String folder) throws IOException {
    FolderTotals totals =
        keys.changeMany(Call.of("POST", "/kv:undo").with("prefix", folder).with("at", at.text()));
    return new Totals(
        totals.restored(),
        Objects.requireNonNullElse(totals.deleted(), 0L),
        totals.lost(),
        totals.overtaken(),
        totals.gaps());
  }

  /**
   * Reports the keys that stay as they are. Before the history begins, all keys are unknown; the
   * gap is then reported once instead.
   */
  private static void reportUnrestoredKeys(FolderWork work, List<Gap> gaps, FailureLog failures)
      throws IOException {
    work.steps()
        .forEach(step -> {
          if (step.note() == Note.LOST) {
            failures.add("kv:" + step.key(), PastKeys.LOST_MESSAGE);
          } else if (step.note() == Note.UNKNOWN
              && gaps.stream()
                  .noneMatch(gap -> PastKeys.isBeforeHistory(gap) && gap.concerns(step.key()))) {
            failures.add("kv:" + step.key(), "it is unknown whether it existed then");
          }
        });
  }
}
