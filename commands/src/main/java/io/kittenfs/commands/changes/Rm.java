package io.kittenfs.commands.changes;

import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.TimeOption;
import io.kittenfs.commands.selection.FolderHints;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.selection.PatternCheck;
import io.kittenfs.commands.selection.RemoteLists;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.commands.selection.UndoLimits;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.keys.folders.FolderPlans;
import io.kittenfs.keys.folders.FolderStep;
import io.kittenfs.keys.folders.FolderStep.Note;
import io.kittenfs.wire.FolderTotals;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes keys, or all keys of folders. */
@Command(
    name = "rm",
    description =
        "Deletes objects. A name that ends in a slash deletes the whole folder, after you confirm."
            + " By default, kittenfs undo can bring objects back for a day. If a nearly full disk"
            + " prevents that, the command asks first.")
public final class Rm extends ClientCommand {
  private static final String NO_ROOM_MESSAGE =
      "A disk is nearly full, so undo may not be able to bring back what you delete.";

  @Parameters(
      arity = "1..*",
      paramLabel = "kv:KEY",
      description = "Such as kv:photos/cat.jpg, or kv:photos/.")
  private List<String> keyArguments;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation.")
  private boolean isSure;

  @Option(
      names = {"-f", "--force"},
      description = "Do not ask for confirmation, and succeed even if there is nothing to delete.")
  private boolean isForced;

  @Option(
      names = "--ignore-unmatched",
      description = "With --forever, accept an --exclude that matches nothing.")
  private boolean ignoresUnmatched;

  @Option(
      names = {"-r", "-R", "--recursive"},
      description = "Delete a folder even if you name it without the final slash.")
  private boolean isRecursive;

  @Option(
      names = "--forever",
      description =
          "Delete the objects for good, including their old versions and what undo keeps or holds"
              + " of them.")
  private boolean isForever;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "In a folder, delete only what was stored since this time, such as 10m or"
              + " 2026-03-01T12:00:00Z.")
  private TimeOption since;

  @Option(
      names = "--held",
      description =
          "Destroy only a folder's held objects, such as those that a safe_write token deleted or"
              + " replaced. This cannot be undone.")
  private boolean isOnlyHeld;

  @Option(
      names = "--old-versions",
      description =
          "Delete only old versions, including those of deleted objects. This cannot be undone.")
  private boolean removesOnlyOldVersions;

  @Mixin private Selection selection;

  public Rm(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    List<String> wanted = keyArguments.stream().map(this::keyToDelete).distinct().toList();
    if ((since != null || isOnlyHeld) && !wanted.stream().allMatch(key -> key.endsWith("/"))) {
      throw usageError("--since and --held are for folders, which end in a slash.");
    }
    if (removesOnlyOldVersions
        && (isForever || isOnlyHeld || since != null || selection.excludesAny())) {
      throw usageError("Give --old-versions without --forever, --held, --since and --exclude.");
    }
    if (isOnlyHeld && selection.excludesAny()) {
      throw usageError("--held works on whole folders, not with --exclude.");
    }
    requireUsefulPatterns(keys, wanted);
    requireConsentIfUndoHasNoRoom(keys, wanted);
    if (wanted.size() == 1) {
      remove(keys, wanted.get(0));
      return ExitCode.OK;
    }
    FailureLog failures = new FailureLog(messages());
    for (String key : wanted) {
      try {
        remove(keys, key);
      } catch (CommandFailure e) {
        failures.add("kv:" + key, e);
      }
    }
    return failures.exitCode();
  }

  private void requireUsefulPatterns(RemoteKeys keys, List<String> wanted) throws IOException {
    PatternCheck check = new PatternCheck(this, keys, selection);
    check.requireRelativePatterns(wanted.stream().map(key -> "kv:" + key).toList());
    if (isForever && !ignoresUnmatched) {
      Stream<String> folders = wanted.stream().filter(_ -> isRecursive).map(RemoteKeys::folder);
      check.requireEachPatternMatches(Stream.concat(wanted.stream(), folders).distinct().toList());
    }
  }

  /** Asks once for all keys. A folder has a question of its own, which follows the message. */
  private void requireConsentIfUndoHasNoRoom(RemoteKeys keys, List<String> wanted)
      throws IOException {
    if (isForever || isOnlyHeld || removesOnlyOldVersions) {
      return;
    }
    List<String> endangered = UndoLimits.of(keys).withoutRoom(wanted);
    if (endangered.isEmpty()) {
      return;
    }
    messages().println(NO_ROOM_MESSAGE);
    if (needsConfirmation()
        && !endangered.stream().allMatch(key -> key.endsWith("/"))
        && !isConfirmed("Delete anyway?")) {
      throw new CommandFailure("Nothing was deleted. --yes deletes without asking.");
    }
  }

  /** The key in an argument, unless the user seems to mean a local file. */
  private String keyToDelete(String argument) {
    String key = keyOrFolder(argument);
    if (!isRemote(argument) && isLocalFile(argument)) {
      throw usageError(
          "%1$s is a local file, and kittenfs rm deletes only objects. For the key, write kv:%1$s"
              .formatted(printable(argument)));
    }
    return key;
  }

  private boolean isLocalFile(String name) {
    try {
      return Files.exists(context().files().getPath(name), LinkOption.NOFOLLOW_LINKS);
    } catch (InvalidPathException e) {
      return false;
    }
  }

  private void remove(RemoteKeys keys, String key) throws IOException {
    boolean isFolder = key.endsWith("/");
    boolean found = (isFolder || isRecursive) && removeFolder(keys, RemoteKeys.folder(key));
    if (!isFolder) {
      try {
        found |= removeKey(keys, key);
      } catch (CommandFailure e) {
        // The token may have rights only for the folder, and none for the key of that name.
        if (!found || !e.hasStatusOf(ErrorCode.FORBIDDEN)) {
          throw e;
        }
      }
    }
    if (!found && key.contains("*")) {
      // Also with --force, whose silence would mean that the matching objects are gone.
      throw notFound(key);
    }
    if (!found && !isForced) {
      throw isRecursive ? notFound(key) : new FolderHints(keys).suggestSlash(key, notFound(key));
    }
    if (!found && !isFolder && !isRecursive) {
      requireStoreAnswers(keys, key);
      new FolderHints(keys)
          .missingSlash(key)
          .ifPresent(hint ->
              messages().println("Nothing was deleted under kv:" + printable(key) + ". " + hint));
    }
  }

  /**
   * Checks with a listing that the store answers. A 404 is no proof that a key is gone: it may come
   * from a proxy.
   */
  private static void requireStoreAnswers(RemoteKeys keys, String key) throws IOException {
    try {
      var _ = keys.find(key);
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        throw e;
      }
    }
  }

  /** Returns whether there was something to delete. */
  private boolean removeKey(RemoteKeys keys, String key) throws IOException {
    if (removesOnlyOldVersions) {
      return removeOldVersions(keys, key);
    }
    if (selection.excludes(key, key)) {
      return true;
    }
    if (!selection.isDryRun()) {
      return delete(keys, key, isForever);
    }
    boolean exists =
        keys.exists(key) || (isForever && new KeyVersions(keys).undoValueOf(key).isPresent());
    if (exists) {
      Selection.printDryRunLine(this, "delete", "kv:" + key);
    }
    return exists;
  }

  private static boolean delete(RemoteKeys keys, String key, boolean forever) throws IOException {
    try {
      keys.send(deletion(forever).with("key", key)).close();
      return true;
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.NOT_FOUND)) {
        return false;
      }
      throw e;
    }
  }

  private boolean removeFolder(RemoteKeys keys, String folder) throws IOException {
    if (removesOnlyOldVersions) {
      return removeOldVersions(keys, folder);
    }
    return (selection.needsKeyListing() || needsConfirmation())
        ? removeKeyByKey(keys, folder)
        : removeInOneRequest(keys, folder);
  }

  private boolean removeOldVersions(RemoteKeys keys, String selectedKeyOrFolder)
      throws IOException {
    return new OldVersions(this, keys, selection, needsConfirmation()).remove(selectedKeyOrFolder);
  }

  private boolean needsConfirmation() {
    return !isSure && !isForced && !selection.isDryRun();
  }

  private boolean removeInOneRequest(RemoteKeys keys, String folder) throws IOException {
    Call call = keys.asPartOfDeletion(deletion(isForever).with("prefix", folder));
    if (isOnlyHeld) {
      call = call.with(KvProtocol.HELD_PARAMETER, "true");
    }
    if (since != null) {
      call = call.with("since", since.text());
    }
    FolderTotals found = keys.ask(call.with("dry_run", true), FolderTotals.class);
    if (found.keys() == 0) {
      return false;
    }
    requireNoLocks(folder, found.locked());
    return keys.changeMany(call).deleted() > 0 || !isOnlyHeld;
  }

  private boolean removeKeyByKey(RemoteKeys keys, String folder) throws IOException {
    Instant start = since == null ? Instant.EPOCH : since.time(context().clock());
    try (FolderWork work = new FolderWork(this, selection, folder)) {
      work.addAll(plan(keys, folder, start));
      LongSummaryStatistics found = work.sizes(FolderStep::changesKey);
      if (found.getCount() == 0) {
        return false;
      }
      requireNoLocks(folder, work.count(Note.LOCKED));
      if (needsConfirmation()) {
        warnOfHeldVersions(keys, folder, start);
        confirm(keys, folder, found.getCount(), found.getSum());
      }
      FolderWork.Result done =
          needsConfirmation() && (isForever || isOnlyHeld)
              ? work.runUnlessGrown(keys, plan(keys, folder, start))
              : work.run(keys, needsConfirmation());
      if (done.overtaken() > 0) {
        throw new CommandFailure(
            "Not deleted: %s, too."
                .formatted(
                    Display.count(
                        done.overtaken(),
                        "object that others changed after it was counted. Repeat this to delete it",
                        "objects that others changed after they were counted. Repeat this to delete"
                            + " them")));
      }
      return true;
    }
  }

  private Iterator<FolderStep> plan(RemoteKeys keys, String folder, Instant start) {
    FolderPlans plans = new FolderPlans(new RemoteLists(keys, folder));
    return isForever || isOnlyHeld
        ? plans.destroy(isOnlyHeld, start, context().clock().instant())
        : plans.delete(start);
  }

  private static void requireNoLocks(String folder, long lockedObjectCount) throws CommandFailure {
    if (lockedObjectCount > 0) {
      throw new CommandFailure(
          "Below kv:%s, %s a version that is locked. Nothing was deleted; leave out --forever, or spare such objects with --exclude."
              .formatted(
                  printable(folder),
                  Display.count(lockedObjectCount, "object has", "objects have")));
    }
  }

  /** A held version may be the only good copy of an object that an attacker has replaced. */
  private void warnOfHeldVersions(RemoteKeys keys, String folder, Instant start)
      throws IOException {
    if (!isForever || isOnlyHeld) {
      return;
    }
    try (FolderWork held = new FolderWork(this, selection, folder)) {
      held.addAll(
          new FolderPlans(new RemoteLists(keys, folder))
              .destroy(true, start, context().clock().instant()));
      long count = held.sizes(FolderStep::changesKey).getCount();
      if (count > 0) {
        messages()
            .printf(
                "--forever also destroys the held versions of %s. `kittenfs ls -r --versions %s` lists them.%n",
                Display.count(count, "object"), printable(quoted("kv:" + folder)));
      }
    }
  }

  /** Asks for confirmation, with a warning if undo cannot bring the keys back. */
  private void confirm(RemoteKeys keys, String folder, long count, long bytes) throws IOException {
    boolean isFinal = isForever || isOnlyHeld || UndoLimits.of(keys).isOff().orElse(false);
    String question =
        "Delete %s%s with %s below kv:%s?%s"
            .formatted(
                isOnlyHeld ? "the held versions of " : "",
                Display.count(count, "object"),
                Display.count(bytes, "byte"),
                folder,
                isFinal ? " This cannot be undone." : "");
    if (!isConfirmed(question)) {
      throw new CommandFailure("Nothing was deleted.");
    }
  }

  private CommandFailure notFound(String key) {
    if (removesOnlyOldVersions) {
      return new CommandFailure(
          "kv:" + printable(key) + " has no old versions.", CommandFailure.NOT_FOUND);
    }
    if (!key.endsWith("/")) {
      return isRecursive
          ? CommandFailure.nothingUnder(key)
          : new CommandFailure("There is no object under this key.", CommandFailure.NOT_FOUND);
    }
    return new CommandFailure(
        (isOnlyHeld ? "Nothing is held below kv:" : "There is nothing below kv:")
            + key
            + (since == null ? "" : " that was stored in that time")
            + (selection.excludesAny() ? ", apart from what is excluded." : "."),
        CommandFailure.NOT_FOUND);
  }

  private static Call deletion(boolean forever) {
    Call call = Call.of("DELETE", "/kv");
    return forever ? call.with(KvProtocol.DELETE_FOREVER_PARAMETER, true) : call;
  }
}
