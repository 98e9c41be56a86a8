package io.kittenfs.commands.mirror;

import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.PatternCheck;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.commands.selection.Sources;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Keeps a copy of a folder somewhere else. */
@Command(
    name = "mirror",
    description = {
      "Keeps a copy of a folder up to date, locally or in a second store.",
      "It continues where it stopped. Each run also compares names, sizes and times, and repairs what differs in the copy."
    })
public final class Mirror extends ClientCommand {
  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(1);
  private static final Duration COMPARISON_INTERVAL = Duration.ofDays(1);
  private static final String INCOMPLETE_MESSAGE = "The copy is not complete.";

  @Parameters(
      index = "0",
      paramLabel = "kv:FROM",
      description = "Such as kv:photos/; kv: for all objects.")
  private String sourceArgument;

  @Parameters(
      index = "1",
      paramLabel = "TO",
      description =
          "A local folder, or kv:FOLDER in a second store. Set KITTEN_TO_URL, KITTEN_TO_TOKEN and KITTEN_TO_TLS_CA for that store.")
  private String targetArgument;

  @Option(
      names = {"-f", "--follow"},
      description =
          "Keep copying until Ctrl-C, even through outages. Once a minute, print how far behind the copy is. Once a day, compare the copy.")
  private boolean followsChanges;

  @Option(names = "--delete", description = "Delete from the copy what the source does not have.")
  private boolean deletesFromCopy;

  @Option(
      names = "--reset",
      description =
          "Compare the content of all objects. Trust the source even if it is a new store or has lost data.")
  private boolean resetsState;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask before the first run if the target already has other content.")
  private boolean skipsConfirmation;

  @Mixin private final Selection selection = new Selection();

  public Mirror(CommandContext context) {
    super(context);
  }

  @Override
  protected boolean isPatient() {
    return true;
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (!isRemote(sourceArgument) || targetArgument.isEmpty()) {
      throw usageError(
          "Name a folder of the store and a place for its copy, as in: kittenfs mirror kv:photos/ photos");
    }
    if (followsChanges && selection.isDryRun()) {
      throw usageError("--dry-run and --follow exclude each other.");
    }
    new PatternCheck(this, keys, selection)
        .requireRelativePatterns(List.of(sourceArgument), List.of(sourceArgument, targetArgument));
    Feed feed = new Feed(keys, RemoteKeys.folder(key(sourceArgument)));
    Scope scope = new Scope(feed.prefix(), selection, deletesFromCopy);
    try (MirrorTarget target =
        selection.isDryRun() ? new DryTarget(target(feed), out()) : target(feed)) {
      SavedState saved = new SavedState(target);
      MirrorState state = state(saved, feed.prefix());
      new Sources(keys).requireFolder(feed.prefix());
      if (!saved.exists()) {
        confirmFirstRun(feed, scope, target);
      }
      target.open();
      try (Copier copier = new Copier(feed, target, scope, state, messages())) {
        MirrorSteps steps =
            new MirrorSteps(feed, saved, state, copier, scope, messages(), context().clock());
        return followsChanges ? follow(steps) : catchUp(steps, copier);
      }
    }
  }

  private void confirmFirstRun(Feed feed, Scope scope, MirrorTarget target) throws IOException {
    if (feed.keys().isEmpty(feed.prefix())) {
      CommandFailure nothing = CommandFailure.nothingUnder(printable(feed.prefix()));
      if (!followsChanges) {
        throw nothing;
      }
      messages().println(nothing.getMessage() + " Waiting for objects.");
    }
    if (skipsConfirmation || selection.isDryRun()) {
      return;
    }
    Optional<String> content = new OtherContent(feed, scope, target).describe();
    if (content.isPresent()
        && !isConfirmed(
            "%s is no mirror yet, and has other content:%n%sThis run and later ones may overwrite all of it, or delete it with --delete. Go on?"
                .formatted(printable(targetArgument), content.get()))) {
      throw new CommandFailure("Nothing was changed. Choose an empty place, or add --yes.");
    }
  }

  private MirrorTarget target(Feed source) throws IOException {
    if (!isRemote(targetArgument)) {
      return FolderTarget.at(localPath(targetArgument), source, messages());
    }
    String prefix = RemoteKeys.folder(key(targetArgument));
    RemoteKeys second;
    String id;
    try {
      second = targetCluster();
      id = second.nodeInfo().cluster();
    } catch (CommandFailure e) {
      throw e.withTargetVariableNames();
    }
    if (!skipsConfirmation) {
      requireNoBlankName(second, prefix);
    }
    if ((prefix.startsWith(source.prefix()) || source.prefix().startsWith(prefix))
        && Objects.equals(id, source.keys().nodeInfo().cluster())) {
      throw usageError("KITTEN_TO_URL names the same store, and one folder is inside the other.");
    }
    return new ClusterTarget(source.keys(), second, prefix);
  }

  private MirrorState state(SavedState saved, String prefix) throws IOException {
    MirrorState state;
    try {
      state = resetsState || !saved.exists() ? MirrorState.initial(prefix) : saved.parse();
    } catch (IOException e) {
      throw new CommandFailure(
          MirrorState.FILE_NAME + " in " + targetArgument + " is damaged. Add --reset.");
    }
    if (!state.prefix().equals(prefix)) {
      throw new CommandFailure(
          targetArgument
              + " is the copy of kv:"
              + printable(state.prefix())
              + ". To change that, add --reset.");
    }
    return state;
  }

  private int catchUp(MirrorSteps steps, Copier copier) throws IOException {
    try {
      Feed.Page page = steps.step(false, true);
      while (page.more()) {
        page = steps.step(false, false);
      }
      if (page.delayed().isPresent()) {
        throw CommandFailure.unavailable(page.delayed().get());
      }
      return steps.hasDoneAll() ? ExitCode.OK : copier.failureExitCode();
    } catch (CommandFailure e) {
      if (!e.isTransient()) {
        throw e;
      }
      throw copier.hasChangedAny()
          ? e.afterPartialWork(INCOMPLETE_MESSAGE)
          : e.withHint(INCOMPLETE_MESSAGE);
    } finally {
      messages().println(selection.isDryRun() ? "Dry run: nothing was changed." : steps.report());
    }
  }

  private boolean hasPassed(Duration interval, Instant start) {
    return Duration.between(start, context().clock().instant()).abs().compareTo(interval) >= 0;
  }

  private int follow(MirrorSteps steps) throws IOException {
    Retries retries = new Retries(messages(), context().pause());
    Instant reportedAt = Instant.EPOCH;
    Instant comparedAt = context().clock().instant();
    while (true) {
      boolean isReportDue = hasPassed(REPORT_INTERVAL, reportedAt);
      if (isReportDue && hasPassed(COMPARISON_INTERVAL, comparedAt)) {
        steps.compareAgain();
        comparedAt = context().clock().instant();
      }
      try {
        Feed.Page page = steps.step(!isReportDue, isReportDue);
        retries.resetPause();
        if (isReportDue) {
          messages().println(steps.report() + page.delayed().map(why -> " " + why).orElse(""));
          reportedAt = context().clock().instant();
        }
      } catch (CommandFailure e) {
        if (!e.isTransient()) {
          throw e;
        }
        retries.reportAndPause(steps.report() + " " + e.getMessage());
      }
    }
  }
}
