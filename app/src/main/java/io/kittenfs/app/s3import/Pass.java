package io.kittenfs.app.s3import;

import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.app.imports.BucketDocuments;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.ImportRun;
import io.kittenfs.app.imports.ImportTarget;
import io.kittenfs.app.imports.ImportedVersion;
import io.kittenfs.app.imports.KeyTasks;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.imports.Losses;
import io.kittenfs.app.imports.Proof;
import io.kittenfs.app.imports.Survey;
import io.kittenfs.client.KittenClient;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.foreign.BucketDocument;
import io.kittenfs.commands.foreign.ForeignFailure;
import io.kittenfs.commands.foreign.ForeignS3;
import io.kittenfs.commands.foreign.ListedVersion;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * One run of {@code kittenfs import}. It throws unless the store has all that the source has
 * listed, or the operator has accepted its loss.
 */
final class Pass {
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(1);

  private final ForeignS3 server;
  private final RemoteKeys keys;
  private final boolean isFinal;
  private final boolean isForced;
  private final Losses losses;
  private final PrintWriter messages;
  private final InstantSource clock;
  private final MoveNotes notes;
  private final LongAdder removals = new LongAdder();
  private final BucketClashes clashes = new BucketClashes();
  private final VanishedVersions vanished = new VanishedVersions();

  /** The settings of the buckets that this pass moves, as the source has them. */
  private final Map<String, BucketSettings> inSource = new TreeMap<>();

  /** The versioning of each bucket that the store has. */
  private final Map<String, Versioning> versioningHere = new HashMap<>();

  Pass(
      ForeignS3 server,
      RemoteKeys keys,
      boolean isFinal,
      boolean isForced,
      Losses losses,
      PrintWriter messages,
      InstantSource clock) {
    this.server = server;
    this.keys = keys;
    this.isFinal = isFinal;
    this.isForced = isForced;
    this.losses = losses;
    this.messages = messages;
    this.clock = clock;
    this.notes = new MoveNotes(keys, server.address());
  }

  void run() throws IOException {
    keys.buckets()
        .forEach(it -> {
          BucketSettings own = Objects.requireNonNullElse(it.settings(), BucketSettings.NONE);
          versioningHere.put(it.name(), own.versioning());
          clashes.addBucketHere(it.name(), own);
        });
    // A bucket that was deleted here may move again.
    Map<String, MoveNotes.Note> earlier =
        Map.copyOf(Maps.filterKeys(notes.read(), versioningHere::containsKey));
    List<String> buckets = server.buckets();
    selectBuckets(buckets, earlier);
    try (BothSides lists = new BothSides()) {
      long fingerprint = listBothSides(lists);
      Instant now = clock.instant().plus(MAX_CLOCK_SKEW);
      Survey survey = new Survey(losses, now);
      ImportRun run = new ImportRun(survey, losses, messages, clock);
      ImportTarget target = new ImportTarget(survey, losses, clock.instant());
      inSource.forEach(survey::addBucket);
      boolean hasWork = survey(lists, survey, run);
      messages.println("The source has " + survey.describe());
      for (String bucket : inSource.keySet()) {
        check(bucket, Optional.ofNullable(earlier.get(bucket)));
        if (isFinal) {
          survey.addBucket(bucket, clashes.safeSettings(bucket, inSource.get(bucket), losses));
        }
      }
      target.sendSettings(keys, Pass::withoutVersioning, null, true);
      if (hasWork) {
        target.requireRoom(
            keys, keys.withClient(KittenClient::status).usableBytes(), "Add a disk.");
      }
      for (String bucket : inSource.keySet()) {
        prepare(bucket, Optional.ofNullable(earlier.get(bucket)));
      }
      try (PendingLocks locks = new PendingLocks(survey)) {
        if (hasWork) {
          update(lists, run, survey, now, Optional.of(locks).filter(_ -> isFinal));
        }
        losses.printCounts();
        run.requireComplete(ImportRun.NOT_COMPLETE);
        if (isFinal) {
          requireUnchanged(buckets, fingerprint);
          if (setLocks(target, run, locks)) {
            requireUnchanged(buckets, fingerprint);
          }
          end(target);
        }
      }
      messages.println(result(run) + (isFinal ? "" : survey.adviceOnLongLocks()));
    }
  }

  private void check(String bucket, Optional<MoveNotes.Note> earlier) throws CommandFailure {
    if (earlier.isEmpty()) {
      clashes.checkFirstPass(bucket, losses);
    } else if (earlier.get().versioning() != Versioning.OFF
        && inSource.get(bucket).versioning() == Versioning.OFF) {
      // S3 cannot turn versioning off. Following the new bucket would destroy all imported
      // versions.
      throw new CommandFailure(
          "The source's bucket %s was deleted and created again since the last pass. Nothing was written. To import the new one, first move or delete the copy here."
              .formatted(bucket));
    }
    if (!isForced) {
      vanished.check(bucket);
    }
  }

  /** Reads the settings of the buckets whose move has not ended. */
  private void selectBuckets(List<String> buckets, Map<String, MoveNotes.Note> earlier)
      throws IOException {
    for (String bucket : buckets) {
      if (earlier.containsKey(bucket) && earlier.get(bucket).ended()) {
        losses.note(
            "bucket " + bucket,
            "it is left out, because its move has ended. kittenfs diff shows what differs.");
      } else if (Survey.allowsName(bucket, losses)) {
        inSource.put(bucket, settingsOf(bucket));
      }
    }
    earlier.forEach((bucket, note) -> {
      if (server.address().bucket().isEmpty() && !note.ended() && !buckets.contains(bucket)) {
        losses.note("bucket " + bucket, "stays here as it is, but the source no longer lists it.");
      }
    });
    if (inSource.isEmpty()) {
      throw new CommandFailure(
          server.address() + " shows no bucket that is still to move. Nothing was written.");
    }
  }

  private BucketSettings settingsOf(String bucket) throws IOException {
    Map<BucketDocument, String> documents = new EnumMap<>(BucketDocument.class);
    for (BucketDocument kind : BucketDocument.values()) {
      try {
        server
            .setting(bucket, kind)
            .ifPresent(
                bytes -> documents.put(kind, new String(bytes, StandardCharsets.ISO_8859_1)));
      } catch (ForeignFailure e) {
        String subject =
            "bucket " + bucket + ", " + Ascii.toLowerCase(kind.name()).replace('_', ' ');
        // Without these two, versions or locks would be missing unnoticed.
        if (e.kind() != ForeignFailure.Kind.REFUSED
            || kind == BucketDocument.VERSIONING
            || kind == BucketDocument.LOCK) {
          throw new CommandFailure(subject + ": " + e.getMessage());
        }
        losses.reportLoss(subject, Loss.SETTINGS.because(e.getMessage()));
        if (kind == BucketDocument.PUBLIC_ACCESS_BLOCK
            && documents.remove(BucketDocument.POLICY) != null) {
          losses.reportLoss(
              "bucket " + bucket, Loss.POLICIES.because("the source may block its policy."));
        }
      }
    }
    return new BucketDocuments(bucket, documents, losses).settings(false);
  }

  /** Returns the fingerprint of the source's list. */
  private long listBothSides(BothSides lists) throws IOException {
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<?> listedHere =
          thread.submit(() -> {
            for (String bucket : inSource.keySet()) {
              new KeyVersions(keys)
                  .history(bucket + "/", Map.of())
                  .forEach(
                      entry -> lists.addFromStore(BothSides.Stored.of(server.address(), entry)));
            }
            return null;
          });
      long fingerprint = listSource(lists::addFromSource);
      Uninterruptibles.getUninterruptibly(listedHere);
      return fingerprint;
    } catch (ExecutionException e) {
      throw CommandFailure.of(e.getCause());
    }
  }

  private long listSource(Consumer<ListedVersion> receiver) throws IOException {
    LongAdder fingerprint = new LongAdder();
    for (Map.Entry<String, BucketSettings> bucket : inSource.entrySet()) {
      server.listUnsorted(
          bucket.getKey(),
          "",
          bucket.getValue().versioning() != Versioning.OFF,
          version -> {
            if (isFinal) {
              fingerprint.add(
                  Hashing.murmur3_128().hashUnencodedChars(version.toString()).asLong());
            }
            receiver.accept(version);
          });
    }
    return fingerprint.sum();
  }

  /** Counts all versions, and the unchanged ones as done. Returns whether any key is left. */
  private boolean survey(BothSides lists, Survey survey, ImportRun run) throws IOException {
    AtomicBoolean hasWork = new AtomicBoolean();
    lists.forEach((key, listed, here) -> {
      if (here.stream().anyMatch(BothSides.Stored::isOwn)) {
        clashes.addOwnKey(bucketOf(key), key, inSource.get(bucketOf(key)));
      }
      vanished.addKey(bucketOf(key), hasVersionsHere(bucketOf(key)), listed, here);
      List<ImportedVersion<S3Version>> wanted = survey.addKey(bucketOf(key), key, versions(listed));
      if (needsUpdate(wanted, here)) {
        hasWork.set(true);
      } else {
        run.apply(_ -> Proof.EARLIER, wanted);
      }
    });
    return hasWork.get();
  }

  private List<S3Version> versions(List<ListedVersion> listed) {
    return S3Version.allOf(server, listed, losses.accepts(Loss.ETAGS));
  }

  private boolean needsUpdate(
      List<ImportedVersion<S3Version>> wanted, List<BothSides.Stored> here) {
    List<BothSides.Stored> imported = here.stream().filter(BothSides.Stored::isImported).toList();
    return (isFinal && !wanted.isEmpty())
        || imported.size() != wanted.size()
        || IntStream.range(0, wanted.size())
            .anyMatch(i -> !imported.get(i).isCopyOf(wanted.get(i), wanted.size() == 1));
  }

  private boolean hasVersionsHere(String bucket) {
    return versioningHere.getOrDefault(bucket, Versioning.OFF) != Versioning.OFF;
  }

  private static String bucketOf(String key) {
    return key.substring(0, key.indexOf('/'));
  }

  /** A restore of settings only adds, so it could not follow a change of versioning. */
  private static BucketSettings withoutVersioning(BucketSettings settings) {
    return settings.with(Setting.VERSIONING, Versioning.OFF);
  }

  /** Creates a bucket, and gives it the source's versioning unless somebody has set another. */
  private void prepare(String bucket, Optional<MoveNotes.Note> earlier) throws IOException {
    if (!versioningHere.containsKey(bucket)) {
      ImportTarget.createIfMissing(keys, bucket);
      versioningHere.put(bucket, Versioning.OFF);
    }
    Versioning own = versioningHere.get(bucket);
    Versioning wanted = inSource.get(bucket).versioning();
    boolean mayChange =
        own == Versioning.OFF || earlier.filter(it -> it.versioning() == own).isPresent();
    if (own != wanted && wanted != Versioning.OFF && mayChange) {
      keys.ask(
          Call.of("PUT", KvProtocol.BUCKETS_ROUTE + "/" + bucket + "/versions")
              .with("versioning", wanted.wireName()));
      versioningHere.put(bucket, wanted);
      notes.save(bucket, new MoveNotes.Note(wanted, false));
    } else if (earlier.isEmpty()) {
      notes.save(bucket, new MoveNotes.Note(Versioning.OFF, false));
    }
    if (versioningHere.get(bucket) != wanted) {
      losses.note(
          "bucket " + bucket, "keeps its versioning, which differs from that of the source.");
    }
  }

  private void update(
      BothSides lists, ImportRun run, Survey survey, Instant now, Optional<PendingLocks> locks)
      throws IOException {
    KeyUpdate.Shared shared =
        new KeyUpdate.Shared(server, keys, run, survey, losses, locks, removals, now);
    try (KeyTasks tasks = new KeyTasks()) {
      lists.forEach((key, listed, here) -> {
        run.beginKey();
        List<S3Version> versions = versions(listed);
        List<ImportedVersion<S3Version>> wanted =
            ImportedVersion.allOf(key, versions, now, Findings.IGNORED);
        if (!needsUpdate(wanted, here)) {
          return;
        }
        BucketSettings theirs = inSource.get(bucketOf(key));
        KeyUpdate.Bucket bucket =
            new KeyUpdate.Bucket(
                theirs.versioning() != Versioning.OFF,
                theirs.lock().enabled(),
                hasVersionsHere(bucketOf(key)));
        tasks.run(versions, () -> new KeyUpdate(shared, bucket, key, wanted).run(!here.isEmpty()));
      });
    }
  }

  /** Locks cannot be taken back, so they are set only if the source has stood still. */
  private void requireUnchanged(List<String> buckets, long fingerprint) throws IOException {
    if (!buckets.containsAll(server.buckets()) || listSource(_ -> {}) != fingerprint) {
      throw new CommandFailure(
          "The source has changed during the last pass. Stop all writes to it, and repeat the pass.");
    }
  }

  /** Returns whether it has locked any version, which may take long. */
  private boolean setLocks(ImportTarget target, ImportRun run, PendingLocks locks)
      throws IOException {
    target.sendSettings(
        keys, all -> BucketSettings.NONE.with(Setting.LOCK, all.lock()), null, false);
    locks.apply(keys, run);
    run.requireComplete(ImportRun.NOT_COMPLETE);
    return !locks.isEmpty();
  }

  private void end(ImportTarget target) throws IOException {
    target.sendSettings(keys, Pass::withoutVersioning, null, false);
    for (String bucket : inSource.keySet()) {
      notes.save(bucket, new MoveNotes.Note(versioningHere.get(bucket), true));
    }
  }

  private String result(ImportRun run) {
    return "Imported: "
        + run.progress()
        + sentence(run.count(Proof.EARLIER), "was here already.", "were here already.")
        + sentence(
            run.count(Proof.DIGEST),
            "matches the source's MD5 or checksum.",
            "match the source's MD5 or checksum.")
        + sentence(
            run.count(Proof.NONE),
            "could not be proved by a digest in the source.",
            "could not be proved by a digest in the source.")
        + sentence(
            removals.sum(), "outdated version was removed.", "outdated versions were removed.")
        + run.leftBehind()
        + "\nUsers, their keys, quotas, the ACLs of objects and unfinished uploads stay behind.\n"
        + (isFinal
            ? "The move has ended for %s. Point the applications at this store."
                .formatted(
                    inSource.size() == 1
                        ? "the bucket " + Iterables.getOnlyElement(inSource.keySet())
                        : "%,d buckets that these keys can see".formatted(inSource.size()))
            : "The last pass is still to come: stop all writes to the source, and add --final. It brings locks and bucket settings.");
  }

  private static String sentence(long count, String singular, String plural) {
    return count == 0 ? "" : " " + Display.count(count, singular, plural);
  }
}
