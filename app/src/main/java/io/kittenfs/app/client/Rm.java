package io.kittenfs.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.wire.KvProtocol;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Map;
import okhttp3.HttpUrl;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a key, or all keys of a folder. */
@Command(
    name = "rm",
    description =
        "Deletes a key. If it ends in a slash, deletes all keys below it after confirmation."
            + " kittenfs undo brings them back for a day.")
public final class Rm extends ClientCommand {
  @Parameters(paramLabel = "kv:KEY", description = "Such as kv:photos/cat.jpg, or kv:photos/.")
  private String place;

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

  public Rm(Map<String, String> environment) {
    super(environment);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    String key = keyOrFolder(place);
    if (!key.endsWith("/")) {
      if (since != null || isOnlyHeld) {
        throw wrong("--since and --held are for folders, which end in a slash.");
      }
      try {
        keys.send("DELETE", url(keys).addQueryParameter("key", key)).close();
      } catch (CommandFailure e) {
        throw e.exitCode() == CommandFailure.NOT_FOUND
            ? new CommandFailure(
                e.getMessage() + " To delete all keys below it: kv:" + key + "/",
                CommandFailure.NOT_FOUND)
            : e;
      }
      return ExitCode.OK;
    }
    HttpUrl below = url(keys).addQueryParameter("prefix", key).build();

    JsonNode found = keys.ask("DELETE", below.newBuilder().addQueryParameter("dry_run", "true"));
    if (found.path("keys").asLong() == 0) {
      throw new CommandFailure("There is nothing below kv:" + key + ".", CommandFailure.NOT_FOUND);
    }
    if (!isSure && !isConfirmed(found, key)) {
      messages().println("Nothing was deleted.");
      return CommandFailure.FAILED;
    }
    if (keys.changeMany("DELETE", below.newBuilder(), "deleted") == 0 && isOnlyHeld) {
      throw new CommandFailure("Nothing is held below kv:" + key + ".", CommandFailure.NOT_FOUND);
    }
    return ExitCode.OK;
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

  private boolean isConfirmed(JsonNode found, String key) throws IOException {
    messages()
        .printf(
            "Delete %s%,d keys with %,d bytes below kv:%s? [y/N] ",
            isOnlyHeld ? "the held values of up to " : "",
            found.path("keys").asLong(),
            found.path("bytes").asLong(),
            key);
    messages().flush();
    String answer =
        new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())).readLine();
    return answer != null && answer.strip().toLowerCase(Locale.ROOT).startsWith("y");
  }
}
