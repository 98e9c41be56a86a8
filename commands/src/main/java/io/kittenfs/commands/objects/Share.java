package io.kittenfs.commands.objects;

import io.kittenfs.cli.TimeSpan;
import io.kittenfs.client.Body;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.FolderHints;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.http.request.KeyPath;
import io.kittenfs.text.PercentEncoding;
import io.kittenfs.wire.SharedLink;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates, lists and withdraws links with which anyone can read an object or a folder. */
@Command(
    name = "share",
    description =
        "Prints a link that lets anyone read an object, or download a folder, for some time.")
public final class Share extends ClientCommand {
  private static final Duration CLOCK_SKEW_TOLERANCE = Duration.ofMinutes(1);
  private static final String ROW_FORMAT = "%-12s  %-20s  %-10s  %-16s  %s%n";
  private static final Pattern ID_IN_LINK =
      Pattern.compile("(?:.*[?&]token=)?([0-9a-f]{12})(?:&.*)?");

  @Parameters(
      arity = "0..1",
      paramLabel = "kv:KEY",
      description = "Such as kv:photos/cat.jpg, or kv:photos/2026/ for a ZIP file.")
  private String keyArgument;

  @Option(
      names = "--for",
      converter = TimeSpan.class,
      paramLabel = "TIME",
      defaultValue = "7d",
      showDefaultValue = Visibility.ALWAYS,
      description = "How long the link works, such as 10m, 12h or 30d.")
  private Duration validity;

  @Option(
      names = "--list",
      description =
          "List your links instead; with kv:KEY, only the links for that object or folder. An admin sees the links of all users.")
  private boolean lists;

  @Option(
      names = "--withdraw",
      paramLabel = "LINK",
      description = "End this link instead; give its URL or its id.")
  private String linkToWithdraw;

  public Share(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (linkToWithdraw != null) {
      if (lists || keyArgument != null) {
        throw usageError("--withdraw takes one link, and nothing else.");
      }
      withdraw(keys);
    } else if (lists) {
      list(keys, keyArgument == null ? "" : prefix(keyArgument));
    } else if (keyArgument == null) {
      throw usageError("Name what to share, such as kv:photos/cat.jpg. --list shows your links.");
    } else {
      share(keys, keyOrFolder(keyArgument));
    }
    return ExitCode.OK;
  }

  private void share(RemoteKeys keys, String key) throws IOException {
    boolean isFolder = key.endsWith("/");
    // Fails if there is nothing to read, because the link would be useless.
    if (!isFolder) {
      try {
        keys.send("HEAD", key).close();
      } catch (CommandFailure e) {
        throw new FolderHints(keys).suggestSlash(key, e);
      }
    } else if (keys.isEmpty(key)) {
      throw CommandFailure.nothingUnder(key);
    }
    String method = isFolder ? "ZIP" : "GET";
    Map<String, String> wanted =
        Map.of("key", key, "method", method, "ttl", TimeSpan.text(validity));
    SharedLink link;
    try {
      link =
          keys.ask(
              Call.of("POST", SharedLink.PATH).withBody(Body.of(WireJson.write(wanted))),
              SharedLink.class);
    } catch (CommandFailure e) {
      if (keys.hasToken()
          || !(isRouteMissing(e)
              || e.hasStatusOf(ErrorCode.UNAUTHENTICATED)
              || e.hasStatusOf(ErrorCode.CONFLICT))) {
        throw isRouteMissing(e)
            ? new CommandFailure(
                "The server at KITTEN_URL keeps no links. Set KITTEN_URL to the store's main port.")
            : e;
      }
      printOpenUrl(keys, key, e);
      return;
    }
    print(keys.urlOnLastAnsweringNode(link.url()), link.expiresAt());
    messages().println("To end it earlier, run kittenfs share --withdraw " + link.id());
  }

  /** Prints the plain URL of a key that was read without a token, so that anyone can read it. */
  private void printOpenUrl(RemoteKeys keys, String key, CommandFailure whyNoLink) {
    out()
        .println(
            keys.urlOnLastAnsweringNode(
                key.endsWith("/")
                    ? "/kv:zip?prefix=" + PercentEncoding.encode(key)
                    : KeyPath.target(key)));
    messages()
        .println(
            whyNoLink.hasStatusOf(ErrorCode.CONFLICT)
                ? "This store has no secret: the URL never expires, and works wherever the store can be reached."
                : "This object is public: the URL works as long as it is. For one that expires, set KITTEN_TOKEN.");
  }

  /** Separate workers do not have the route for links. */
  private static boolean isRouteMissing(CommandFailure failure) {
    return failure.hasStatusOf(ErrorCode.NOT_FOUND)
        || failure.hasStatusOf(ErrorCode.METHOD_NOT_ALLOWED);
  }

  private void print(String url, Instant end) {
    out().println(url);
    if (end.plus(CLOCK_SKEW_TOLERANCE).isBefore(context().clock().instant().plus(validity))) {
      messages()
          .println(
              "The URL works only until "
                  + Display.timeInSeconds(end)
                  + ", when your token expires.");
    }
  }

  private void list(RemoteKeys keys, String prefix) throws IOException {
    SharedLink[] links = keys.ask(SharedLink.PATH, SharedLink[].class);
    out().printf(ROW_FORMAT, "id", "expires", "last used", "shared by", "object or folder");
    for (SharedLink link : links) {
      // The link of a folder also opens what is asked about.
      if (link.key().startsWith(prefix)
          || (link.key().endsWith("/") && prefix.startsWith(link.key()))) {
        out()
            .printf(
                ROW_FORMAT,
                link.id(),
                Display.timeInSeconds(link.expiresAt()),
                Objects.toString(link.lastUsedOn(), "-"),
                printable(Objects.requireNonNullElse(link.sharedBy(), "the secret")),
                printable(link.key()) + (link.suspended() ? "  (suspended)" : ""));
      }
    }
  }

  private void withdraw(RemoteKeys keys) throws IOException {
    Matcher link = ID_IN_LINK.matcher(linkToWithdraw.strip());
    if (!link.matches()) {
      throw usageError(
          "--withdraw takes an id that kittenfs share --list shows, or the URL of such a link in quotes.");
    }
    keys.ask(Call.of("DELETE", SharedLink.PATH + "/" + link.group(1)));
    messages().println("Withdrew the link " + link.group(1) + ".");
  }
}
