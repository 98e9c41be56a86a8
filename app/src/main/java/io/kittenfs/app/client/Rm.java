package io.kittenfs.app.client;

import com.fasterxml.jackson.databind.JsonNode;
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

  public Rm(Map<String, String> environment) {
    super(environment);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    String key = keyOrFolder(place);
    if (!key.endsWith("/")) {
      try {
        keys.send("DELETE", key).close();
      } catch (CommandFailure e) {
        throw e.exitCode() == CommandFailure.NOT_FOUND
            ? new CommandFailure(
                e.getMessage() + " To delete all keys below it: kv:" + key + "/",
                CommandFailure.NOT_FOUND)
            : e;
      }
      return ExitCode.OK;
    }
    HttpUrl below = keys.url("/kv").addQueryParameter("prefix", key).build();

    JsonNode found = keys.ask("DELETE", below.newBuilder().addQueryParameter("dry_run", "true"));
    if (found.path("keys").asLong() == 0) {
      throw new CommandFailure("There is nothing below kv:" + key + ".", CommandFailure.NOT_FOUND);
    }
    if (!isSure && !isConfirmed(found, key)) {
      messages().println("Nothing was deleted.");
      return CommandFailure.FAILED;
    }
    keys.changeMany("DELETE", below.newBuilder(), "deleted");
    return ExitCode.OK;
  }

  private boolean isConfirmed(JsonNode found, String key) throws IOException {
    messages()
        .printf(
            "Delete %,d keys with %,d bytes below kv:%s? [y/N] ",
            found.path("keys").asLong(), found.path("bytes").asLong(), key);
    messages().flush();
    String answer =
        new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())).readLine();
    return answer != null && answer.strip().toLowerCase(Locale.ROOT).startsWith("y");
  }
}
