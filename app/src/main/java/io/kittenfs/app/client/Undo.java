package io.kittenfs.app.client;

import java.io.IOException;
import okhttp3.HttpUrl;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Brings back a deleted or replaced value, or all deleted keys of a folder. */
@Command(
    name = "undo",
    description =
        "Brings back the value that a key had before it was last deleted or replaced. If the key"
            + " ends in a slash, brings back all deleted keys below it.")
public final class Undo extends ClientCommand {
  @Parameters(paramLabel = "kv:KEY", description = "Such as kv:photos/cat.jpg, or kv:photos/.")
  private String place;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Only keys below a folder that were deleted in this time, such as 10m, or since one"
              + " such as 2026-03-01T12:00:00Z.")
  private String since;

  @Option(
      names = "--replaced",
      description =
          "Also replaced values below a folder. With --since, only values from before that time.")
  private boolean withReplaced;

  public Undo(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    String key = keyOrFolder(place);
    HttpUrl.Builder url = keys.url("/kv:undo");
    if (!key.endsWith("/")) {
      if (since != null) {
        throw wrong("--since is for folders, which end in a slash.");
      }
      keys.ask("POST", url.addQueryParameter("key", key));
      return ExitCode.OK;
    }
    url.addQueryParameter("prefix", key);
    if (since != null) {
      url.addQueryParameter("since", since);
    }
    if (withReplaced) {
      url.addQueryParameter("replaced", "true");
    }
    long restored = keys.changeMany("POST", url, "restored");
    if (restored == 0) {
      throw new CommandFailure(
          withReplaced
              ? "No such values are kept below kv:" + key + "."
              : "No deleted keys are kept below kv:"
                  + key
                  + ". For replaced values, add --replaced.",
          CommandFailure.NOT_FOUND);
    }
    messages().printf("Restored %,d %s.%n", restored, restored == 1 ? "key" : "keys");
    return ExitCode.OK;
  }
}
