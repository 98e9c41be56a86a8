package io.kittenfs.commands.backup;

import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.StoredFields;
import io.kittenfs.commands.readahead.PagesAhead;
import io.kittenfs.commands.readahead.ReadAhead;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.model.Span;
import io.kittenfs.model.history.Gap;
import io.kittenfs.model.history.GivenOrigin;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.wire.HistoryPage;
import io.kittenfs.wire.VersionDetails;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Saves the old versions, the delete markers and the held values of a backup. Not thread-safe. */
final class SavedHistory {

  private final RemoteKeys keys;
  private final String folder;
  private final Predicate<String> isWanted;
  private final Exclusions exclusions;
  private final Optional<Archive> earlierBackup;
  private final FailureLog failures;
  private long bytes;
  private long versionCount;
  private long heldValueCount;
  private long unreadableHeldCount;
  private long failedCount;
  private boolean hasValuesWithoutVersion;

  /** The folders of the buckets that have versions, in the order of their keys. */
  private final SortedSet<String> versionedBucketFolders = new TreeSet<>();

  private final Map<String, List<Gap>> gaps = new TreeMap<>();

  private record DetailedEntry(VersionEntry entry, VersionDetails details) {}

  /**
   * @param earlierBackup an earlier backup, whose values are left out
   */
  SavedHistory(
      RemoteKeys keys,
      String folder,
      Predicate<String> isWanted,
      Exclusions exclusions,
      Optional<Archive> earlierBackup,
      FailureLog failures) {
    this.keys = keys;
    this.folder = folder;
    this.isWanted = isWanted;
    this.exclusions = exclusions;
    this.earlierBackup = earlierBackup;
    this.failures = failures;
  }

  /**
   * Lists all histories again, and saves the values that neither the runs so far nor the earlier
   * backup have.
   */
  void savePass(
      ArchiveWriter archive, int passNumber, KeyList listOfEarlierPasses, KeyList updatedList)
      throws IOException {
    versionCount = 0;
    heldValueCount = 0;
    unreadableHeldCount = 0;
    failedCount = 0;
    try (KeyList.Reader known = listOfEarlierPasses.open();
        KeyList.Reader before =
            earlierBackup.isPresent()
                ? earlierBackup.get().openKeyList(Section.HISTORY)
                : KeyList.Reader.ofNothing();
        ReadAhead steps = new ReadAhead(keys)) {
      list(folder, true, _ -> {})
          .filter(it -> isSavedAsHistory(it.entry()))
          .forEach(listed -> {
            VersionEntry entry = listed.entry();
            if (!isWanted.test(entry.key())) {
              if (passNumber == 1 && entry.value() != null) {
                exclusions.countVersion(entry.key());
              }
              return;
            }
            KeyLine line = KeyLine.of(entry).with(entry, listed.details());
            noteBucket(line);
            if (!line.hasValue() || known.has(line) || before.has(line)) {
              steps.add(() -> add(updatedList, line));
            } else {
              steps.add(
                  Call.ofVersion("GET", entry.key(), entry.version()),
                  entry.value().size(),
                  request -> save(archive, passNumber, line, request, updatedList));
            }
          });
      steps.finish();
    }
  }

  private Sequence<DetailedEntry> list(
      String prefix, boolean isOnlyFormer, Consumer<List<Gap>> gapsOfPage) {
    Call first =
        KeyVersions.firstCall(
            prefix, Map.of("details", "true", "former", Boolean.toString(isOnlyFormer)));
    return visitor -> {
      KeyVersions.Pages pages = new KeyVersions.Pages(keys, first);
      new PagesAhead<HistoryPage>(
              _ -> pages.hasNext() ? Optional.of(pages.next()) : Optional.empty())
          .forEach(page -> {
            gapsOfPage.accept(page.gapsBelow(prefix));
            for (int i = 0; i < page.versions().size(); i++) {
              visitor.visit(new DetailedEntry(page.versions().get(i), page.details().get(i)));
            }
          });
    };
  }

  /** Must get each line of the present values, to learn which lists have their details. */
  void notePresent(KeyLine line) {
    hasValuesWithoutVersion |= !line.isVersion();
    noteBucket(line);
  }

  private void noteBucket(KeyLine line) {
    if (line.isVersion()) {
      BucketName.of(line.key()).ifPresent(name -> versionedBucketFolders.add(name + "/"));
    }
  }

  /**
   * Copies the list of present values, with the locks and the origins that versions have now. It
   * also finds the {@link #gaps}, so call it after all values are saved.
   *
   * @param otherVersionedBuckets further buckets with versions, which may be empty
   */
  void copyWithVersionDetails(
      KeyList present, Set<String> otherVersionedBuckets, KeyList outputList) throws IOException {
    otherVersionedBuckets.forEach(name -> versionedBucketFolders.add(name + "/"));
    if (versionedBucketFolders.isEmpty()) {
      present.copyTo(outputList);
      return;
    }
    try (KeyList.Reader lines = present.open()) {
      for (String bucket : versionedBucketFolders) {
        copyBucketWithVersionDetails(bucket, lines, outputList);
      }
      lines.forEach(outputList::add);
    }
  }

  /**
   * Copies the list of present values, and adds the authors and the tags of those that have no
   * version. Tags change without a new ETag, so the earlier backup that has a value may have other
   * tags.
   *
   * @return false if a damaged record has hidden some of them
   */
  boolean copyWithAuthorsAndTags(KeyList present, KeyList outputList) throws IOException {
    if (!hasValuesWithoutVersion) {
      present.copyTo(outputList);
      return true;
    }
    try (KeyList.Reader lines = present.open()) {
      boolean isWhole = listAuthorsAndTags(lines, outputList);
      lines.forEach(outputList::add);
      return isWhole;
    }
  }

  private boolean listAuthorsAndTags(KeyList.Reader lines, KeyList outputList) throws IOException {
    try {
      list(folder, false, _ -> {})
          .filter(listed -> listed.entry().latest() && listed.entry().value() != null)
          .forEach(listed -> copyLineWithAuthorAndTags(listed, lines, outputList));
      return true;
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.INTERNAL)) {
        throw e;
      }
      return false;
    }
  }

  private void copyLineWithAuthorAndTags(
      DetailedEntry listed, KeyList.Reader lines, KeyList outputList) throws IOException {
    VersionEntry entry = listed.entry();
    Key key = Key.of(entry.key());
    while (lines.isBefore(key)) {
      outputList.add(lines.read().orElseThrow());
    }
    Optional<KeyLine> line = lines.find(key);
    if (line.isPresent()) {
      boolean isSame = line.get().etag().equals(RemoteKeys.entry(entry.value()).etag());
      outputList.add(
          isSame && !line.get().isVersion() ? withAuthorAndTags(line.get(), listed) : line.get());
    }
  }

  private KeyLine withAuthorAndTags(KeyLine line, DetailedEntry listed) {
    Map<String, String> fields = listed.details().fields();
    try {
      StoredFields.requireNothingWithheld(fields::get);
    } catch (CommandFailure e) {
      failures.add("kv:" + line.key().text(), e);
      return KeyLine.ofUnsaved(line.key());
    }
    return line.withStoredBy(Strings.nullToEmpty(listed.entry().storedBy()))
        .withFields(Optional.of(fields));
  }

  private void copyBucketWithVersionDetails(String bucket, KeyList.Reader lines, KeyList outputList)
      throws IOException {
    boolean isWhole = bucket.startsWith(folder);
    AtomicReference<List<Gap>> ofStore = new AtomicReference<>();
    AtomicReference<List<Gap>> ofBackup = new AtomicReference<>(List.of());
    list(isWhole ? bucket : folder, false, ofStore::set)
        .forEach(listed -> {
          VersionEntry entry = listed.entry();
          unsavedSpans(listed)
              .forEach(span -> ofBackup.set(Gap.add(ofBackup.get(), Gap.of(entry.key(), span))));
          while (lines.isBefore(Key.of(entry.key()))) {
            outputList.add(lines.read().orElseThrow());
          }
          Optional<KeyLine> line =
              entry.latest() ? lines.find(Key.of(entry.key())) : Optional.empty();
          if (line.isPresent()) {
            outputList.add(
                line.get().id().equals(entry.version())
                    ? line.get().with(entry, listed.details())
                    : line.get());
          }
        });
    if (isWhole) {
      gaps.put(
          bucket.substring(0, bucket.length() - 1),
          Stream.concat(ofStore.get().stream(), ofBackup.get().stream()).toList());
    }
  }

  /**
   * Returns the time spans in which this entry shows that its key had a value that a restore may be
   * unable to bring back. They become gaps in the saved history.
   */
  private static List<Span> unsavedSpans(DetailedEntry listed) {
    List<Span> spans = new ArrayList<>();
    VersionEntry entry = listed.entry();
    Optional.ofNullable(listed.details().lost()).ifPresent(spans::add);
    if (entry.kind() == VersionEntry.Kind.UNDO
        && (!entry.held() || entry.value().expiresAt() != null)) {
      spans.addAll(
          Optional.ofNullable(listed.details().origin())
              .map(GivenOrigin::spans)
              .filter(own -> !own.isEmpty())
              .orElse(
                  List.of(
                      new Span(entry.storedAt().toEpochMilli(), entry.endedAt().toEpochMilli()))));
    }
    return spans;
  }

  /**
   * The gaps in the saved history of each whole bucket with versions, including all the time after
   * the backup began.
   */
  Map<String, List<Gap>> gaps(Instant backupStartedAt) {
    return Maps.transformEntries(
        gaps,
        (bucket, some) ->
            Stream.concat(
                    some.stream(),
                    Stream.of(
                        Gap.of(
                            bucket + "/",
                            new Span(backupStartedAt.toEpochMilli(), Span.OPEN_END_MILLIS))))
                .toList());
  }

  /**
   * Whether an entry belongs to the saved history. The present value is in another part, and a
   * value that undo keeps without holding it is not saved.
   */
  static boolean isSavedAsHistory(VersionEntry entry) {
    return entry.kind() == VersionEntry.Kind.UNDO
        ? entry.held()
        : entry.kind() == VersionEntry.Kind.MARKER || !entry.latest();
  }

  private void add(KeyList list, KeyLine line) throws IOException {
    list.add(line);
    heldValueCount += line.is(GivenVersion.Kind.HELD) ? 1 : 0;
    versionCount += line.is(GivenVersion.Kind.VERSION) ? 1 : 0;
  }

  private void save(
      ArchiveWriter archive, int passNumber, KeyLine line, ReadAhead.Request request, KeyList list)
      throws IOException {
    try (Value value = request.open()) {
      archive.add(Section.HISTORY.run(passNumber), line, value);
      bytes += value.size();
      add(list, line);
    } catch (CommandFailure e) {
      if (e.concernsAllKeys()) {
        throw e;
      }
      if (!e.hasStatusOf(ErrorCode.NOT_FOUND)) {
        failures.add(RestoreRun.name(line, Section.HISTORY), e);
        failedCount++;
      } else if (line.is(GivenVersion.Kind.HELD)
          && (unreadableHeldCount > 0 || isStillListed(line))) {
        unreadableHeldCount++;
      }
    }
  }

  /**
   * Whether a version that was not found is still listed, which means that the token may not read
   * it. Otherwise it was removed meanwhile.
   */
  private boolean isStillListed(KeyLine line) throws IOException {
    LongAdder found = new LongAdder();
    new KeyVersions(keys)
        .historyOf(line.key().text())
        .filter(entry -> entry.version().equals(line.id()))
        .forEach(entry -> found.increment());
    return found.sum() > 0;
  }

  /** The number of values that the last pass has failed to read. */
  long failedCount() {
    return failedCount;
  }

  long bytes() {
    return bytes;
  }

  long versionCount() {
    return versionCount;
  }

  long heldValueCount() {
    return heldValueCount;
  }

  /** The number of held values that were not saved, because the token may not read them. */
  long unreadableHeldCount() {
    return unreadableHeldCount;
  }
}
