package io.kittenfs.app.cp;

import com.google.common.base.Strings;
import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.KeyVersions;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The place in the cluster to which {@code cp} or {@code mv} writes. A token that may not list is
 * spared the checks that need a list.
 *
 * @param to the key or folder that the user has named
 * @param isSure whether {@code --yes} was given
 */
record TargetKeys(ClientCommand command, RemoteKeys keys, String to, boolean isSure) {
  /** Reads an argument; {@code kv:} alone is the top. */
  static TargetKeys of(ClientCommand command, RemoteKeys keys, String place, boolean isSure)
      throws IOException {
    String to = ClientCommand.key(place).isEmpty() ? "" : command.keyOrFolder(place);
    if (to.startsWith("//") && !isSure) {
      throw command.wrong("Write kv:KEY without //. For keys that do begin so, add --yes.");
    }
    if (!isSure) {
      command.requireNoEmptyName(keys, to);
    }
    return new TargetKeys(command, keys, to, isSure);
  }

  /** Whether a single value keeps its name, and goes below this place. */
  boolean isFolder() {
    return to.equals(RemoteKeys.folder(to));
  }

  /** For a single value: refuses a folder whose slash was forgotten. */
  void requireNoFolderOfThatName() throws IOException {
    try {
      if (!isFolder() && !isSure && !keys.isEmpty(to + "/") && keys.find(to).isEmpty()) {
        throw command.wrong(
            "kv:%1$s is a folder. Write kv:%1$s/ to put the value into it, or add --yes for a key beside it."
                .formatted(ClientCommand.printable(to)));
      }
    } catch (CommandFailure e) {
      if (!e.is(ErrorCode.FORBIDDEN)) {
        throw e;
      }
    }
  }

  /**
   * Asks before values are overwritten that undo could not bring back. Returns the transfers that
   * may run; the others have failed.
   *
   * @param target the key that a transfer writes
   */
  <T extends Transfers.Transfer> List<T> confirmed(
      List<T> transfers, Function<T, String> target, FailureLog failures) throws IOException {
    Map<String, T> below = new LinkedHashMap<>();
    transfers.forEach(transfer -> below.put(target.apply(transfer), transfer));
    // The user has named this one.
    below.remove(to);
    if (isSure || below.isEmpty()) {
      return transfers;
    }
    String prefix = below.keySet().stream().reduce(Strings::commonPrefix).orElseThrow();
    Map<String, T> losses = new LinkedHashMap<>();
    for (String key : unprotected(prefix)) {
      if (below.containsKey(key) && below.get(key).isNeeded()) {
        losses.put(key, below.get(key));
      }
    }
    if (losses.isEmpty()
        || command.isConfirmed(
            "Overwrite %,d values that undo cannot bring back, such as kv:%s?"
                .formatted(
                    losses.size(), ClientCommand.printable(losses.keySet().iterator().next())))) {
      return transfers;
    }
    for (String key : losses.keySet()) {
      failures.add(
          "kv:" + key, "not overwritten, because undo could not bring it back. Add --yes.");
    }
    return transfers.stream()
        .filter(transfer -> !losses.containsKey(target.apply(transfer)))
        .toList();
  }

  private List<String> unprotected(String prefix) throws IOException {
    try {
      return new KeyVersions(keys).unprotected(prefix);
    } catch (CommandFailure e) {
      if (e.is(ErrorCode.FORBIDDEN)) {
        return List.of();
      }
      throw e;
    }
  }
}
