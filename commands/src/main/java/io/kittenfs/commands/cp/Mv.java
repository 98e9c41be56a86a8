package io.kittenfs.commands.cp;

import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.PatternCheck;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Moves keys and folders within the cluster. */
@Command(
    name = "mv",
    description = {
      "Moves an object or folder within the store: kittenfs mv kv:dump.part kv:dump",
      "First names what else changes, such as objects that are replaced or become public.",
      "At a terminal, it asks before objects become public or shared, unless you add --yes.",
      "Then copies each object, and deletes the original unless it has changed meanwhile.",
      "An object keeps its timestamps, unless it replaces a newer object or your token has the safe_write right."
    })
public final class Mv extends ClientCommand {
  @Parameters(
      arity = "2..*",
      paramLabel = "kv:FROM... kv:TO",
      hideParamSyntax = true,
      description =
          "A folder's objects go below TO. An object keeps its name if TO ends in a slash.")
  private List<String> sourcesAndTarget;

  @Mixin private CopyFlags flags;

  public Mv(CommandContext context) {
    super(context);
  }

  @Override
  protected boolean isPatient() {
    return true;
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (!sourcesAndTarget.stream().allMatch(ClientCommand::isRemote)) {
      throw usageError("All arguments begin with kv:. For local files, use kittenfs cp.");
    }
    new PatternCheck(this, keys, flags.selection())
        .requireRelativePatterns(sourcesAndTarget.subList(0, sourcesAndTarget.size() - 1));
    return new RemoteCopies(this, keys, flags, true)
        .run(sourcesAndTarget, keys::walk, new FailureLog(messages()));
  }
}
