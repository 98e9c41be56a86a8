package io.kittenfs.app.s3import;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Streams;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.app.imports.ImportRun;
import io.kittenfs.app.imports.ImportedVersion;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.imports.Losses;
import io.kittenfs.app.imports.Proof;
import io.kittenfs.app.imports.Survey;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.foreign.ForeignFailure;
import io.kittenfs.commands.foreign.ForeignS3;
import io.kittenfs.commands.foreign.ListedVersion;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.targets.S3Address;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Gives one key the versions that the source has listed, unless it was also changed here. */
final class KeyUpdate {
  /**
   * What the updates of a pass share.
   *
   * @param locks present in the last pass
   */
  record Shared(
      ForeignS3 server,
      RemoteKeys keys,
      ImportRun run,
      Survey survey,
      Losses losses,
      Optional<PendingLocks> locks,
      LongAdder removals,
      Instant now) {}

  /**
   * @param sourceHasLock whether the bucket has object lock in the source
   */
  record Bucket(boolean sourceHasVersions, boolean sourceHasLock, boolean hasVersions) {}

  /** An entry of the key's history here, with the fields that can change. */
  private record Entry(VersionEntry listed, Optional<Mark> mark, Map<String, String> fields) {
    boolean isForUndo() {
      return listed.kind() == VersionEntry.Kind.UNDO;
    }

    boolean isPresentValue() {
      return listed.latest() && listed.kind() == VersionEntry.Kind.VERSION;
    }

    ObjectLock lock() {
      return ObjectLock.parse(fields.getOrDefault(RepresentationFields.LOCK, ""));
    }

    boolean isLocked(Instant now) {
      return lock().isHeld() || lock().periodAt(now).isPresent();
    }

    boolean isAsImported() {
      return mark.filter(it -> it.hadTags(fields.getOrDefault(RepresentationFields.TAGS, "")))
          .isPresent();
    }
  }

  private final Shared shared;
  private final Bucket bucket;
  private final String key;
  private final List<ImportedVersion<S3Version>> wanted;
  private List<Entry> history = List.of();

  /**
   * @param wanted the newest first
   */
  KeyUpdate(Shared shared, Bucket bucket, String key, List<ImportedVersion<S3Version>> wanted) {
    this.shared = shared;
    this.bucket = bucket;
    this.key = key;
    this.wanted = wanted;
  }

  /**
   * Reports its failures to the run.
   *
   * @param hasHistory whether the store has listed any entry of the key
   */
  void run(boolean hasHistory) {
    try {
      update(hasHistory);
    } catch (IOException | RuntimeException | Error e) {
      shared.run.failures().addFromTask(key, e);
      stopIfUnreachable(e);
    }
  }

  private void stopIfUnreachable(Throwable failure) {
    if (failure instanceof ForeignFailure e && e.kind() == ForeignFailure.Kind.NO_ANSWER) {
      shared.run.failures().stop();
    }
  }

  private void update(boolean hasHistory) throws IOException {
    if (hasHistory) {
      readHistory();
    }
    Map<S3Version, Entry> copies = new HashMap<>();
    ListMultimap<String, Entry> byListing =
        Multimaps.index(history, it -> it.mark.map(Mark::listing).orElse(""));
    for (ImportedVersion<S3Version> version : wanted) {
      List<Entry> candidates = byListing.get(Mark.listingOf(version.source().listed()));
      findCopyOf(version, candidates).ifPresent(entry -> copies.put(version.source(), entry));
    }
    List<Entry> outdated = outdated(Set.copyOf(copies.values()));
    Optional<String> conflict =
        outdated.isEmpty() && copies.size() == wanted.size() ? Optional.empty() : conflict();
    if (conflict.isPresent()) {
      shared.losses.reportLoss(key, Loss.CONFLICTS.because(conflict.get()));
      return;
    }
    remove(outdated);
    shared.run.apply(
        version -> copies.containsKey(version.source()) ? Proof.EARLIER : copy(version), wanted);
  }

  private void readHistory() throws IOException {
    List<Entry> entries = new ArrayList<>();
    new KeyVersions(shared.keys)
        .pages(KeyVersions.firstCallOf(key).with("details", true))
        .forEach(page -> {
          if (page.details() == null) {
            throw CommandFailure.unavailable("the store is being upgraded. Try again after that.");
          }
          Streams.forEachPair(
              page.versions().stream(),
              page.details().stream(),
              (entry, details) ->
                  entries.add(
                      new Entry(entry, Mark.of(shared.server.address(), entry), details.fields())));
        });
    history = entries;
  }

  /** In the last pass, a copy must also have been made with the present headers and tags. */
  private Optional<Entry> findCopyOf(ImportedVersion<S3Version> version, List<Entry> candidates)
      throws IOException {
    S3Address address = shared.server.address();
    ListedVersion listed = version.source().listed();
    Optional<Entry> copy =
        candidates.stream()
            .filter(
                it -> BothSides.Stored.of(address, it.listed).isCopyOf(version, wanted.size() == 1))
            .findFirst();
    if (copy.isEmpty() || shared.locks.isEmpty() || listed.marker()) {
      return copy;
    }
    Map<String, String> headers = shared.server.headers(listed);
    RepresentationFields fields = version.source().fields(headers, true, shared.losses);
    if (!Mark.of(address, listed, fields).equals(copy.get().mark.orElseThrow())) {
      return Optional.empty();
    }
    addLock(version, copy.get().listed.version(), fields, copy.get().lock());
    return copy;
  }

  /**
   * The imported entries that the source has replaced or deleted, the oldest first. A list may omit
   * what the server still has, so the server must confirm each deletion.
   */
  private List<Entry> outdated(Set<Entry> copies) throws IOException {
    Set<String> listedIds =
        wanted.stream().map(it -> Mark.idOf(it.source().listed())).collect(Collectors.toSet());
    List<Entry> outdated = new ArrayList<>();
    for (Entry entry : history.reversed()) {
      if (entry.mark.isEmpty() || entry.isForUndo() || copies.contains(entry)) {
        continue;
      }
      String id = entry.mark.get().id();
      int slash = key.indexOf('/');
      if (listedIds.contains(id)
          || entry.listed.kind() == VersionEntry.Kind.MARKER
          || !shared.server.exists(
              key.substring(0, slash),
              key.substring(slash + 1),
              bucket.sourceHasVersions || !id.equals(VersionId.NULL.text()) ? id : "")) {
        outdated.add(entry);
      } else {
        shared.losses.note(
            key, "stays, because the source still has a version that it has not listed.");
      }
    }
    return outdated;
  }

  /** Why the key must not follow a change in the source. */
  private Optional<String> conflict() {
    if (history.stream().anyMatch(it -> it.isLocked(shared.now))) {
      return Optional.of(
          "it is locked here already, so it cannot follow the source. Copy its newer content with an S3 client after the move.");
    }
    return wasChangedHere()
        ? Optional.of(
            "it was written or deleted here, and stays as it is. To follow the source instead, copy it to another name, remove it with kittenfs rm --forever, and repeat the pass.")
        : Optional.empty();
  }

  /** In a bucket without versions, only a value that is kept for undo shows a deletion. */
  private boolean wasChangedHere() {
    boolean isDeleted =
        wanted.size() == 1
            && !history.isEmpty()
            && history.stream().allMatch(Entry::isForUndo)
            && history
                .getFirst()
                .mark
                .map(Mark::listing)
                .equals(Optional.of(Mark.listingOf(wanted.getFirst().source().listed())));
    return isDeleted || history.stream().anyMatch(it -> !it.isForUndo() && !it.isAsImported());
  }

  /** In a bucket without versions, a new value replaces the outdated one in one step instead. */
  private void remove(List<Entry> outdated) throws IOException {
    if (outdated.isEmpty() || (!bucket.hasVersions && !wanted.isEmpty())) {
      return;
    }
    for (Entry entry : outdated) {
      if (bucket.hasVersions) {
        shared.keys.ask(
            Call.ofVersion("PATCH", key, entry.listed.version())
                .with(KvProtocol.REMOVE_PARAMETER, true)
                .idempotent());
      } else {
        shared.keys.delete(RemoteKeys.entry(entry.listed.value()));
      }
      shared.removals.increment();
    }
    if (!wanted.isEmpty()) {
      // An older version may have become the present one.
      readHistory();
    }
  }

  private Proof copy(ImportedVersion<S3Version> version) throws IOException {
    try (S3Version source = version.source()) {
      RepresentationFields fields =
          source.isMarker()
              ? RepresentationFields.NONE
              : source.fields(source.open(), shared.locks.isPresent(), shared.losses);
      shared.survey.noteLock(ObjectLock.of(fields));
      String author = Mark.of(shared.server.address(), source.listed(), fields).author();
      Proof proof = put(version, fields.withoutLock(), author);
      if (shared.locks.isPresent() && !source.isMarker()) {
        addLock(version, version.place().id().text(), fields, ObjectLock.NONE);
      }
      if (source.hasWrongEtag()) {
        shared.losses.noteGrouped(
            version.name(), "imported although the bytes do not match the ETag.");
      }
      return proof;
    } catch (Loss.LossException e) {
      if (!bucket.hasVersions && history.stream().anyMatch(Entry::isPresentValue)) {
        shared.losses.note(key, "keeps the older content that an earlier pass has imported.");
      }
      throw e;
    } catch (ForeignFailure e) {
      stopIfUnreachable(e);
      throw e.kind() == ForeignFailure.Kind.GONE && shared.locks.isEmpty()
          ? new ImportRun.ChangedException()
          : e;
    }
  }

  private Proof put(ImportedVersion<S3Version> version, RepresentationFields fields, String author)
      throws IOException {
    S3Version source = version.source();
    Map<String, String> conditions =
        new HashMap<>(source.isMarker() ? Map.of() : source.leaveProofToStore());
    if (version.place().ended().isEmpty()) {
      conditions.putAll(conditionForNewest());
    }
    GivenVersion place =
        bucket.hasVersions ? version.placeWithAuthor(author) : GivenVersion.ofObject(author);
    try {
      return version.put(shared.keys, fields, Optional.of(place), conditions);
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.INVALID_REQUEST)) {
        source.checkRefusedBytes();
      }
      throw e;
    }
  }

  /** Holds only while nobody has written the key here. */
  private Map<String, String> conditionForNewest() {
    return history.stream()
        .filter(it -> it.isPresentValue() && it.mark.isPresent())
        .findFirst()
        .map(it -> Map.of("If-Match", it.listed.value().etag()))
        .orElse(Map.of("If-None-Match", "*"));
  }

  /** Headers omit a lock that the keys may not read, so a bucket with object lock is asked. */
  private void addLock(
      ImportedVersion<S3Version> version, String id, RepresentationFields fields, ObjectLock own)
      throws IOException {
    ObjectLock lock =
        bucket.sourceHasLock
            ? shared.server.lock(version.source().listed())
            : ObjectLock.of(fields);
    shared.locks.orElseThrow().add(version, id, lock, own);
  }
}
