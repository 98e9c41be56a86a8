package io.kittenfs.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.cli.TimeSpan;
import io.kittenfs.http.request.KeyPath;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a URL with which one key can be read without a token. */
@Command(name = "share", description = "Prints a URL that lets anyone read a key for some time.")
public final class Share extends ClientCommand {

  @Parameters(paramLabel = "kv:KEY", description = "Such as kv:photos/cat.jpg.")
  private String place;

  @Option(
      names = "--for",
      converter = TimeSpan.class,
      paramLabel = "TIME",
      defaultValue = "7d",
      showDefaultValue = Visibility.ALWAYS,
      description = "How long the URL is valid, such as 10m, 12h or 30d.")
  private Duration time;

  public Share(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    // Fails if the key is missing, because its URL would be useless.
    if (key(place).endsWith("/")) {
      throw wrong("A folder has no URL. Share its keys one by one.");
    }
    keys.send("HEAD", key(place)).close();
    if (!keys.hasToken()) {
      // The key can be read without a token, so anyone can read it.
      out().println(keys.liveUrl(KeyPath.target(key(place))));
      messages()
          .println(
              "This cluster has no secret: the URL never expires, and works wherever the cluster"
                  + " can be reached.");
      return ExitCode.OK;
    }
    JsonNode signed =
        keys.post(
            "/kv:sign", Map.of("key", key(place), "method", "GET", "ttl", time.toSeconds() + "s"));
    out().println(keys.liveUrl(signed.path("url").asText()));
    return ExitCode.OK;
  }
}
