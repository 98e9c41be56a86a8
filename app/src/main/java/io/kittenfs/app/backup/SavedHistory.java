package io.kittenfs.app.backup;

import io.kittenfs.api.VersionEntry;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.KeyVersions;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.GivenVersion;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/** Saves the old versions, the delete markers and the held values of a backup. Not thread-safe. */
final class SavedHistory {
  private static final String NAME = "this backup";

  private final RemoteKeys keys;
  private final String folder;
  private final Predicate<String> isWanted;
  private final Optional<Archive> since;
  private final FailureLog failures;
  private long bytes;
  private long versions;
  private long held;
  private long heldLeftOut;

  /**
   * @param since its values are left out
   */
  SavedHistory(
      RemoteKeys keys,
      String folder,
      Predicate<String> isWanted,
      Optional<Archive> since,
      FailureLog failures) {
    this.keys = keys;
    this.folder = folder;
    this.isWanted = isWanted;
    this.since = since;
    this.failures = failures;
  }

  /**
   * Lists all anew, and saves the values that neither the runs so far nor the earlier backup have.
   */
  void run(ArchiveWriter archive, int number, KeyList soFar, KeyList next) throws IOException {
    versions = 0;
    held = 0;
    heldLeftOut = 0;
    try (KeyList.Reader known = soFar.open();
        KeyList.Reader before =
            since.isPresent() ? since.get().list(Part.HISTORY) : new KeyList(NAME).open();
        ReadAhead steps = new ReadAhead(keys)) {
      new KeyVersions(keys)
          .history(folder, Map.of("former", "true"))
          .filter(entry -> isWanted.test(entry.key()) && belongsHere(entry))
          .forEach(
              entry -> {
                Line line = Line.of(entry);
                if (!line.hasValue() || known.has(line) || before.has(line)) {
                  steps.add(() -> add(next, line));
                } else {
                  steps.add(
                      Call.ofVersion("GET", entry.key(), entry.version()),
                      entry.value().size(),
                      request -> save(archive, number, line, request, next));
                }
              });
      steps.finish();
    }
  }

  /** The present value is in another part, and what undo keeps without holding it in none. */
  private static boolean belongsHere(VersionEntry entry) {
    return entry.kind() == VersionEntry.Kind.UNDO
        ? entry.held()
        : entry.kind() == VersionEntry.Kind.MARKER || !entry.latest();
  }

  private void add(KeyList list, Line line) throws IOException {
    list.add(line);
    held += line.is(GivenVersion.Kind.HELD) ? 1 : 0;
    versions += line.is(GivenVersion.Kind.VERSION) ? 1 : 0;
  }

  private void save(
      ArchiveWriter archive, int number, Line line, ReadAhead.Request request, KeyList list)
      throws IOException {
    try (Value value = request.open()) {
      archive.add(Part.HISTORY.run(number), line, value);
      bytes += value.size();
      add(list, line);
    } catch (CommandFailure e) {
      if (e.concernsAllKeys()) {
        throw e;
      }
      if (!e.is(ErrorCode.NOT_FOUND)) {
        failures.add(RestoreRun.name(line, Part.HISTORY), e);
      } else if (line.is(GivenVersion.Kind.HELD) && (heldLeftOut > 0 || isStillListed(line))) {
        heldLeftOut++;
      }
    }
  }

  /** Then the token may not read it. Otherwise it was removed meanwhile. */
  private boolean isStillListed(Line line) throws IOException {
    LongAdder found = new LongAdder();
    new KeyVersions(keys)
        .historyOf(line.key().text())
        .filter(entry -> entry.version().equals(line.id()))
        .forEach(entry -> found.increment());
    return found.sum() > 0;
  }

  long bytes() {
    return bytes;
  }

  long versions() {
    return versions;
  }

  long held() {
    return held;
  }

  /** How many held values the token may not read. */
  long heldLeftOut() {
    return heldLeftOut;
  }
}
