package io.kittenfs.commands.buckets;

import com.google.common.base.CharMatcher;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.TimeOption;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.history.PastBucket;
import io.kittenfs.wire.BucketInfo;
import io.kittenfs.wire.DueTotals;
import io.kittenfs.wire.FolderTotals;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.feed.DroppedEvents;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for buckets. */
@Command(
    name = "bucket",
    description = "Creates, lists and deletes buckets, and sets their quotas and versions.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
public final class BucketCommands {
  private BucketCommands() {}

  /** The command with its subcommands. */
  public static CommandLine all(CommandContext context) {
    return new CommandLine(new BucketCommands())
        .addSubcommand(new Create(context))
        .addSubcommand(new Show(context))
        .addSubcommand(new BucketInfoCommand(context))
        .addSubcommand(new Change(context))
        .addSubcommand(new Protect(context))
        .addSubcommand(new At(context))
        .addSubcommand(new DropEvents(context))
        .addSubcommand(new Remove(context));
  }

  /** A command for one bucket. */
  private abstract static class SingleBucketCommand extends ClientCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "Such as photos.")
    private String bucketArgument;

    SingleBucketCommand(CommandContext context) {
      super(context);
    }

    final String name() {
      return nameIn(bucketArgument);
    }

    /**
     * The bucket name in an argument, which may also be written as in other commands: kv:photos/.
     */
    final String nameIn(String argument) {
      String name = CharMatcher.is('/').trimTrailingFrom(keyOrFolder(argument));
      if (!BucketName.isValid(name)) {
        throw usageError(BucketName.NAMING_RULE_MESSAGE + ".");
      }
      return name;
    }

    final List<String> lockReportLines(RemoteKeys keys, BucketInfo bucket) throws IOException {
      return new LockReport(keys, bucket, context().clock().instant()).lines();
    }

    /** Warns if the bucket has no room. The quota is set, so a failure to find out is a warning. */
    final void reportQuota(RemoteKeys keys) throws IOException {
      try {
        QuotaReport.of(keys.askWithRetries(Call.of("GET", path()), BucketInfo.class))
            .ifPresent(messages()::println);
      } catch (CommandFailure e) {
        messages()
            .println(
                "The quota is set, but it is unknown whether the bucket fits it. "
                    + e.getMessage());
      }
    }

    /** Applies the bucket's lock to the objects that lack it, or only counts them. */
    final void lockExistingObjects(RemoteKeys keys, boolean isDryRun) throws IOException {
      Call call = Call.of("POST", KvProtocol.APPLY_DEFAULT_LOCK_ROUTE).with("prefix", name() + "/");
      FolderTotals totals =
          isDryRun
              ? keys.ask(call.with("dry_run", true), FolderTotals.class)
              : keys.changeMany(call);
      messages()
          .printf(
              "%s %s.%n",
              isDryRun ? "Would lock" : "Locked",
              Display.count(isDryRun ? totals.keys() : totals.newlyLocked(), "object"));
      if (totals.locked() > 0) {
        throw new CommandFailure(
            "%s a longer lock in the mode governance, which an admin can bypass. Shorten it through S3, and repeat this."
                .formatted(Display.count(totals.locked(), "object keeps", "objects keep")));
      }
    }

    final String path() {
      return KvProtocol.BUCKETS_ROUTE + "/" + name();
    }
  }

  @Command(
      name = "create",
      description =
          "Creates a bucket. To let a program use the bucket, create a token: kittenfs token create NAME --bucket BUCKET")
  private static final class Create extends SingleBucketCommand {
    @Mixin private QuotaFlags quota;
    @Mixin private VersionFlags versions;

    @Option(
        names = "--like",
        paramLabel = "BUCKET",
        description =
            "Copy all settings from this bucket, including its public folders and its lock. To rename a bucket, create the new one with --like, and move the objects with kittenfs mv.")
    private String bucketToCopySettingsFrom;

    Create(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      if (bucketToCopySettingsFrom != null && !(quota.isEmpty() && versions.isEmpty())) {
        throw usageError("Give --like without other settings.");
      }
      Call call = versions.addedTo(quota.addedTo(Call.of("POST", path())));
      keys.ask(
          bucketToCopySettingsFrom == null
              ? call
              : call.with("like", nameIn(bucketToCopySettingsFrom)));
      messages().println("Created the bucket " + name() + ".");
      if (versions.locks() && versions.keptDays().isEmpty()) {
        messages().println(LockReport.keptForEverMessage(name(), versions.lockDays()));
      }
      if (!quota.isEmpty()) {
        reportQuota(keys);
      }
      return ExitCode.OK;
    }
  }

  @Command(name = "ls", description = "Lists the buckets, with what they hold and their quotas.")
  private static final class Show extends ClientCommand {
    @Option(names = "--json", description = "Print a line of JSON for each bucket instead.")
    private boolean isJson;

    Show(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      Sequence<BucketInfo> buckets = keys.buckets();
      if (!isJson) {
        out().println(BucketText.HEADING);
      }
      buckets.forEach(
          bucket -> out().println(isJson ? WireJson.text(bucket) : BucketText.row(bucket)));
      return ExitCode.OK;
    }
  }

  @Command(name = "info", description = "Shows what a bucket holds, and all its settings.")
  private static final class BucketInfoCommand extends SingleBucketCommand {
    @Option(names = "--json", description = "Print JSON instead.")
    private boolean isJson;

    BucketInfoCommand(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      BucketInfo bucket = keys.ask(path(), BucketInfo.class);
      (isJson
              ? List.of(WireJson.text(bucket))
              : BucketText.details(bucket, lockReportLines(keys, bucket)))
          .forEach(out()::println);
      return ExitCode.OK;
    }
  }

  @Command(
      name = "set",
      description =
          "Changes the quota, the versions or the lock of a bucket. The flags work as in bucket create. A lower quota deletes nothing.")
  private static final class Change extends SingleBucketCommand {
    @Mixin private QuotaFlags quota;
    @Mixin private VersionFlags versions;

    @Option(
        names = {"-y", "--yes"},
        description = "Do not ask before --keep-versions destroys old versions.")
    private boolean isSure;

    @Option(
        names = "--only-new",
        description = "With --lock: leave the objects that the bucket has now unlocked.")
    private boolean locksOnlyNewObjects;

    Change(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      if (quota.isEmpty() && versions.isEmpty()) {
        throw usageError("Give --quota, --quota-objects, --versions, --keep-versions or --lock.");
      }
      if (locksOnlyNewObjects && !versions.locks()) {
        throw usageError("Give --only-new together with --lock DAYS.");
      }
      boolean asks = !isSure && !removesSuchVersionsAlready(keys);
      Optional<String> due = dueVersions(keys, asks);
      if (asks
          && due.isPresent()
          && !isConfirmed("Destroy " + due.get() + "? This cannot be undone.")) {
        throw new CommandFailure("Nothing was changed. --yes destroys them without asking.");
      }

      if (!quota.isEmpty()) {
        keys.ask(quota.addedTo(Call.of("PUT", path() + "/quota")));
        reportQuota(keys);
      }
      if (!versions.isEmpty()) {
        keys.ask(versions.addedTo(Call.of("PUT", path() + "/versions")));
        messages().println(versions.describeEffectOn(name()));
        due.ifPresent(text -> messages().println("The store now destroys " + text + "."));
      }
      if (versions.changesLock()) {
        completeLock(keys);
      }
      return ExitCode.OK;
    }

    /** Whether the bucket's present rules remove all that {@code --keep-versions} would. */
    private boolean removesSuchVersionsAlready(RemoteKeys keys) throws IOException {
      if (versions.keptDays().isEmpty()) {
        return false;
      }
      long days = Long.parseLong(versions.keptDays().get());
      return Optional.ofNullable(keys.ask(path(), BucketInfo.class).settings()).stream()
          .flatMap(settings -> settings.lifecycleRules().stream())
          .filter(rule -> rule.isActive() && rule.coversBucket() && rule.newerVersions() == 0)
          .anyMatch(rule -> rule.noncurrentDays() > 0 && rule.noncurrentDays() <= days);
    }

    private void completeLock(RemoteKeys keys) throws IOException {
      messages()
          .println(
              versions.locks()
                  ? "New objects are locked from now on."
                  : "New objects get no lock. Existing locks stay.");
      if (versions.locks() && !locksOnlyNewObjects) {
        try {
          lockExistingObjects(keys, false);
        } catch (CommandFailure e) {
          throw e.afterPartialWork("Not all existing objects are locked.");
        }
      }
      lockReportLines(keys, keys.askWithRetries(Call.of("GET", path()), BucketInfo.class))
          .forEach(messages()::println);
    }

    /**
     * The old versions that {@code --keep-versions} destroys at once, in words; empty if none.
     *
     * @param needsCount whether to fail if the store cannot count them at the moment
     */
    private Optional<String> dueVersions(RemoteKeys keys, boolean needsCount) throws IOException {
      if (versions.keptDays().isEmpty()) {
        return Optional.empty();
      }

      String days = versions.keptDays().get();
      String amount = "all old versions";
      try {
        DueTotals due =
            keys.askWithRetries(
                Call.of("GET", path() + "/due").with("noncurrent_days", days), DueTotals.class);
        if (due.versions() == 0) {
          return Optional.empty();
        }
        amount =
            Display.count(due.versions(), "old version")
                + " with "
                + Display.count(due.versionBytes(), "byte");
      } catch (CommandFailure e) {
        if (needsCount || e.concernsAllKeys() || e.hasStatusOf(ErrorCode.NOT_FOUND)) {
          throw e;
        }
      }
      return Optional.of(
          "%s of %s that were deleted or replaced more than %s days ago"
              .formatted(amount, name(), days));
    }
  }

  @Command(
      name = "lock",
      description =
          "Applies a bucket's lock to the objects that lack it. Use it after --only-new, or after an S3 client has set a default lock. Nobody can end the lock early.")
  private static final class Protect extends SingleBucketCommand {
    @Option(names = "--dry-run", description = "Only count the objects that lack the lock.")
    private boolean isDryRun;

    Protect(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      lockExistingObjects(keys, isDryRun);
      return ExitCode.OK;
    }
  }

  @Command(
      name = "at",
      description =
          "Prints a special bucket name. Under that name, any client can read the bucket as it was at TIME.")
  private static final class At extends SingleBucketCommand {
    @Parameters(index = "1", paramLabel = "TIME", description = "Such as yesterday.")
    private TimeOption time;

    At(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      String past = new PastBucket(name(), time.time(context().clock())).name();
      if (!new KeyVersions(keys).hasAny(name() + "/")) {
        throw CommandFailure.nothingUnder(name() + "/");
      }
      keys.buckets()
          .forEach(bucket -> {
            if (bucket.name().equals(past)) {
              throw new CommandFailure(
                  "A real bucket has the name " + past + ". Take another second.");
            }
          });
      // List the past bucket once as a check. That fails if the history is incomplete at that
      // time, or the token may not read it.
      var _ = keys.isEmpty(past + "/");
      if (!BucketName.isValid(past)) {
        messages().println("This name is too long for S3. It works with kittenfs and under /kv.");
      }
      out().println(past);
      return ExitCode.OK;
    }
  }

  @Command(
      name = "drop-events",
      description =
          "Drops a bucket's events that still wait to be sent to a webhook. The bucket's event rules stay. Works for a deleted bucket, too.")
  private static final class DropEvents extends SingleBucketCommand {
    @Option(
        names = "--webhook",
        paramLabel = "NAME",
        description = "Drop only the events for this webhook.")
    private String webhook;

    @Option(
        names = "--only-notice",
        description =
            "Keep the waiting events, and only clear the report of lost events in kittenfs status.")
    private boolean onlyClearsLossNotice;

    DropEvents(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      Call all =
          Call.of("DELETE", DroppedEvents.PATH + name()).with("only_notice", onlyClearsLossNotice);
      long events = 0;
      int notices = 0;
      for (boolean hasMore = true; hasMore; ) {
        DroppedEvents step =
            keys.ask(webhook == null ? all : all.with("webhook", webhook), DroppedEvents.class);
        events += step.events();
        notices += step.notices();
        hasMore = step.more();
      }
      if (events == 0 && notices == 0) {
        // Nothing was dropped, so check that the bucket exists: its name may be misspelled.
        keys.ask(Call.of("GET", KvProtocol.BUCKETS_ROUTE + "/" + name()));
      }
      if (!onlyClearsLossNotice) {
        messages().printf("Dropped %s of the bucket %s.%n", Display.count(events, "event"), name());
      }
      if (onlyClearsLossNotice || notices > 0) {
        messages()
            .println(
                notices > 0
                    ? "Ended the notice of lost events."
                    : "There was no notice of lost events.");
      }
      return ExitCode.OK;
    }
  }

  @Command(
      name = "rm",
      description =
          "Deletes an empty bucket, with its settings and shared links. Tokens and users keep their rights for the name, and are listed.")
  private static final class Remove extends SingleBucketCommand {
    Remove(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      List<String> remaining = RemainingTokens.linesFor(keys, name());
      keys.ask(Call.of("DELETE", path()));
      remaining.forEach(messages()::println);
      return ExitCode.OK;
    }
  }
}
