package io.kittenfs.commands.mirror;

import io.kittenfs.api.Change;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.NodeDirectories;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StandardOutput;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.files.TextFile;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.event.WebhookTarget;
import io.kittenfs.transport.HttpWebhook;
import io.kittenfs.transport.Webhook;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import okhttp3.HttpUrl;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints changes, or posts them. */
@Command(
    name = "watch",
    description = {
      "Prints a line when an object is stored, is deleted or expires. Watches the names that begin with PREFIX, until Ctrl-C.",
      "Each change is reported at least once, but quick changes to one object may be merged."
    })
public final class Watch extends ClientCommand {
  @Parameters(paramLabel = "kv:PREFIX", description = "Such as kv:photos/.")
  private String prefixArgument;

  @Option(
      names = "--all",
      description =
          "First report all existing objects, unless the --cursor file already holds a position.")
  private boolean startsWithAllObjects;

  @Option(names = "--json", description = "Print a line of JSON for each change.")
  private boolean isJson;

  @Option(
      names = "--cursor",
      paramLabel = "FILE",
      description = "Save the position in this file, and continue from it at the next start.")
  private Path cursorFile;

  @Option(
      names = "--post",
      paramLabel = "URL",
      description =
          "Post each change to this URL as JSON, and retry until the status is 2xx. Status 413 or 422 skips the change. Needs --cursor.")
  private String webhook;

  public Watch(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (webhook != null && (cursorFile == null || HttpUrl.parse(webhook) == null)) {
      throw usageError(
          "--post needs a URL with http:// or https://, and --cursor FILE, so that a restart loses no change.");
    }
    if (cursorFile != null) {
      NodeDirectories.requireOutside(cursorFile);
    }
    Retries retries = new Retries(messages(), context().pause());
    Optional<Webhook> receiver =
        Optional.ofNullable(webhook)
            .map(
                url -> new HttpWebhook(new WebhookTarget(HttpUrl.get(url), ""), context().clock()));
    Feed feed = new Feed(keys, key(prefixArgument));
    if (cursorFile == null || !Files.exists(cursorFile)) {
      requireNoWildcard(keys, feed.prefix());
    }
    String since =
        cursorFile != null && Files.exists(cursorFile)
            ? TextFile.readValue(cursorFile)
            : startsWithAllObjects ? Feed.START_CURSOR : "now";
    for (boolean hasBegun = false; ; hasBegun = true) {
      Feed.Page page = next(feed, since, hasBegun, retries);
      if (!hasBegun) {
        messages().println("Watching kv:" + printable(feed.prefix()));
      }
      page.delayed().ifPresent(messages()::println);
      for (Change change : page.changes()) {
        if (Feed.isUploadKey(change.key()) && !InternalKeys.isInReservedFolder(feed.prefix())) {
          continue;
        }
        receiver.ifPresent(it -> deliver(it, change, retries));
        out().println(isJson ? WireJson.text(change) : describe(change));
      }
      out().flush();
      StandardOutput.check();
      if (cursorFile != null && !page.cursor().equals(since)) {
        SyncedFile.replace(cursorFile, (page.cursor() + "\n").getBytes(StandardCharsets.US_ASCII));
      }
      since = page.cursor();
    }
  }

  @Override
  protected boolean mayLoseItsReader() {
    return webhook == null;
  }

  private Feed.Page next(Feed feed, String sinceCursor, boolean hasBegun, Retries retries)
      throws IOException {
    while (true) {
      try {
        Feed.Page page = feed.next(sinceCursor, hasBegun);
        retries.resetPause();
        return page;
      } catch (CommandFailure e) {
        if (e.hasStatusOf(ErrorCode.GONE)
            || (cursorFile != null && e.hasStatusOf(ErrorCode.INVALID_REQUEST))) {
          throw new CommandFailure(
              e.getMessage()
                  + " To start over, "
                  + (cursorFile == null ? "" : "delete " + cursorFile + " and ")
                  + "add --all.");
        }
        if (!hasBegun || !e.isTransient()) {
          throw e;
        }
        retries.reportAndPause(e.getMessage());
      }
    }
  }

  private static String describe(Change change) {
    String what = change.expired() ? "expired" : change.value().isEmpty() ? "deleted" : "stored ";
    return what + "  kv:" + printable(change.key());
  }

  /** Returns once the receiver has taken a change, or refused it for good. */
  private void deliver(Webhook receiver, Change change, Retries retries) {
    while (true) {
      Optional<Webhook.Rejection> rejection = receiver.post(WireJson.text(change));
      Optional<String> message =
          rejection.map(it ->
              HttpUrl.get(webhook).redact() + " did not take kv:" + change.key() + ": " + it.why());
      if (rejection.isEmpty() || rejection.get().isFinal()) {
        message.ifPresent(text -> messages().println(printable(text)));
        retries.resetPause();
        return;
      }
      retries.reportAndPause(message.orElseThrow(), rejection.get().retryAfter());
    }
  }
}
