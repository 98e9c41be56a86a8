package io.kittenfs.commands.changes;

import com.google.common.collect.Comparators;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.TimeOption;
import io.kittenfs.commands.selection.FolderHints;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.selection.PastKeys;
import io.kittenfs.commands.selection.PatternCheck;
import io.kittenfs.commands.selection.RemoteLists;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.keys.folders.FolderPlans;
import io.kittenfs.keys.folders.FolderStep;
import io.kittenfs.keys.folders.FolderStep.Note;
import io.kittenfs.keys.folders.LastDeletion;
import io.kittenfs.model.history.Gap;
import io.kittenfs.wire.FolderTotals;
import io.kittenfs.wire.FolderUndo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Brings back a deleted or replaced value, or all deleted keys of a folder. */
@Command(
    name = "undo",
    description =
        "Reverts the last deletion or replacement of an object. If the name ends in a slash, the"
            + " command brings back what the last deletion took from that folder, and fails if"
            + " objects were erased to make room.")
public final class Undo extends ClientCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "kv:KEY",
      description = "Such as kv:photos/cat.jpg, or kv:photos/.")
  private String keyArgument;

  @Option(
      names = "--by",
      paramLabel = "NAME",
      description =
          "Revert what this token or user did; needs --since. Covers the whole store unless you"
              + " name a folder.")
  private String author;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Revert all deletions since this time, such as 10m or 2026-03-01T12:00:00Z. Needs a folder"
              + " or --by.")
  private TimeOption since;

  @Option(
      names = "--replaced",
      description =
          "In a folder, also bring back objects that were replaced. Running the command again does"
              + " not switch them back.")
  private boolean includesReplacedVersions;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      description =
          "Put an object or a whole folder back to how it was at this time, such as Tuesday,"
              + " '2026-03-01 12:00' or '2d ago'. Objects that did not exist then are deleted.")
  private TimeOption restoreTime;

  @Option(
      names = "--version-id",
      paramLabel = "ID",
      description = "Bring back this version of an object; ls --versions shows the ids.")
  private String version;

  @Option(
      names = {"-y", "--yes"},
      description =
          "Do not ask before objects come back in a public or shared place, or before --at or --by delete objects.")
  private boolean isSure;

  @Mixin private Selection selection;

  /**
   * What became of the keys of a folder.
   *
   * @param lost the keys that stay, because their value from before that time is no longer kept
   * @param notOlder the keys that stay, because their kept value is not the older one
   * @param olderHeld the keys that also have a held value that is older than the restored one
   * @param earlier the keys that stay deleted, because the last deletion did not take them
   */
  private record Totals(
      long restored,
      long notOlder,
      long lost,
      long olderHeld,
      long overtaken,
      List<Gap> gaps,
      Optional<FolderTotals.Earlier> earlier) {}

  public Undo(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (author != null) {
      return undoChangesOfToken(keys);
    }
    if (keyArgument == null) {
      throw usageError("Missing required parameter: 'kv:KEY'");
    }
    String key = keyOrFolder(keyArgument);
    new PatternCheck(this, keys, selection).requireRelativePatterns(List.of("kv:" + key));
    if (Stream.of(restoreTime != null, version != null, since != null || includesReplacedVersions)
            .filter(given -> given)
            .count()
        > 1) {
      throw usageError("Give only one of --at, --version-id, and --since or --replaced.");
    }
    if (version != null && key.endsWith("/")) {
      throw usageError("--version-id is for one object. For a folder, use --at.");
    }
    if (since != null && !key.endsWith("/")) {
      throw usageError("--since is for folders, which end in a slash.");
    }
    try {
      return undo(keys, key);
    } catch (CommandFailure e) {
      throw version == null
          ? new FolderHints(keys).suggestSlash(key, e)
          : new FolderHints(keys).suggestList(key, e);
    }
  }

  private int undo(RemoteKeys keys, String key) throws IOException {
    ReadersWarning readers = new ReadersWarning(this, keys, selection, isSure);
    readers.checkName(key);
    if (restoreTime != null) {
      return new UndoToTime(this, keys, selection, restoreTime).run(key, isSure, readers);
    }
    if (key.endsWith("/")) {
      readers.checkPlan(key, preview(keys, key));
      return restoreFolder(keys, key);
    }
    if (!selection.excludes(key, key)) {
      restoreKey(keys, key);
    }
    return ExitCode.OK;
  }

  private int undoChangesOfToken(RemoteKeys keys) throws IOException {
    String folder = keyArgument == null ? "" : keyOrFolder(keyArgument);
    if (since == null
        || restoreTime != null
        || version != null
        || includesReplacedVersions
        || author.isBlank()
        || !RemoteKeys.folder(folder).equals(folder)) {
      throw usageError("--by takes a name, --since, and at most a folder that ends in a slash.");
    }
    new PatternCheck(this, keys, selection).requireRelativePatterns(List.of("kv:" + folder));
    return new UndoOfToken(this, keys, selection, author, since.time(context().clock()))
        .run(folder, isSure);
  }

  private void restoreKey(RemoteKeys keys, String key) throws IOException {
    if (selection.isDryRun()) {
      if (!isKept(new KeyVersions(keys), key)) {
        throw new CommandFailure(
            "No version is kept for kv:" + key + ".", CommandFailure.NOT_FOUND);
      }
      Selection.printDryRunLine(this, "restore", "kv:" + key);
      return;
    }
    try {
      if (keys.undo(key, Optional.ofNullable(version))) {
        reportOlderHeldVersion("This object holds", key);
      }
    } catch (CommandFailure e) {
      if (e.exitCode() != CommandFailure.OUTCOME_UNKNOWN || version != null) {
        throw e;
      }
      throw new CommandFailure(
          e.getMessage()
              + " If it was, a second undo reverts it. Look first: kittenfs stat kv:"
              + key,
          CommandFailure.OUTCOME_UNKNOWN);
    }
  }

  private void reportOlderHeldVersion(String sentenceStart, String key) {
    messages()
        .printf(
            "%s an older version, which a token with safe_write or an undo has deleted or replaced."
                + " `kittenfs ls -r --versions %s` lists it, and --at brings it back.%n",
            sentenceStart, printable(quoted("kv:" + key)));
  }

  private boolean isKept(KeyVersions versions, String key) throws IOException {
    if (version == null) {
      return versions.undoValueOf(key).isPresent();
    }
    LongAdder found = new LongAdder();
    versions
        .historyOf(key)
        .filter(entry -> entry.version().equals(version) && entry.value() != null)
        .forEach(entry -> found.increment());
    return found.sum() > 0;
  }

  private int restoreFolder(RemoteKeys keys, String folder) throws IOException {
    Totals totals =
        selection.needsKeyListing()
            ? restoreKeyByKey(keys, folder)
            : restoreInOneRequest(keys, folder);
    if (totals.restored() > 0 && !selection.isDryRun()) {
      messages().printf("Restored %s.%n", Display.count(totals.restored(), "object"));
    }
    totals.earlier().ifPresent(earlier -> reportEarlier(earlier, folder));
    if (totals.notOlder() > 0) {
      messages()
          .printf(
              "Left as they are: %,d whose kept version is newer than the present one, as after an"
                  + " earlier undo. kittenfs undo kv:KEY exchanges the two.%n",
              totals.notOlder());
    }
    if (totals.lost() > 0) {
      messages()
          .printf(
              "Left as they are: %,d whose version from before that time is no longer kept.%n",
              totals.lost());
    }
    if (totals.olderHeld() > 0) {
      reportOlderHeldVersion(
          Display.count(
              totals.olderHeld(), "of the objects also holds", "of the objects also hold"),
          folder);
    }
    if (totals.overtaken() > 0) {
      messages().printf("Not restored: %,d that others changed meanwhile.%n", totals.overtaken());
    }
    FailureLog losses = new FailureLog(messages());
    reportGaps(folder, totals.gaps(), losses);
    if (totals.lost() + totals.overtaken() + losses.count() > 0) {
      return ExitCode.SOFTWARE;
    }
    if (totals.restored() == 0) {
      throw new CommandFailure(
          includesReplacedVersions
              ? "No such versions are kept below kv:" + folder + "."
              : "No deleted objects are kept below kv:"
                  + folder
                  + ". For replaced versions, add --replaced.",
          CommandFailure.NOT_FOUND);
    }
    return ExitCode.OK;
  }

  /** False if the options say what to bring back. */
  private boolean isOnlyLastDeletion() {
    return since == null && !includesReplacedVersions;
  }

  private Optional<LastDeletion> lastDeletion(RemoteLists lists) throws IOException {
    try {
      return isOnlyLastDeletion() ? Optional.of(LastDeletion.in(lists)) : Optional.empty();
    } catch (UncheckedIOException e) {
      throw CommandFailure.of(e);
    }
  }

  private void reportEarlier(FolderTotals.Earlier earlier, String folder) {
    messages()
        .printf(
            "Not restored: %s deleted earlier. To restore all, run `kittenfs undo --since %s %s`.%n",
            Display.count(earlier.keys(), "object that was", "objects that were"),
            earlier.since().truncatedTo(ChronoUnit.SECONDS),
            printable(quoted("kv:" + folder)));
  }

  /** Reports the folders with objects that should have come back, but of which nothing is left. */
  private void reportGaps(String folder, List<Gap> gaps, FailureLog losses) {
    if (since != null && includesReplacedVersions) {
      // What the store did not have before it began cannot have been replaced in it.
      PastKeys.report(gaps.stream().filter(gap -> !PastKeys.isBeforeHistory(gap)).toList(), losses);
      return;
    }
    Map<String, Instant> lastLosses = new TreeMap<>();
    for (Gap gap : gaps) {
      if (gap.prefix().equals(folder) || !selection.excludes(gap.prefix(), folder)) {
        lastLosses.merge(gap.prefix(), gap.to(), Comparators::max);
      }
    }
    lastLosses.forEach((prefix, time) ->
        losses.add(
            "kv:" + prefix,
            ("some objects that were deleted or replaced until %s cannot come back, because"
                    + " the store has erased them to make room on a nearly full disk."
                    + " `kittenfs restore --missing` gets deleted objects from a backup;"
                    + " without --missing, it also gets replaced ones.")
                .formatted(Display.timeInSeconds(time))));
  }

  private Call request(String folder) {
    Call call = Call.of("POST", "/kv:undo").with("prefix", folder);
    if (since != null) {
      call = call.with("since", since.text());
    }
    if (includesReplacedVersions) {
      call = call.with("replaced", "true");
    }
    return call;
  }

  private Totals restoreInOneRequest(RemoteKeys keys, String folder) throws IOException {
    FolderTotals totals;
    try {
      totals =
          keys.changeMany(
              isOnlyLastDeletion() ? request(folder).with("last", true) : request(folder));
    } catch (CommandFailure e) {
      // An older server refuses ?last=.
      if (isOnlyLastDeletion() && e.hasStatusOf(ErrorCode.INVALID_REQUEST)) {
        return restoreKeyByKey(keys, folder);
      }
      throw e;
    }
    return new Totals(
        totals.restored(),
        totals.notOlder(),
        totals.lost(),
        totals.olderHeld(),
        totals.overtaken(),
        totals.gaps(),
        Optional.ofNullable(totals.earlier()));
  }

  private FolderUndo folderUndo() {
    return new FolderUndo(
        Optional.ofNullable(since).map(it -> it.time(context().clock())), includesReplacedVersions);
  }

  private static Iterator<FolderStep> plan(
      FolderUndo undo, RemoteLists lists, Optional<LastDeletion> last) {
    return new FolderPlans(last.map(it -> it.restrict(lists)).orElse(lists)).undo(undo);
  }

  /**
   * The steps for a folder, which are listed only when they are read. The undo itself does not use
   * them, because a token may be allowed to undo but not to list former versions.
   */
  private Sequence<FolderStep> preview(RemoteKeys keys, String folder) {
    return visitor -> {
      RemoteLists lists = new RemoteLists(keys, folder);
      try (FolderWork work = new FolderWork(this, selection, folder)) {
        work.addAll(plan(folderUndo(), lists, lastDeletion(lists)));
        work.steps().forEach(visitor);
      }
    };
  }

  private Totals restoreKeyByKey(RemoteKeys keys, String folder) throws IOException {
    FolderUndo undo = folderUndo();
    RemoteLists lists = new RemoteLists(keys, folder);
    Optional<LastDeletion> last = lastDeletion(lists);
    try (FolderWork work = new FolderWork(this, selection, folder)) {
      work.addAll(plan(undo, lists, last));
      FolderWork.Result done = work.run(keys, false);
      return new Totals(
          done.restored(),
          work.count(Note.NOT_OLDER),
          work.count(Note.LOST),
          work.count(Note.OLDER_HELD),
          done.overtaken(),
          undo.time().isPresent()
              ? lists.gaps(selection)
              : keys.askWithRetries(request(folder).with("dry_run", true), FolderTotals.class)
                  .gaps(),
          last.flatMap(LastDeletion::others));
    }
  }
}
