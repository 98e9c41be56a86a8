package io.kittenfs.app.client;

import io.kittenfs.api.VersionEntry;
import io.kittenfs.client.internal.Call;
import io.kittenfs.wire.FolderTotals;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * Removes the versions of a key or a folder that are not present: {@code kittenfs rm
 * --old-versions}.
 */
record OldVersions(ClientCommand command, RemoteKeys keys, boolean isSure, boolean isDryRun) {

  /** Returns whether there were any. Fails if some stay. */
  boolean remove(String place) throws IOException {
    if (isDryRun) {
      return preview(place);
    }
    Call call =
        Call.of("DELETE", KvProtocol.VERSIONS).with(place.endsWith("/") ? "prefix" : "key", place);
    FolderTotals found = keys.ask(call.with("dry_run", true), FolderTotals.class);
    if (found.keys() == 0) {
      return false;
    }
    if (!isSure
        && !command.isConfirmed(
            "Destroy %,d old versions and delete markers with %,d bytes of kv:%s? Present objects stay, but deleted ones cannot come back."
                .formatted(found.keys(), found.bytes(), ClientCommand.printable(place)))) {
      throw new CommandFailure("Nothing was deleted.");
    }
    FolderTotals done = keys.changeMany(call);
    command.messages().printf("Removed %,d old versions and delete markers.%n", done.deleted());
    if (done.locked() > 0) {
      throw new CommandFailure(
          "%,d old versions stay, because they are locked or held. If a token was stolen, `kittenfs purge-token TOKEN --since TIME` on the machine destroys all that it has stored since then."
              .formatted(done.locked()));
    }
    return true;
  }

  private boolean preview(String place) throws IOException {
    KeyVersions versions = new KeyVersions(keys);
    LongAdder found = new LongAdder();
    (place.endsWith("/")
            ? versions.history(place, Map.of("former", "true"))
            : versions.historyOf(place))
        .filter(
            entry ->
                entry.kind() != VersionEntry.Kind.UNDO
                    && !(entry.latest() && entry.value() != null))
        .forEach(
            entry -> {
              found.increment();
              Selection.would(
                  command,
                  "delete",
                  "version "
                      + entry.version()
                      + " of kv:"
                      + entry.key()
                      + (entry.lock() != null || entry.held()
                          ? ", unless it is still locked or held"
                          : ""));
            });
    return found.sum() > 0;
  }
}
