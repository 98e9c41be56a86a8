package io.kittenfs.app.client;

import io.kittenfs.client.Value;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints values. */
@Command(name = "cat", description = "Prints the values of keys, one after another.")
public final class Cat extends ClientCommand {
  @Parameters(arity = "1..*", paramLabel = "kv:KEY", description = "Such as kv:notes.txt.")
  private List<String> places;

  public Cat(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    FailureLog failures = new FailureLog(messages());
    for (String key : places.stream().map(this::keyOrFolder).toList()) {
      try (Value value = keys.send("GET", key)) {
        RemoteKeys.copy(value, new StandardOutput());
      } catch (CommandFailure e) {
        failures.add("kv:" + key, e);
      }
    }
    return failures.exitCode();
  }
}
