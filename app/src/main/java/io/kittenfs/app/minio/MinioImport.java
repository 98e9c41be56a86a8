package io.kittenfs.app.minio;

import com.google.common.collect.Lists;
import io.kittenfs.api.ClusterStatus;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.ImportRun;
import io.kittenfs.app.imports.ImportTarget;
import io.kittenfs.app.imports.ImportedVersion;
import io.kittenfs.app.imports.KeyTasks;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.imports.Losses;
import io.kittenfs.app.imports.Proof;
import io.kittenfs.app.imports.Survey;
import io.kittenfs.app.minio.drives.DriveWalk;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.app.minio.drives.MinioVersion;
import io.kittenfs.client.KittenClient;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.wire.backup.SavedSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Imports the objects, settings and users on MinIO's drives into a store. Its methods throw unless
 * everything was imported, or the operator has accepted its loss.
 */
public final class MinioImport {
  private final MinioDrives drives;
  private final PrintWriter messages;
  private final Instant startedAt;
  private final Losses losses;
  private final Survey survey;
  private final ImportRun run;
  private final ImportTarget target;
  private final long fingerprint;
  private final SavedSettings.Users users;
  private volatile boolean hasMetOtherObjects;

  /**
   * Examines the drives, and reports what cannot be imported.
   *
   * @param root the name of MinIO's root user
   * @param random must be unpredictable
   */
  public MinioImport(
      MinioDrives drives,
      Set<Loss> accepted,
      Optional<String> root,
      PrintWriter messages,
      InstantSource clock,
      RandomGenerator random)
      throws IOException {
    this.drives = drives;
    this.messages = messages;
    this.startedAt = clock.instant();
    this.losses =
        new Losses(
            accepted, messages, " A running MinIO may still give such objects to mc mirror.");
    this.survey = new Survey(losses, startedAt);
    this.run = new ImportRun(survey, losses, messages, clock);
    this.target = new ImportTarget(survey, losses, startedAt);
    drives.reportFailed(losses);
    this.fingerprint = surveyBuckets();
    this.users = new MinioUsers(drives, losses, startedAt, random).read(root);
    new MinioConfig(drives, losses).report();
    losses.printCounts();
    messages.printf(
        "MinIO has %s, %s%n",
        Display.count(
            users.tokens().size(), "user or service account", "users and service accounts"),
        survey.describe());
  }

  /** Counts what can be imported, and returns the drives' fingerprint. Reads no large object. */
  private long surveyBuckets() throws IOException {
    AtomicLong sum = new AtomicLong(drives.fingerprintOfSystem());
    for (String bucket : drives.buckets()) {
      if (drives.isRemnant(bucket)) {
        losses.note("bucket " + bucket, DriveWalk.REMNANT_NOTE);
        sum.addAndGet(drives.fingerprint(bucket));
      } else if (Survey.allowsName(bucket, losses)) {
        survey.addBucket(bucket, MinioBucket.settings(drives, bucket, losses));
        drives.walk(
            bucket,
            (key, found) -> {
              sum.addAndGet(MinioDrives.fingerprint(key, found));
              for (ImportedVersion<MinioVersion> version : survey.addKey(bucket, key, found)) {
                survey.addLock(
                    bucket, version, ObjectLock.of(version.source().fields(key, losses)));
              }
            },
            losses);
      } else {
        sum.addAndGet(drives.fingerprint(bucket));
      }
    }
    return sum.get();
  }

  /**
   * Reads every version and verifies it against its digest or parity, as the import would. Writes
   * nothing.
   */
  public void check() throws IOException {
    forEach(_ -> ImportRun::verifyBytes);
    requireComplete("Nothing was written.");
    messages.println("Checked: " + result());
  }

  /**
   * Refuses an import that could not be completed, and writes nothing.
   *
   * @param maxRetention the longest lock of the store, if it is known
   */
  public void prepare(RemoteKeys keys, Optional<Duration> maxRetention) throws IOException {
    drives.requireStopped();
    note().requireNoOtherState(keys);
    losses.requireAccepted("Nothing was written.");
    if (maxRetention.filter(max -> survey.longestLock().compareTo(max) > 0).isPresent()) {
      throw new CommandFailure(survey.maxRetentionAdvice() + " Nothing was written.");
    }
    ClusterStatus status = keys.withClient(KittenClient::status);
    int copies = Objects.requireNonNullElse(status.replicas(), 1);
    target.requireRoom(
        keys,
        status.usableBytes(),
        "For another disk: kittenfs serve --minio NEW_DIR --restore OLD_DIR"
            + (copies > 1
                ? ". With --replicas 1, a new store keeps one copy instead of three."
                : ""));
    target.sendSettings(keys, UnaryOperator.identity(), users, true);
    if (drives.areSeveral() && copies == 1) {
      messages.println(
          "Warning: MinIO could survive the loss of a drive, but this store cannot: it keeps one copy of each object. Give it three disks, or put it on a mirror such as RAID 1.");
    }
  }

  /** Stores everything in a cluster, and replaces no object there. Call {@link #prepare} first. */
  public void run(RemoteKeys keys) throws IOException {
    note().save(keys);
    for (String bucket : survey.buckets().keySet()) {
      ImportTarget.createIfMissing(keys, bucket);
    }
    target.sendSettings(
        keys,
        all ->
            BucketSettings.NONE
                .with(Setting.VERSIONING, all.versioning())
                .with(Setting.LOCK, all.lock()),
        null,
        false);
    forEach(bucket -> version -> store(new VersionCopy(keys, version, bucket)));
    requireComplete(
        hasMetOtherObjects
            ? "An import replaces nothing. Import into a new store, or first delete the store's own objects with these keys."
            : ImportRun.NOT_COMPLETE);
    // The other settings come last: a quota may be exceeded, lifecycle rules count versions, and
    // imported objects must cause no events.
    target.sendSettings(keys, UnaryOperator.identity(), users, false);
    messages.println("Imported: " + result());
  }

  private Proof store(VersionCopy copy) throws IOException {
    try {
      return copy.store();
    } catch (VersionCopy.OtherObjectException e) {
      hasMetOtherObjects = true;
      throw e;
    }
  }

  private ImportNote note() {
    return new ImportNote(drives.deploymentId(), fingerprint);
  }

  private String result() {
    return progress()
        + " %s MinIO's MD5 or checksum"
            .formatted(Display.count(run.count(Proof.DIGEST), "matches", "match"))
        + (run.count(Proof.PARITY) > 0
            ? ", and "
                + Display.count(
                    run.count(Proof.PARITY),
                    "has none but matches its parity",
                    "have none but match their parity")
            : "")
        + "."
        + (unverifiedCount() == 0
            ? ""
            : " %,d could not be proved, because MinIO recorded no digest, and these drives have no parity of them."
                .formatted(unverifiedCount()))
        + run.leftBehind();
  }

  /** How many versions have neither a digest nor parity. */
  public long unverifiedCount() {
    return run.count(Proof.NONE);
  }

  /** The fingerprint of the drives when the import began. */
  public long fingerprint() {
    return fingerprint;
  }

  /** The losses, such as "3 encrypted"; empty text for none. */
  public String lossSummary() {
    return losses.summary();
  }

  /** The progress as a sentence. May be called on any thread. */
  public String progress() {
    return run.progress();
  }

  private void requireComplete(String outcomeMessage) throws IOException {
    if (!run.failures().isStopped() && drives.fingerprint() != fingerprint) {
      throw new CommandFailure(
          "MinIO has written meanwhile. Stop it, and import into a new store.");
    }
    run.requireComplete(outcomeMessage);
  }

  private void forEach(Function<BucketSettings, ImportRun.Step<MinioVersion>> stepInBucket)
      throws IOException {
    AtomicLong seen = new AtomicLong();
    try (KeyTasks tasks = new KeyTasks()) {
      for (Map.Entry<String, BucketSettings> bucket : survey.buckets().entrySet()) {
        drives.walk(
            bucket.getKey(),
            (key, found) -> {
              run.beginKey();
              List<ImportedVersion<MinioVersion>> versions =
                  ImportedVersion.allOf(
                      key,
                      losses.accepts(Loss.ETAGS)
                          ? Lists.transform(found, MinioVersion::withRandomParts)
                          : found,
                      startedAt,
                      Findings.IGNORED);
              seen.addAndGet(versions.size());
              tasks.run(found, () -> run.apply(stepInBucket.apply(bucket.getValue()), versions));
            },
            Findings.IGNORED);
      }
    }
    if (seen.get() != survey.versionCount()) {
      run.failures().add("MinIO's drives", "they showed other versions than at first.");
    }
  }
}
