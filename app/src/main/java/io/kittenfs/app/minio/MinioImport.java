package io.kittenfs.app.minio;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import io.kittenfs.api.ClusterStatus;
import io.kittenfs.app.minio.drives.Findings;
import io.kittenfs.app.minio.drives.Loss;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.app.minio.drives.MinioVersion;
import io.kittenfs.app.minio.drives.Proof;
import io.kittenfs.client.KittenClient;
import io.kittenfs.client.internal.Call;
import io.kittenfs.client.internal.Transport;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.backup.RestoreReport;
import io.kittenfs.wire.backup.SavedSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Imports the objects, settings and users on MinIO's drives into a store. Its methods throw unless
 * everything was imported, or the operator has accepted its loss.
 */
public final class MinioImport {
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

  private final MinioDrives drives;
  private final PrintWriter messages;
  private final InstantSource clock;
  private final Instant startedAt;
  private final Losses losses;
  private final FailureLog failures;
  private final Survey survey;
  private final SavedSettings.Users users;
  private final AtomicLong doneVersions = new AtomicLong();
  private final Multiset<Proof> proofs = ConcurrentHashMultiset.create();
  private final AtomicLong doneBytes = new AtomicLong();
  private final Set<String> refusedSettings = new HashSet<>();
  private Instant lastReportTime;
  private volatile boolean hasMetOtherObjects;

  private interface VersionAction {
    Proof apply(ImportedVersion version, BucketSettings bucket) throws IOException;
  }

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
    this.clock = clock;
    this.startedAt = clock.instant();
    this.lastReportTime = startedAt;
    this.losses = new Losses(accepted, messages);
    this.failures = new FailureLog(messages);
    drives.reportFailed(losses);
    this.survey = new Survey(drives, losses, startedAt);
    this.users = new MinioUsers(drives, losses, startedAt, random).read(root);
    new MinioConfig(drives, losses).report();
    losses.printCounts();
    messages.printf(
        "MinIO has %s, %s%n",
        Display.count(
            users.tokens().size(), "user or service account", "users and service accounts"),
        survey.describe());
  }

  /**
   * Reads every version and verifies it against its digest or parity, as the import would. Writes
   * nothing.
   */
  public void check() throws IOException {
    forEach(MinioImport::verifyBytes);
    requireComplete("Nothing was written.");
    messages.println("Checked: " + result());
  }

  private static Proof verifyBytes(ImportedVersion version, BucketSettings bucket)
      throws IOException {
    return version.source().copyTo(OutputStream.nullOutputStream());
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
    if (maxRetention.filter(max -> survey.longestLock.compareTo(max) > 0).isPresent()) {
      throw new CommandFailure(survey.maxRetentionAdvice() + " Nothing was written.");
    }
    ClusterStatus status = keys.withClient(KittenClient::status);
    int copies = Objects.requireNonNullElse(status.replicas(), 1);
    requireRoom(keys, status.usableBytes(), copies);
    sendSettings(keys, UnaryOperator.identity(), users, true);
    if (drives.areSeveral() && copies == 1) {
      messages.println(
          "Warning: MinIO could survive the loss of a drive, but this store cannot: it keeps one copy of each object. Give it three disks, or put it on a mirror such as RAID 1.");
    }
  }

  /** Stores everything in a cluster, and replaces no object there. Call {@link #prepare} first. */
  public void run(RemoteKeys keys) throws IOException {
    note().save(keys);
    for (String bucket : survey.buckets.keySet()) {
      createIfMissing(keys, bucket);
    }
    sendSettings(
        keys,
        all ->
            BucketSettings.NONE
                .with(Setting.VERSIONING, all.versioning())
                .with(Setting.LOCK, all.lock()),
        null,
        false);
    forEach((version, bucket) -> version.store(keys, bucket));
    requireComplete(
        hasMetOtherObjects
            ? "An import replaces nothing. Import into a new store, or first delete the store's own objects with these keys."
            : "The import is not complete; repeat it to continue.");
    // The other settings come last: a quota may be exceeded, lifecycle rules count versions, and
    // imported objects must cause no events.
    sendSettings(keys, UnaryOperator.identity(), users, false);
    messages.println("Imported: " + result());
  }

  private ImportNote note() {
    return new ImportNote(drives.deploymentId(), survey.fingerprint);
  }

  private String result() {
    return progress()
        + " %s MinIO's MD5 or checksum"
            .formatted(Display.count(proofs.count(Proof.DIGEST), "matches", "match"))
        + (proofs.contains(Proof.PARITY)
            ? ", and "
                + Display.count(
                    proofs.count(Proof.PARITY),
                    "has none but matches its parity",
                    "have none but match their parity")
            : "")
        + "."
        + (unverifiedCount() == 0
            ? ""
            : " %,d could not be proved, because MinIO recorded no digest, and these drives have no parity of them."
                .formatted(unverifiedCount()))
        + (lossSummary().isEmpty() ? "" : " Left behind: " + lossSummary() + ".");
  }

  /** How many versions have neither a digest nor parity. */
  public long unverifiedCount() {
    return proofs.count(Proof.NONE);
  }

  private static void createIfMissing(RemoteKeys keys, String bucket) throws IOException {
    try {
      keys.askWithRetries(Call.of("POST", KvProtocol.BUCKETS_ROUTE + "/" + bucket), Void.class);
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.CONFLICT)) {
        throw e;
      }
    }
  }

  /** The fingerprint of the drives when the import began. */
  public long fingerprint() {
    return survey.fingerprint;
  }

  /** The losses, such as "3 encrypted"; empty text for none. */
  public String lossSummary() {
    return losses.summary();
  }

  /** The progress as a sentence. May be called on any thread. */
  public String progress() {
    return "%,d of %s, %s of %s."
        .formatted(
            doneVersions.get(),
            Display.count(survey.versionCount, "version"),
            Display.size(doneBytes.get()),
            Display.size(survey.bytes));
  }

  /**
   * Fails if the store is too small. What the store has in MinIO's buckets counts as imported,
   * since an earlier run may have stored it.
   */
  private void requireRoom(RemoteKeys keys, Long usableBytes, int copies) throws IOException {
    if (usableBytes != null
        && survey.neededBytes() > usableBytes
        && survey.neededBytes() > usableBytes + alreadyImportedBytes(keys)) {
      throw new CommandFailure(
          "The import needs %s, but the store has room for %s. Nothing was written. For another disk: kittenfs serve --minio NEW_DIR --restore OLD_DIR%s"
              .formatted(
                  Display.size(survey.neededBytes()),
                  Display.size(usableBytes),
                  copies > 1
                      ? ". With --replicas 1, a new store keeps one copy instead of three."
                      : ""));
    }
  }

  private long alreadyImportedBytes(RemoteKeys keys) throws IOException {
    LongAdder room = new LongAdder();
    keys.buckets()
        .forEach(bucket -> {
          if (survey.buckets.containsKey(bucket.name()) && bucket.usage() != null) {
            room.add(Survey.neededBytes(bucket.usage().bytes(), bucket.usage().objects()));
          }
        });
    return room.sum();
  }

  private void requireComplete(String outcomeMessage) throws IOException {
    if (!failures.isStopped() && drives.fingerprint() != survey.fingerprint) {
      throw new CommandFailure(
          "MinIO has written meanwhile. Stop it, and import into a new store.");
    }
    if (failures.count() > 0) {
      throw new CommandFailure(
          "%s failed. %s".formatted(Display.count(failures.count(), "object"), outcomeMessage),
          failures.exitCode());
    }
    losses.requireAccepted(outcomeMessage);
  }

  /**
   * Sends settings to the store: for each bucket those that {@code selectSettings} selects, and the
   * users in {@code usersToAdd} unless that is null.
   */
  private void sendSettings(
      RemoteKeys keys,
      UnaryOperator<BucketSettings> selectSettings,
      SavedSettings.Users usersToAdd,
      boolean isDryRun)
      throws IOException {
    ClusterSettings rules =
        ClusterSettings.NONE.with(
            new TreeMap<>(Maps.transformValues(survey.buckets, selectSettings::apply)), startedAt);
    RestoreReport report =
        keys.askWithRetries(
            Transport.post("/settings:restore", SavedSettings.of(null, rules, usersToAdd))
                .with("force", true)
                .with("dry_run", Boolean.toString(isDryRun)),
            RestoreReport.class);
    Stream.concat(
            report.leftOut().stream(),
            report.failed().stream().map(it -> it.name() + ": " + it.detail()))
        .filter(refusedSettings::add)
        .forEach(text ->
            losses.reportLoss(
                "the store refuses",
                (text.startsWith("token")
                        ? Loss.USERS
                        : text.startsWith(Setting.EVENTS.label())
                            ? Loss.NOTIFICATIONS
                            : Loss.SETTINGS)
                    .because(text)));
    losses.requireAccepted(
        isDryRun ? "Nothing was written." : "The import is not complete; repeat it to continue.");
  }

  private void forEach(VersionAction step) throws IOException {
    AtomicLong seen = new AtomicLong();
    try (KeyTasks tasks = new KeyTasks()) {
      for (Map.Entry<String, BucketSettings> bucket : survey.buckets.entrySet()) {
        drives.walk(
            bucket.getKey(),
            (key, found) -> {
              if (failures.isStopped()) {
                throw new CommandFailure(
                    "The import is not complete; repeat it to continue.", failures.exitCode());
              }
              List<ImportedVersion> versions =
                  ImportedVersion.allOf(
                      key,
                      losses.accepts(Loss.ETAGS)
                          ? Lists.transform(found, MinioVersion::withRandomParts)
                          : found,
                      startedAt,
                      Findings.IGNORED);
              seen.addAndGet(versions.size());
              tasks.run(found, () -> apply(step, versions, bucket.getValue()));
              report();
            },
            Findings.IGNORED);
      }
    }
    if (seen.get() != survey.versionCount) {
      failures.add("MinIO's drives", "they showed other versions than at first.");
    }
  }

  /**
   * Applies a step to the versions of a key, the newest first. After a failure, the older ones are
   * skipped: if they are locked, no version could be placed above them later.
   */
  private void apply(VersionAction step, List<ImportedVersion> versions, BucketSettings bucket) {
    boolean hasNewer = false;
    VersionAction next = step;
    for (ImportedVersion version : versions) {
      try {
        Proof proof = next.apply(hasNewer ? version : version.asNewest(), bucket);
        if (!hasNewer) {
          version.noteIfBecomesCurrent(losses);
        }
        hasNewer = true;
        if (!version.source().isMarker()) {
          proofs.add(proof);
        }
        doneVersions.incrementAndGet();
        doneBytes.addAndGet(version.source().size());
      } catch (Loss.LossException e) {
        losses.reportLoss(version.name(), e);
        if (!losses.accepts(e.kind)) {
          // Store no older version, but still check each, so that the refusal names all that is
          // lost.
          next = MinioImport::verifyBytes;
        }
      } catch (ImportedVersion.OtherObjectException e) {
        hasMetOtherObjects = true;
        failures.add(version.name(), e.getMessage());
        return;
      } catch (IOException | RuntimeException | Error e) {
        failures.addFromTask(version.name(), e);
        return;
      }
    }
  }

  private void report() {
    if (clock.instant().isAfter(lastReportTime.plus(REPORT_INTERVAL))) {
      lastReportTime = clock.instant();
      messages.println(progress());
    }
  }
}
