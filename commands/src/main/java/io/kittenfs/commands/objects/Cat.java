package io.kittenfs.commands.objects;

import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StandardOutput;
import io.kittenfs.commands.selection.FolderHints;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints values. */
@Command(name = "cat", description = "Prints objects, one after another.")
public final class Cat extends ClientCommand {
  @Parameters(arity = "1..*", paramLabel = "kv:KEY", description = "Such as kv:notes.txt.")
  private List<String> keyArguments;

  @Option(
      names = "--version-id",
      paramLabel = "ID",
      description = "Print this version of one object; ls --versions shows the ids.")
  private String version;

  public Cat(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (version != null && keyArguments.size() > 1) {
      throw usageError("--version-id is for one object.");
    }
    FailureLog failures = new FailureLog(messages());
    for (String key : keyArguments.stream().map(this::keyOrFolder).toList()) {
      try (Value value =
          keys.send(
              version == null ? Call.ofKey("GET", key) : Call.ofVersion("GET", key, version))) {
        RemoteKeys.copy(value, new StandardOutput());
      } catch (CommandFailure e) {
        failures.add("kv:" + key, new FolderHints(keys).suggestList(key, e));
      }
    }
    return failures.exitCode();
  }
}
