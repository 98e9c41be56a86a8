package io.kittenfs.commands.backup;

import com.google.common.io.Closer;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.internal.KeyPage;
import io.kittenfs.client.Value;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.TempFiles;
import io.kittenfs.commands.readahead.PagesAhead;
import io.kittenfs.commands.readahead.ReadAhead;
import io.kittenfs.commands.selection.ExcludePattern;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads a cluster for one backup. A key that is renamed may move to a position that the listing has
 * passed, so the keys are listed again until nothing is new. The feed would report the same
 * changes, but it either forgets deletions, or makes the cluster keep the names of deleted keys.
 * Not thread-safe.
 */
final class BackupRun {
  /** Limits the passes over the keys, because a busy cluster always has something new. */
  private static final int MAX_RUNS = 4;

  private static final String NAME_IN_MESSAGES = "this backup";

  private final RemoteKeys keys;
  private final String folder;
  private final boolean lacksDisks;
  private final Selection selection;
  private final Optional<Archive> earlierBackup;
  private final FailureLog failures;
  private final TempFiles tempFiles;
  private final SavedHistory history;
  private final Exclusions exclusions;
  private final List<String> omissions = new ArrayList<>();

  private long savedObjectCount;
  private long bytes;
  private long unchangedObjectCount;

  /** How many values have been requested so far. */
  private long requestedValueCount;

  /**
   * @param earlierBackup an earlier backup, whose values are left out
   */
  BackupRun(
      BackupSource source,
      Selection selection,
      Optional<Archive> earlierBackup,
      FailureLog failures,
      TempFiles tempFiles) {
    this.tempFiles = tempFiles;
    this.keys = source.keys();
    this.folder = source.folder();
    this.lacksDisks = source.isPartial();
    this.selection = selection;
    this.earlierBackup = earlierBackup;
    this.failures = failures;
    this.exclusions = new Exclusions(selection, folder);
    this.history =
        new SavedHistory(
            keys,
            folder,
            key -> !selection.excludes(key, folder),
            exclusions,
            earlierBackup,
            failures);
  }

  /**
   * Passes each key whose value {@link #write} would save to {@code keyConsumer}, and saves
   * nothing.
   */
  void preview(Consumer<String> keyConsumer) throws IOException {
    try (KeyList.Reader before = openEarlierList()) {
      list(
          1,
          (line, size) -> {
            if (isInEarlierBackup(before, line)) {
              unchangedObjectCount += line.objectCount();
            } else {
              savedObjectCount += line.objectCount();
              keyConsumer.accept(line.key().text());
            }
          });
    }
  }

  /** Writes the whole backup. */
  Manifest write(ArchiveWriter archive, Instant startedAt) throws IOException {
    try (Closer lists = Closer.create()) {
      KeyList present = newList(lists);
      savePass(archive, 1, newList(lists), present);
      // Save the history before the next pass over the keys. If undo brings a held value back
      // meanwhile, the history lacks it, but that pass finds it as a present value.
      KeyList former = newList(lists);
      history.savePass(archive, 1, newList(lists), former);
      boolean hasNews = true;
      for (int number = 2; hasNews && number <= MAX_RUNS; number++) {
        long before = requestedValueCount;
        KeyList next = newList(lists);
        savePass(archive, number, present, next);
        present = next;
        hasNews = requestedValueCount > before;
        if (hasNews) {
          // The values that the changed keys had before are old versions now.
          KeyList all = newList(lists);
          history.savePass(archive, number, former, all);
          former = all;
        }
      }
      if (hasNews) {
        omissions.add("the last changes of objects that kept changing");
      }
      Optional<SettingsDocument> settings = settings();
      KeyList named = newList(lists);
      if (!history.copyWithAuthorsAndTags(present, named)) {
        omissions.add("who stored some objects (the store is damaged)");
        if (unchangedObjectCount > 0) {
          failures.add(
              "Changed tags", "they cannot be listed in a damaged store. Make a full backup.");
        }
      }
      KeyList described = newList(lists);
      history.copyWithVersionDetails(
          named, settings.map(it -> it.versionedBuckets().keySet()).orElse(Set.of()), described);
      Manifest manifest = manifest(settings, startedAt);
      archive.finish(manifest, former, described);
      return manifest;
    }
  }

  private KeyList newList(Closer lists) {
    return lists.register(new KeyList(NAME_IN_MESSAGES, tempFiles));
  }

  private interface LineReader {
    void read(KeyLine line, long size) throws IOException;
  }

  private void list(int passNumber, LineReader reader) throws IOException {
    new PagesAhead<>(this::pageAfter)
        .forEach(page -> {
          for (ListingEntry entry : page.keys()) {
            // The events of webhooks are in no backup, so neither are the notes about them.
            if (entry.key().startsWith(InternalKeys.WEBHOOK_NOTES_PREFIX)) {
              continue;
            }
            if (!selection.excludes(entry.key(), folder)) {
              reader.read(KeyLine.of(entry), entry.size());
            } else if (passNumber == 1) {
              exclusions.countObject(entry.key());
            }
          }
        });
  }

  /** Does not fail at a damaged record. The entries of the keys next to it have only their name. */
  private Optional<KeyPage> pageAfter(Optional<KeyPage> previous) throws IOException {
    Optional<String> after = previous.map(KeyPage::next);
    return previous.isPresent() && after.isEmpty()
        ? Optional.empty()
        : Optional.of(keys.page(folder, after, Map.of("salvage", "true")));
  }

  private KeyList.Reader openEarlierList() throws IOException {
    return earlierBackup.isPresent()
        ? earlierBackup.get().openKeyList(Section.PRESENT)
        : KeyList.Reader.ofNothing();
  }

  private static boolean isInEarlierBackup(KeyList.Reader earlierList, KeyLine wanted)
      throws IOException {
    return earlierList
        .find(wanted.key())
        .filter(line -> line.isSaved() && line.etag().equals(wanted.etag()))
        .isPresent();
  }

  /**
   * Makes one pass over the keys, and saves the values that earlier passes have not saved. A key
   * that has disappeared stays in the list: it may have been renamed, and the listing may miss its
   * new name.
   */
  private void savePass(
      ArchiveWriter archive, int passNumber, KeyList listOfEarlierPasses, KeyList updatedList)
      throws IOException {
    try (KeyList.Reader known = listOfEarlierPasses.open();
        KeyList.Reader before = openEarlierList();
        ReadAhead steps = new ReadAhead(keys)) {
      list(
          passNumber,
          (listed, size) -> {
            while (known.isBefore(listed.key())) {
              KeyLine gone = known.read().orElseThrow();
              steps.add(() -> updatedList.add(gone));
            }
            history.notePresent(listed);
            Optional<KeyLine> line = known.find(listed.key());
            if (passNumber == 1 && isInEarlierBackup(before, listed)) {
              unchangedObjectCount += listed.objectCount();
              steps.add(() -> updatedList.add(listed));
            } else if (line.isEmpty() || isOutdated(line.get(), listed)) {
              steps.add(
                  listed.key().text(),
                  size,
                  request -> addTo(updatedList, save(archive, passNumber, listed, line, request)));
            } else {
              steps.add(() -> updatedList.add(line.get()));
            }
          });
      steps.finish();
      known.forEach(updatedList::add);
    }
  }

  private static void addTo(KeyList list, Optional<KeyLine> line) throws IOException {
    if (line.isPresent()) {
      list.add(line.get());
    }
  }

  /**
   * Whether a saved key has changed since. A key that has failed was already reported, and a key
   * beside a damaged record has no ETag to compare.
   */
  private static boolean isOutdated(KeyLine savedLine, KeyLine currentLine) {
    return savedLine.isSaved()
        && currentLine.isSaved()
        && !savedLine.etag().equals(currentLine.etag());
  }

  /** Saves the value of a key, and returns the line that the key has afterwards. */
  private Optional<KeyLine> save(
      ArchiveWriter archive,
      int passNumber,
      KeyLine currentLine,
      Optional<KeyLine> earlierLine,
      ReadAhead.Request request)
      throws IOException {
    Key key = currentLine.key();
    requestedValueCount++;
    try (Value value = request.open()) {
      // Prefer the listed times, which have milliseconds, unless the key has changed since.
      KeyLine line =
          currentLine.etag().equals(value.header("ETag").orElse(null))
              ? currentLine
              : line(key, value);
      history.notePresent(line);
      archive.add(Integer.toString(passNumber), line, value);
      savedObjectCount += earlierLine.isEmpty() ? line.objectCount() : 0;
      bytes += value.size();
      return Optional.of(line);
    } catch (CommandFailure e) {
      if (e.concernsAllKeys()) {
        throw e;
      }
      if (e.hasStatusOf(ErrorCode.NOT_FOUND)) {
        // The key was deleted since it was listed.
        return earlierLine;
      }
      failures.add("kv:" + key.text(), e);
      return earlierLine.or(() -> Optional.of(KeyLine.ofUnsaved(key)));
    }
  }

  private static KeyLine line(Key key, Value value) {
    return new KeyLine(
            key,
            value.header("ETag").orElse(null),
            new GivenTimes(time(value, "Last-Modified"), time(value, "Expires")))
        .asNewest(value.header(KvProtocol.VERSION_ID_HEADER), false);
  }

  private static Optional<Instant> time(Value value, String header) {
    return value
        .header(header)
        .map(text -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
  }

  /**
   * Reads the settings, unless the backup is of a folder, and records what the backup leaves out.
   */
  private Optional<SettingsDocument> settings() throws IOException {
    if (history.unreadableHeldCount() > 0) {
      omissions.add(
          Display.count(
                  history.unreadableHeldCount(),
                  "held version (it needs",
                  "held versions (they need")
              + " the admin right)");
    }
    if (selection.excludesAny()) {
      omissions.add("objects that the backup's --exclude matches");
    }
    Optional<SettingsDocument> settings = Optional.empty();
    if (folder.isEmpty()) {
      settings = new Settings(keys, failures, omissions).save();
    } else {
      omissions.add("objects outside kv:" + folder);
      omissions.add(Settings.NAME);
    }
    return settings;
  }

  private Manifest manifest(Optional<SettingsDocument> settings, Instant startedAt) {
    boolean isWhole =
        !selection.excludesAny() && failures.count() + history.unreadableHeldCount() == 0;
    return new Manifest(
        keys.storeId(),
        folder,
        selection.excludePatterns().stream().map(ExcludePattern::text).toList(),
        earlierBackup.isPresent(),
        settings,
        List.copyOf(omissions),
        isWhole ? history.gaps(startedAt) : Map.of(),
        hasNoNodeLocalKeys(),
        losses());
  }

  /** What the backup has failed to save, and has no line in its lists. */
  private List<String> losses() {
    List<String> losses = new ArrayList<>();
    if (lacksDisks) {
      losses.add("the objects on the disks that did not answer");
    }
    if (history.failedCount() > 0) {
      losses.add(
          Display.count(history.failedCount(), "earlier version") + " that could not be read");
    }
    return losses;
  }

  /** Whether every disk is up and reports no node-local keys; false if that is unknown. */
  private boolean hasNoNodeLocalKeys() {
    try {
      return keys.workers().stream()
          .allMatch(it -> it.state() == MemberState.UP && it.lastSeen() != null && it.keys() == 0);
    } catch (IOException e) {
      return false;
    }
  }

  /** The lines for the user that say what each pattern of {@code --exclude} has left out. */
  List<String> exclusions() {
    return exclusions.report();
  }

  /** The line for the user that sums up the backup. */
  String summary() {
    return "%s %s, %,d unchanged (earlier backup: %s)%s%s%s"
        .formatted(
            Display.count(savedObjectCount, "object"),
            selection.isDryRun()
                ? "would be saved"
                : "saved (%s)".formatted(Display.count(bytes, "byte")),
            unchangedObjectCount,
            earlierBackup.map(Archive::toString).orElse("none"),
            Restore.countUnlessZero(failures.count(), "failed"),
            Restore.versionCounts(history.heldValueCount(), history.versionCount()),
            history.bytes() == 0
                ? ""
                : "; %s of earlier versions saved"
                    .formatted(Display.count(history.bytes(), "byte")));
  }
}
