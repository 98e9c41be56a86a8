package io.kittenfs.app.client;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.client.internal.Call;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.wire.FolderTotals;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import picocli.CommandLine.ExitCode;

/** Puts a key or a folder back to how it was at a time: {@code kittenfs undo --at}. */
record UndoToTime(ClientCommand command, RemoteKeys keys, Selection selection, Since at) {

  /** Returns the exit code. */
  int run(String place, boolean isSure) throws IOException {
    KeyVersions versions = new KeyVersions(keys);
    if (!isSure
        && !selection.isDryRun()
        && versions.isUndoOff().orElse(false)
        && !command.isConfirmed(
            "Undo is off, so in a bucket without versions this deletes newer keys for good. Go on?")) {
      throw new CommandFailure("Nothing was changed.");
    }
    if (place.endsWith("/") ? !versions.hasAny(place) : versions.first(place, Map.of()).isEmpty()) {
      throw CommandFailure.nothingUnder(place);
    }
    FolderTotals totals =
        selection.needsNames() || !place.endsWith("/")
            ? byName(place, true)
            : keys.changeMany(
                Call.of("POST", "/kv:undo").with("prefix", place).with("at", at.text()));
    if (!selection.isDryRun()) {
      command
          .messages()
          .printf(
              "Restored %,d keys, and deleted %,d that did not exist then.%n",
              totals.restored(), Objects.requireNonNullElse(totals.deleted(), 0L));
    }
    if (totals.lost() > 0) {
      command
          .messages()
          .printf(
              "Not restored: %,d whose value of that time is no longer kept. kittenfs ls -r --at names them.%n",
              totals.lost());
    }
    if (totals.overtaken() > 0) {
      command
          .messages()
          .printf(
              "Not restored: %,d that others changed meanwhile. Stop those writers, and repeat this.%n",
              totals.overtaken());
    }
    return totals.lost() + totals.overtaken() > 0 ? ExitCode.SOFTWARE : ExitCode.OK;
  }

  /**
   * Does what the cluster would, for the keys that are selected.
   *
   * @param deletesNewer whether keys go that did not exist then
   */
  FolderTotals byName(String place, boolean deletesNewer) throws IOException {
    KeyVersions versions = new KeyVersions(keys);
    Map<String, String> then = Map.of("at", at.time(command.context().clock()).toString());
    boolean isFolder = place.endsWith("/");
    Predicate<String> isWanted =
        key ->
            !selection.excludes(key, place)
                && !InternalKeys.isMirrorState(Key.of(key))
                && !InternalKeys.isOfUpload(Key.of(key));
    Sequence<VersionEntry> past =
        isFolder ? versions.history(place, then) : Sequence.of(versions.first(place, then));
    KeyLookup present = versions.lookUpPresent(place);
    KeyChanges restores = new KeyChanges(keys);
    LongAdder wanted = new LongAdder();
    LongAdder lost = new LongAdder();
    try (SortedSpool<Use> uses =
        new SortedSpool<>(
            Use.class,
            Comparator.comparing(Use::key, KeyLookup.ORDER)
                .thenComparing(use -> use.present() != null))) {
      past.filter(entry -> isWanted.test(entry.key()))
          .forEach(
              entry -> {
                uses.add(new Use(entry.key(), null));
                if (entry.value() == null) {
                  lost.increment();
                } else if (!entry.latest()) {
                  wanted.increment();
                  restore(entry, present, restores);
                }
              });
      long restored = restores.finish();

      KeyChanges deletions = new KeyChanges(keys);
      if (deletesNewer) {
        (isFolder
                ? versions.present(place)
                : Sequence.of(versions.lookUpPresent(place).find(place)))
            .filter(value -> isWanted.test(value.key()))
            .forEach(value -> uses.add(new Use(value.key(), value)));
        wanted.add(deleteNewer(uses, deletions));
      }
      long deleted = deletions.finish();
      return selection.isDryRun()
          ? new FolderTotals(wanted.sum(), 0, 0, lost.sum(), 0, 0L, wanted.sum())
          : new FolderTotals(
              wanted.sum(), 0, 0, lost.sum(), wanted.sum() - restored - deleted, deleted, restored);
    }
  }

  /**
   * A key in one of the two lists.
   *
   * @param present null in the list of the earlier time
   */
  private record Use(String key, ListingEntry present) {}

  private void restore(VersionEntry then, KeyLookup present, KeyChanges changes)
      throws IOException {
    if (selection.isDryRun()) {
      Selection.would(command, "restore", "kv:" + then.key());
    } else {
      changes.undo(
          then.key(),
          present.find(then.key()).map(ListingEntry::etag),
          Optional.of(then.version()));
    }
  }

  /**
   * Returns how many keys are only in the later list, whose entries follow those of the earlier
   * one.
   */
  private long deleteNewer(SortedSpool<Use> uses, KeyChanges changes) throws IOException {
    AtomicReference<String> last = new AtomicReference<>();
    LongAdder count = new LongAdder();
    uses.forEach(
        use -> {
          if (!use.key().equals(last.getAndSet(use.key())) && use.present() != null) {
            count.increment();
            if (selection.isDryRun()) {
              Selection.would(command, "delete", "kv:" + use.key());
            } else {
              changes.delete(use.present());
            }
          }
        });
    return count.sum();
  }
}
