package io.kittenfs.commands.selection;

import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.BucketName;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;

/**
 * Tells a source that is missing from one that is empty. The whole store and a bucket can be empty.
 * Any other folder exists only while it has objects.
 */
public record Sources(RemoteKeys keys) {

  /** Fails unless a folder exists. */
  public void requireFolder(String folder) throws IOException {
    if (!folder.isEmpty() && !keys.hasAny(folder, any -> true)) {
      requireMayBeEmpty(folder);
    }
  }

  /** Fails unless a prefix under which nothing was found is the whole store or a bucket. */
  public void requireMayBeEmpty(String prefix) throws IOException {
    String name = prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix;
    if (!prefix.isEmpty() && !hasBucket(name)) {
      CommandFailure nothing = CommandFailure.nothingUnder(ClientCommand.printable(prefix));
      throw BucketName.isValid(name)
          ? new CommandFailure(
              "%s Check its name, or create the bucket with `kittenfs bucket create %s`."
                  .formatted(nothing.getMessage(), name),
              nothing.exitCode())
          : nothing;
    }
  }

  private boolean hasBucket(String name) throws IOException {
    if (!BucketName.isValid(name)) {
      return false;
    }
    try {
      var _ =
          keys.askWithRetries(Call.of("GET", KvProtocol.BUCKETS_ROUTE + "/" + name), Void.class);
      return true;
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.NOT_FOUND) || e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        return false;
      }
      throw e;
    }
  }
}
