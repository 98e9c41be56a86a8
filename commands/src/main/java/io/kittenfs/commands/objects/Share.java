package io.kittenfs.commands.objects;

import io.kittenfs.api.SignedUrl;
import io.kittenfs.cli.TimeSpan;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.http.request.KeyPath;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a URL with which one key can be read without a token. */
@Command(
    name = "share",
    description = "Prints a URL that lets anyone read an object for some time.")
public final class Share extends ClientCommand {
  private static final Duration CLOCK_SKEW_TOLERANCE = Duration.ofMinutes(1);

  @Parameters(paramLabel = "kv:KEY", description = "Such as kv:photos/cat.jpg.")
  private String keyArgument;

  @Option(
      names = "--for",
      converter = TimeSpan.class,
      paramLabel = "TIME",
      defaultValue = "7d",
      showDefaultValue = Visibility.ALWAYS,
      description = "How long the URL is valid, such as 10m, 12h or 30d.")
  private Duration validity;

  public Share(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    String key = keyOrFolder(keyArgument);
    if (key.endsWith("/")) {
      throw usageError("A folder has no URL. Share its objects one by one.");
    }
    // Fails if the key is missing, because its URL would be useless.
    keys.send("HEAD", key).close();
    SignedUrl signed;
    try {
      signed = keys.withClient(client -> client.sign("GET", key, validity));
    } catch (CommandFailure e) {
      boolean isPublic = e.hasStatusOf(ErrorCode.UNAUTHENTICATED);
      if (keys.hasToken() || !(isPublic || e.hasStatusOf(ErrorCode.CONFLICT))) {
        throw e;
      }
      // The key can be read without a token, so anyone can read it.
      out().println(keys.urlOnLastAnsweringNode(KeyPath.target(key)));
      messages()
          .println(
              isPublic
                  ? "This object is public: the URL works as long as it is. For one that expires, set KITTEN_TOKEN."
                  : "This store has no secret: the URL never expires, and works wherever the store can be reached.");
      return ExitCode.OK;
    }
    out().println(signed.url());
    Instant end = signed.expiresAt();
    if (end.plus(CLOCK_SKEW_TOLERANCE).isBefore(context().clock().instant().plus(validity))) {
      messages()
          .println(
              "The URL works only until "
                  + Display.timeInSeconds(end)
                  + ", when your token expires.");
    }
    return ExitCode.OK;
  }
}
