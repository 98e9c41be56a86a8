package io.kittenfs.commands.selection;

import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import java.io.IOException;
import java.util.Optional;

/** Hints for a name under which a command has found no object, but which is that of a folder. */
public record FolderHints(RemoteKeys keys) {
  /** Adds a hint to the failure of a command that takes only objects, if none was found. */
  public CommandFailure suggestList(String name, CommandFailure failure) {
    String folder = RemoteKeys.folder(name);
    return failure.exitCode() == CommandFailure.NOT_FOUND && hasEntries(folder, false)
        ? failure.withHint(
            "`kittenfs ls %s` lists the folder of that name."
                .formatted(ClientCommand.printable(ClientCommand.quoted("kv:" + folder))))
        : failure;
  }

  /** Adds {@link #missingSlash} to the failure of a command, if no object was found. */
  public CommandFailure suggestSlash(String name, CommandFailure failure) {
    return failure.exitCode() == CommandFailure.NOT_FOUND
        ? missingSlash(name).map(failure::withHint).orElse(failure)
        : failure;
  }

  /** The hint of a command that also takes folders; empty unless a slash makes the name one. */
  public Optional<String> missingSlash(String name) {
    return name.endsWith("/") || !hasEntries(name + "/", true)
        ? Optional.empty()
        : Optional.of(
            "For the folder of that name, add a slash: kv:" + ClientCommand.printable(name) + "/");
  }

  private boolean hasEntries(String folder, boolean includesDeleted) {
    try {
      return includesDeleted ? new KeyVersions(keys).hasAny(folder) : !keys.isEmpty(folder);
    } catch (IOException e) {
      // The token may lack the right to list. The command then reports its failure without a hint.
      return false;
    }
  }
}
