package io.kittenfs.app.client;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.client.internal.Call;
import io.kittenfs.model.Gap;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.WireName;
import io.kittenfs.wire.FolderTotals;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.ExitCode;

/** Puts a key or a folder back to how it was at a time: {@code kittenfs undo --at}. */
record UndoToTime(ClientCommand command, RemoteKeys keys, Selection selection, Since at) {

  /**
   * What became of the keys.
   *
   * @param lost those that stay, because their state of that time is unknown
   * @param overtaken those that stay, because others have changed them meanwhile
   */
  record Totals(long restored, long deleted, long lost, long overtaken, List<Gap> gaps) {}

  private enum Action {
    RESTORE,
    DELETE,
    LEAVE
  }

  /**
   * A key that is not known to be as it was.
   *
   * @param then null if the list of that time lacks it
   * @param present null if it has no value now
   */
  private record Difference(String key, VersionEntry then, ListingEntry present) {
    Action action(PastKeys past) {
      if (then == null) {
        return past.isUnknown(key) ? Action.LEAVE : Action.DELETE;
      }
      return then.value() == null ? Action.LEAVE : Action.RESTORE;
    }
  }

  /** Returns the exit code. */
  int run(String place, boolean isSure) throws IOException {
    KeyVersions versions = new KeyVersions(keys);
    // Fixed now, since a question may take long.
    UndoToTime fixed = new UndoToTime(command, keys, selection, new Since(time().toString()));
    if (!isSure && !selection.isDryRun()) {
      fixed.confirm(place, versions.isUndoOff().orElse(false));
    }
    FailureLog unknown = new FailureLog(command.messages());
    Totals totals =
        selection.needsNames() || !place.endsWith("/")
            ? fixed.byName(place, true, unknown)
            : (command.context().isAtTerminal().getAsBoolean() ? fixed : this)
                .atOnce(place, unknown);
    if (totals.equals(new Totals(0, 0, 0, 0, List.of()))
        && (place.endsWith("/")
            ? !versions.hasAny(place)
            : versions.first(place, Map.of()).isEmpty())) {
      throw CommandFailure.nothingUnder(place);
    }
    PastKeys.report(totals.gaps(), unknown);
    report(totals);
    if (place.endsWith("/")) {
      new ChangedSettings(command, keys).report(place, fixed.time());
    }
    return totals.lost() + totals.overtaken() + totals.gaps().size() > 0
        ? ExitCode.SOFTWARE
        : ExitCode.OK;
  }

  private Instant time() {
    return at.time(command.context().clock());
  }

  /** Scripts are asked only if the deletions would be final. */
  private void confirm(String place, boolean isUndoOff) throws IOException {
    Optional<String> question = Optional.empty();
    if (isUndoOff) {
      question =
          Optional.of(
              "Undo is off, so in a bucket without versions this deletes newer objects for good. Go on?");
    } else if (place.endsWith("/") && command.context().isAtTerminal().getAsBoolean()) {
      PastKeys past = new PastKeys(keys, time());
      LongSummaryStatistics sizes = new LongSummaryStatistics();
      differences(past, place)
          .filter(key -> key.action(past) == Action.DELETE)
          .forEach(key -> sizes.accept(key.present().size()));
      question =
          Optional.of(
                  "Delete %,d objects with %,d bytes below kv:%s that did not exist then?"
                      .formatted(sizes.getCount(), sizes.getSum(), ClientCommand.printable(place)))
              .filter(any -> sizes.getCount() > 0);
    }
    if (question.isPresent() && !command.isConfirmed(question.get())) {
      throw new CommandFailure("Nothing was changed.");
    }
  }

  private void report(Totals totals) {
    if (!selection.isDryRun()) {
      command
          .messages()
          .printf(
              "Restored %,d objects, and deleted %,d that did not exist then.%n",
              totals.restored(), totals.deleted());
    }
    if (totals.lost() > 0) {
      command
          .messages()
          .printf(
              "Left as they are: %,d whose state of that time is no longer kept.%n", totals.lost());
    }
    if (totals.overtaken() > 0) {
      command
          .messages()
          .printf(
              "Not restored: %,d that others changed meanwhile. Stop those writers, and repeat this.%n",
              totals.overtaken());
    }
  }

  private Totals atOnce(String folder, FailureLog unknown) throws IOException {
    FolderTotals totals =
        keys.changeMany(Call.of("POST", "/kv:undo").with("prefix", folder).with("at", at.text()));
    if (totals.lost() > 0) {
      PastKeys past = new PastKeys(keys, time());
      differences(past, folder)
          .filter(key -> key.action(past) == Action.LEAVE)
          .forEach(key -> name(key, unknown));
    }
    return new Totals(
        totals.restored(),
        Objects.requireNonNullElse(totals.deleted(), 0L),
        totals.lost(),
        totals.overtaken(),
        totals.gaps());
  }

  private static void name(Difference left, FailureLog unknown) {
    unknown.add(
        "kv:" + left.key(),
        left.then() == null ? "it is unknown whether it existed then" : PastKeys.LOST);
  }

  /**
   * Does what the cluster would, for the keys that are selected.
   *
   * @param deletesNewer whether keys go that did not exist then
   */
  Totals byName(String place, boolean deletesNewer, FailureLog unknown) throws IOException {
    PastKeys past = new PastKeys(keys, time());
    KeyChanges restores = new KeyChanges(keys);
    KeyChanges deletions = new KeyChanges(keys);
    Multiset<Action> planned = HashMultiset.create();
    differences(past, place)
        .filter(key -> deletesNewer || key.then() != null)
        .forEach(
            key -> {
              Action action = key.action(past);
              planned.add(action);
              if (action == Action.LEAVE) {
                name(key, unknown);
              } else if (selection.isDryRun()) {
                Selection.would(command, WireName.of(action), "kv:" + key.key());
              } else if (action == Action.DELETE) {
                deletions.delete(key.present());
              } else {
                restores.undo(
                    key.key(),
                    Optional.ofNullable(key.present()).map(ListingEntry::etag),
                    Optional.of(key.then().version()));
              }
            });
    long restored = selection.isDryRun() ? planned.count(Action.RESTORE) : restores.finish();
    long deleted = selection.isDryRun() ? planned.count(Action.DELETE) : deletions.finish();
    long lost = planned.count(Action.LEAVE);
    return new Totals(
        restored,
        deleted,
        lost,
        planned.size() - lost - restored - deleted,
        past.gaps().stream()
            .filter(gap -> !selection.excludes(gap.prefix(), place) || gap.prefix().equals(place))
            .toList());
  }

  /** Reads both lists to their ends first, so all gaps are known by the first key. */
  private Sequence<Difference> differences(PastKeys past, String place) {
    KeyVersions versions = new KeyVersions(keys);
    boolean isFolder = place.endsWith("/");
    Sequence<Difference> all =
        visitor -> {
          try (SortedSpool<Difference> halves =
              new SortedSpool<>(
                  Difference.class,
                  Comparator.comparing(Difference::key, KeyLookup.ORDER)
                      .thenComparing(half -> half.present() != null))) {
            (isFolder ? past.below(place) : Sequence.of(past.find(place)))
                .forEach(entry -> halves.add(new Difference(entry.key(), entry, null)));
            (isFolder
                    ? versions.present(place)
                    : Sequence.of(versions.lookUpPresent(place).find(place)))
                .forEach(value -> halves.add(new Difference(value.key(), null, value)));
            join(halves, visitor);
          }
        };
    return all.filter(
        key ->
            (key.then() == null || !key.then().latest())
                && !selection.excludes(key.key(), place)
                && !InternalKeys.isMirrorState(Key.of(key.key()))
                && !InternalKeys.isOfUpload(Key.of(key.key())));
  }

  /** Passes on each key once, with its entries of both lists. */
  private static void join(
      SortedSpool<Difference> halves, Sequence.Visitor<? super Difference> visitor)
      throws IOException {
    AtomicReference<Difference> waiting = new AtomicReference<>();
    halves.forEach(
        half -> {
          Difference last = waiting.getAndSet(half);
          if (last != null && last.key().equals(half.key())) {
            waiting.set(new Difference(half.key(), last.then(), half.present()));
          } else if (last != null) {
            visitor.visit(last);
          }
        });
    Sequence.of(Optional.ofNullable(waiting.get())).forEach(visitor);
  }
}
