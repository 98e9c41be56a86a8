package io.kittenfs.commands.backup;

import com.google.common.collect.Maps;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.model.Span;
import io.kittenfs.model.history.Gap;
import io.kittenfs.model.history.GivenOrigin;
import io.kittenfs.model.history.GivenVersion;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Saves the old versions, the delete markers and the held values of a backup. Not thread-safe. */
final class SavedHistory {
  private static final String NAME_IN_MESSAGES = "this backup";

  private final RemoteKeys keys;
  private final String folder;
  private final Predicate<String> isWanted;
  private final Optional<Archive> since;
  private final FailureLog failures;
  private long bytes;
  private long versions;
  private long held;
  private long heldLeftOut;

  /** The folders of the buckets that have versions, in the order of their keys. */
  private final SortedSet<String> buckets = new TreeSet<>();

  private final Map<String, List<Gap>> gaps = new TreeMap<>();

  private record Detailed(VersionEntry entry, Optional<VersionDetails> details) {}

  /**
   * @param since an earlier backup, whose values are left out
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
   * Lists all histories again, and saves the values that neither the runs so far nor the earlier
   * backup have.
   */
  void run(ArchiveWriter archive, int number, KeyList soFar, KeyList next) throws IOException {
    versions = 0;
    held = 0;
    heldLeftOut = 0;
    try (KeyList.Reader known = soFar.open();
        KeyList.Reader before =
            since.isPresent()
                ? since.get().list(Section.HISTORY)
                : new KeyList(NAME_IN_MESSAGES).open();
        ReadAhead steps = new ReadAhead(keys)) {
      list(folder, true, unused -> {})
          .filter(it -> isWanted.test(it.entry().key()) && isSavedAsHistory(it.entry()))
          .forEach(
              listed -> {
                VersionEntry entry = listed.entry();
                KeyLine line = KeyLine.of(entry).with(entry, listed.details());
                noteBucket(line);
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

  private Sequence<Detailed> list(
      String prefix, boolean isOnlyFormer, Consumer<List<Gap>> gapsOfPage) {
    return visitor ->
        new KeyVersions(keys)
            .pages(prefix, Map.of("details", "true", "former", Boolean.toString(isOnlyFormer)))
            .forEach(
                page -> {
                  gapsOfPage.accept(page.gapsBelow(prefix));
                  for (int i = 0; i < page.versions().size(); i++) {
                    visitor.visit(
                        new Detailed(
                            page.versions().get(i),
                            Optional.ofNullable(
                                page.details() == null ? null : page.details().get(i))));
                  }
                });
  }

  private void noteBucket(KeyLine line) {
    BucketName.of(line.key())
        .filter(any -> line.isVersion())
        .ifPresent(name -> buckets.add(name + "/"));
  }

  /**
   * Copies the list of present values, with the locks and the origins that versions have now. It
   * also finds the {@link #gaps}, so call it after all values are saved.
   *
   * @param others further buckets with versions, which may be empty
   */
  void describePresent(KeyList present, Set<String> others, KeyList described) throws IOException {
    others.forEach(name -> buckets.add(name + "/"));
    try (KeyList.Reader lines = present.open()) {
      lines.forEach(this::noteBucket);
    }
    try (KeyList.Reader lines = present.open()) {
      for (String bucket : buckets) {
        describeBucket(bucket, lines, described);
      }
      lines.forEach(described::add);
    }
  }

  /**
   * Copies the list of present values, and adds who stored those that have no version.
   *
   * @return false if a damaged record has hidden some of the names
   */
  boolean nameAuthors(KeyList present, KeyList named) throws IOException {
    AtomicBoolean lacksAny = new AtomicBoolean();
    try (KeyList.Reader lines = present.open()) {
      lines.forEach(line -> lacksAny.compareAndSet(false, !line.isVersion()));
    }
    try (KeyList.Reader lines = present.open()) {
      boolean isWhole = !lacksAny.get() || listAuthors(lines, named);
      lines.forEach(named::add);
      return isWhole;
    }
  }

  private boolean listAuthors(KeyList.Reader lines, KeyList named) throws IOException {
    try {
      new KeyVersions(keys)
          .history(folder, Map.of())
          .filter(entry -> entry.latest() && entry.value() != null && entry.storedBy() != null)
          .forEach(entry -> nameAuthor(entry, lines, named));
      return true;
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.INTERNAL)) {
        throw e;
      }
      return false;
    }
  }

  private static void nameAuthor(VersionEntry entry, KeyList.Reader lines, KeyList named)
      throws IOException {
    Key key = Key.of(entry.key());
    while (lines.isBefore(key)) {
      named.add(lines.read().orElseThrow());
    }
    Optional<KeyLine> line = lines.find(key);
    if (line.isPresent()) {
      boolean isSame = line.get().etag().equals(RemoteKeys.entry(entry.value()).etag());
      named.add(
          isSame && !line.get().isVersion()
              ? line.get().withStoredBy(entry.storedBy())
              : line.get());
    }
  }

  private void describeBucket(String bucket, KeyList.Reader lines, KeyList described)
      throws IOException {
    boolean isWhole = bucket.startsWith(folder);
    AtomicReference<List<Gap>> ofStore = new AtomicReference<>();
    AtomicReference<List<Gap>> ofBackup = new AtomicReference<>(List.of());
    list(isWhole ? bucket : folder, false, ofStore::set)
        .forEach(
            listed -> {
              VersionEntry entry = listed.entry();
              unsavedSpans(listed)
                  .forEach(
                      span -> ofBackup.set(Gap.add(ofBackup.get(), Gap.of(entry.key(), span))));
              while (lines.isBefore(Key.of(entry.key()))) {
                described.add(lines.read().orElseThrow());
              }
              Optional<KeyLine> line =
                  entry.latest() ? lines.find(Key.of(entry.key())) : Optional.empty();
              if (line.isPresent()) {
                described.add(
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
  private static List<Span> unsavedSpans(Detailed listed) {
    List<Span> spans = new ArrayList<>();
    VersionEntry entry = listed.entry();
    listed.details().map(VersionDetails::lost).ifPresent(spans::add);
    if (entry.kind() == VersionEntry.Kind.UNDO
        && (!entry.held() || entry.value().expiresAt() != null)) {
      spans.addAll(
          listed
              .details()
              .map(VersionDetails::origin)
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
  Map<String, List<Gap>> gaps(Instant begun) {
    return Maps.transformEntries(
        gaps,
        (bucket, some) ->
            Stream.concat(
                    some.stream(),
                    Stream.of(Gap.of(bucket + "/", new Span(begun.toEpochMilli(), Span.OPEN))))
                .toList());
  }

  /**
   * Whether an entry belongs to the saved history. The present value is in another part, and a
   * value that undo keeps without holding it is not saved.
   */
  private static boolean isSavedAsHistory(VersionEntry entry) {
    return entry.kind() == VersionEntry.Kind.UNDO
        ? entry.held()
        : entry.kind() == VersionEntry.Kind.MARKER || !entry.latest();
  }

  private void add(KeyList list, KeyLine line) throws IOException {
    list.add(line);
    held += line.is(GivenVersion.Kind.HELD) ? 1 : 0;
    versions += line.is(GivenVersion.Kind.VERSION) ? 1 : 0;
  }

  private void save(
      ArchiveWriter archive, int number, KeyLine line, ReadAhead.Request request, KeyList list)
      throws IOException {
    try (Value value = request.open()) {
      archive.add(Section.HISTORY.run(number), line, value);
      bytes += value.size();
      add(list, line);
    } catch (CommandFailure e) {
      if (e.concernsAllKeys()) {
        throw e;
      }
      if (!e.hasStatusOf(ErrorCode.NOT_FOUND)) {
        failures.add(RestoreRun.name(line, Section.HISTORY), e);
      } else if (line.is(GivenVersion.Kind.HELD) && (heldLeftOut > 0 || isStillListed(line))) {
        heldLeftOut++;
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

  long bytes() {
    return bytes;
  }

  long versions() {
    return versions;
  }

  long held() {
    return held;
  }

  /** The number of held values that were not saved, because the token may not read them. */
  long heldLeftOut() {
    return heldLeftOut;
  }
}
