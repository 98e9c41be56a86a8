package io.kittenfs.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.List;
import okhttp3.HttpUrl;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes keys, or all keys of folders. */
@Command(
    name = "rm",
    description =
        "Deletes keys. If one ends in a slash, deletes all keys below it after confirmation."
            + " kittenfs undo brings them back for a day.")
public final class Rm extends ClientCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "kv:KEY",
      description = "Such as kv:photos/cat.jpg, or kv:photos/.")
  private List<String> places;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation.")
  private boolean isSure;

  @Option(names = "--forever", description = "Keep nothing for undo, and remove what is kept.")
  private boolean isForever;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Only values below a folder that were stored in this time, such as 10m, or since one such"
              + " as 2026-03-01T12:00:00Z.")
  private String since;

  @Option(
      names = "--held",
      description =
          "Delete no keys, but the values below a folder that tokens with safe_write have deleted or"
              + " replaced. This cannot be undone.")
  private boolean isOnlyHeld;

  public Rm(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    List<String> wanted = places.stream().map(this::keyOrFolder).distinct().toList();
    if ((since != null || isOnlyHeld) && !wanted.stream().allMatch(key -> key.endsWith("/"))) {
      throw wrong("--since and --held are for folders, which end in a slash.");
    }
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

  private void remove(RemoteKeys keys, String key) throws IOException {
    if (!key.endsWith("/")) {
      try {
        keys.send("DELETE", url(keys).addQueryParameter("key", key)).close();
      } catch (CommandFailure e) {
        throw e.exitCode() == CommandFailure.NOT_FOUND
            ? new CommandFailure(
                e.getMessage() + " To delete all keys below it: kv:" + key + "/",
                CommandFailure.NOT_FOUND)
            : e;
      }
      return;
    }
    HttpUrl below = url(keys).addQueryParameter("prefix", key).build();

    JsonNode found = keys.ask("DELETE", below.newBuilder().addQueryParameter("dry_run", "true"));
    if (found.path("keys").asLong() == 0) {
      throw nothingBelow(key);
    }
    if (found.has("not_kept") && !isForever) {
      messages()
          .printf(
              "%,d of the keys hold an earlier value, so undo cannot bring back their present one.%n",
              found.path("not_kept").asLong());
    }
    if (!isSure && !isConfirmed(question(found, key))) {
      throw new CommandFailure("Nothing was deleted.");
    }
    if (keys.changeMany("DELETE", below.newBuilder(), "deleted") == 0 && isOnlyHeld) {
      throw nothingBelow(key);
    }
  }

  private CommandFailure nothingBelow(String key) {
    return new CommandFailure(
        (isOnlyHeld ? "Nothing is held below kv:" : "There is nothing below kv:")
            + key
            + (since == null ? "." : " that was stored in that time."),
        CommandFailure.NOT_FOUND);
  }

  private HttpUrl.Builder url(RemoteKeys keys) {
    HttpUrl.Builder url = keys.url("/kv");
    if (isForever) {
      url.addQueryParameter(KvProtocol.FOREVER, "true");
    }
    if (isOnlyHeld) {
      url.addQueryParameter(KvProtocol.HELD, "true");
    }
    return since == null ? url : url.addQueryParameter("since", since);
  }

  private String question(JsonNode found, String key) {
    return "Delete %s%,d keys with %,d bytes below kv:%s?"
        .formatted(
            isOnlyHeld ? "the held values of " : "",
            found.path("keys").asLong(),
            found.path("bytes").asLong(),
            key);
  }
}
