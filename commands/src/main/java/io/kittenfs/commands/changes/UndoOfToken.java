package io.kittenfs.commands.changes;

import com.google.common.collect.Comparators;
import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.access.Person;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.changes.TokenTrace.Verdict;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.selection.PastKeys;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.commands.selection.UndoLimits;
import io.kittenfs.http.RequestNotes;
import io.kittenfs.keys.folders.FolderStep;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.history.Gap;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import picocli.CommandLine.ExitCode;

/**
 * Reverts the changes of one token, and keeps those of all others: {@code kittenfs undo --by}. For
 * a single use.
 */
final class UndoOfToken {
  private static final int MAX_REPORTED_NAMES = 10;

  private final ClientCommand command;
  private final RemoteKeys keys;
  private final Selection selection;
  private final String tokenOrUserName;
  private final Instant since;
  private final Multiset<Verdict> verdicts = EnumMultiset.create(Verdict.class);
  private final Set<Gap> gaps = new LinkedHashSet<>();
  private final Set<String> otherAuthors = new TreeSet<>();

  /**
   * The tokens in the history that match the given name, each as its name and id. Several tokens
   * can have the same name.
   */
  private final Set<String> tokensWithSameName = new TreeSet<>();

  private final Map<String, List<Gap>> gapsOfBuckets = new HashMap<>();

  /** When the oldest entry without a version id was stored. */
  private Instant oldestUnversionedAt = Instant.MAX;

  private TokenTrace trace;

  /**
   * @param tokenOrUserName the name or the id of the token
   */
  UndoOfToken(
      ClientCommand command,
      RemoteKeys keys,
      Selection selection,
      String tokenOrUserName,
      Instant since) {
    this.command = command;
    this.keys = keys;
    this.selection = selection;
    this.tokenOrUserName = tokenOrUserName;
    this.since = since;
  }

  /**
   * Reverts the changes below a folder, and returns the exit code.
   *
   * @param folder empty text for the whole store
   */
  int run(String folder, boolean isSure) throws IOException {
    try (FolderWork steps = new FolderWork(command, selection, folder)) {
      plan(folder, steps);
      // Find the gaps in the history that may hide changes of the token. A gap that begins in 1970
      // may cover only the time before the store existed, so it counts only if an entry was stored
      // before its end.
      List<Gap> blind =
          gaps.stream()
              .filter(gap ->
                  gap.to().isAfter(since)
                      && (gap.from().isAfter(Instant.EPOCH)
                          || oldestUnversionedAt.isBefore(gap.to())))
              .toList();
      PastKeys.report(blind, new FailureLog(command.messages()));
      if (verdicts.size() == verdicts.count(Verdict.UNTOUCHED)) {
        throw new CommandFailure(
            "The history shows no change by %s since then. %s"
                .formatted(
                    tokenOrUserName,
                    otherAuthors.isEmpty()
                        ? "Only an admin sees who made changes, and only in a store with tokens."
                        : "It has changes by " + String.join(", ", otherAuthors) + "."),
            blind.isEmpty() ? CommandFailure.NOT_FOUND : ExitCode.SOFTWARE);
      }
      if (tokensWithSameName.size() > 1) {
        reportTokensWithSameName();
      }
      new ReadersWarning(command, keys, selection, isSure).checkPlan(folder, steps.steps());
      if (!isSure && !selection.isDryRun()) {
        confirm();
      }
      long missed = apply(steps);
      if (missed > 0) {
        command
            .messages()
            .printf(
                "Not reverted: %,d that changed meanwhile. Delete the token, and repeat this.%n",
                missed);
      }
      new ChangedSettings(command, keys).report(folder, since);
      return missed + blind.size() + verdicts.count(Verdict.LOST) > 0
          ? ExitCode.SOFTWARE
          : ExitCode.OK;
    }
  }

  /**
   * Reports that several tokens have the name. That is normal for a rotated token, which keeps its
   * name. For a person it fails, because two people may have the same name at a provider.
   */
  private void reportTokensWithSameName() throws IOException {
    String several =
        "Several tokens have this name: "
            + ClientCommand.printable(String.join(", ", tokensWithSameName))
            + ". ";
    if (tokenOrUserName.startsWith(Person.TOKEN_NAME_PREFIX)) {
      throw new CommandFailure(several + "Give one of their ids. Nothing was changed.");
    }
    command.messages().println(several + "All of them count. For only one, give its id.");
  }

  private void plan(String folder, FolderWork steps) throws IOException {
    new KeyVersions(keys)
        .pages(folder, Map.of("details", "true"))
        .forEach(page -> {
          gaps.addAll(page.gapsBelow(folder));
          for (int i = 0; i < page.versions().size(); i++) {
            VersionEntry entry = page.versions().get(i);
            if (trace == null || !trace.key.equals(entry.key())) {
              planStepForTracedKey(folder, steps);
              trace = new TokenTrace(entry.key(), this::isAuthorThisToken, since);
            }
            if (entry.nullVersion() && !InternalKeys.isInReservedFolder(entry.key())) {
              oldestUnversionedAt =
                  Comparators.min(oldestUnversionedAt, page.details().get(i).storedAt(entry));
            }
            trace.add(entry, page.details().get(i));
          }
        });
    planStepForTracedKey(folder, steps);
  }

  private boolean isAuthorThisToken(String author) {
    boolean isIt =
        author.equals(tokenOrUserName) || RequestNotes.Sender.isNamed(author, tokenOrUserName);
    if (isIt && tokensWithSameName.size() < MAX_REPORTED_NAMES) {
      tokensWithSameName.add(RequestNotes.Sender.readable(author));
    }
    // An access key that a user has created has a name such as ann/laptop.
    boolean isOwnKey = RequestNotes.Sender.nameIn(author).startsWith(tokenOrUserName + "/");
    if (!isIt && !isOwnKey && otherAuthors.size() < MAX_REPORTED_NAMES) {
      otherAuthors.add(RequestNotes.Sender.nameIn(author));
    }
    return isIt || isOwnKey;
  }

  private void planStepForTracedKey(String folder, FolderWork steps) throws IOException {
    if (trace == null
        || selection.excludes(trace.key, folder)
        || trace.key.startsWith(PartKey.PREFIX)
        || InternalKeys.isMirrorState(Key.of(trace.key))) {
      return;
    }
    Verdict verdict =
        trace.verdict() == Verdict.DELETE && isInGap() ? Verdict.LOST : trace.verdict();
    verdicts.add(verdict);
    switch (verdict) {
      case RESTORE ->
          steps.add(
              FolderStep.restoring(
                  trace.valueBeforeToken.value(),
                  trace.valueBeforeToken.version(),
                  Optional.ofNullable(trace.presentValue)));
      case DELETE -> steps.add(FolderStep.deletingNewer(trace.presentValue));
      case OVERTAKEN -> reportUnchanged("somebody else has changed it since");
      case LOST -> reportUnchanged("what it had before is no longer kept");
      default -> {}
    }
  }

  private void reportUnchanged(String why) {
    command.messages().printf("kv:%s stays: %s.%n", ClientCommand.printable(trace.key), why);
  }

  /**
   * Whether the history has a gap just before the token's changes, so that the key may have had a
   * value that is unknown now. The gaps of the key's bucket are used where possible, because a
   * bucket with versions has fewer than the whole store.
   */
  private boolean isInGap() throws IOException {
    Predicate<Gap> covers =
        gap -> gap.concerns(trace.key) && gap.contains(trace.firstChangeAt.minusMillis(1));
    Optional<String> bucket = BucketName.of(Key.of(trace.key));
    if (gaps.stream().noneMatch(covers) || bucket.isEmpty()) {
      return gaps.stream().anyMatch(covers);
    }
    String folder = bucket.get() + "/";
    if (!gapsOfBuckets.containsKey(folder)) {
      gapsOfBuckets.put(
          folder,
          new KeyVersions(keys)
              .firstPage(folder, Map.of("details", "true"))
              .map(page -> page.gapsBelow(folder))
              .orElse(List.copyOf(gaps)));
    }
    return gapsOfBuckets.get(folder).stream().anyMatch(covers);
  }

  /**
   * Asks before objects are deleted. Without a terminal, it asks only if the deletions would be
   * final.
   */
  private void confirm() throws IOException {
    boolean isFinal = UndoLimits.of(keys).isOff().orElse(false);
    if (verdicts.contains(Verdict.DELETE)
        && (isFinal || command.context().isAtTerminal().getAsBoolean())
        && !command.isConfirmed(
            "Delete %s that %s has created?%s"
                .formatted(
                    Display.count(verdicts.count(Verdict.DELETE), "object"),
                    tokenOrUserName,
                    isFinal ? " Undo is off, so without versions that is final." : ""))) {
      throw new CommandFailure("Nothing was changed.");
    }
  }

  /** Runs the steps, and returns how many keys had changed meanwhile. */
  private long apply(FolderWork steps) throws IOException {
    FolderWork.Result done = steps.run(keys, false);
    if (!selection.isDryRun()) {
      command
          .messages()
          .printf(
              "Restored %s, and deleted %,d that %s had created.%n",
              Display.count(done.restored(), "object"), done.deleted(), tokenOrUserName);
    }
    return done.overtaken();
  }
}
