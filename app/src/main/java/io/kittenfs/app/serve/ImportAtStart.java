package io.kittenfs.app.serve;

import com.google.common.base.Joiner;
import com.google.common.collect.Lists;
import io.kittenfs.access.ChosenKeys;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.legacy.OldImports;
import io.kittenfs.app.minio.MinioImport;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.http.settings.ImportState;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The import from MinIO that {@code serve --minio} runs at the start. An {@link ImportRecord} on
 * the disks keeps the store closed to clients from before the import's first write until after its
 * last. Thread-safe.
 */
final class ImportAtStart implements ImportState {
  private final List<Path> storeDisks;
  private final List<Path> minioDrives;
  private volatile Optional<ImportRecord> record;
  private volatile Optional<MinioImport> runningImport = Optional.empty();
  private volatile boolean hasFoundNoKeys;
  private volatile boolean isReviewed;
  private volatile Optional<FoundProblem> laterWritesProblem = Optional.empty();

  private ImportAtStart(
      List<Path> storeDisks, List<Path> minioDrives, Optional<ImportRecord> record) {
    this.storeDisks = storeDisks;
    this.minioDrives = minioDrives;
    this.record = record;
  }

  /**
   * The import from the named drives, or from those in the saved record. Empty if there are
   * neither.
   */
  static Optional<ImportAtStart> of(Collection<Path> disks, List<Path> namedMinioDrives)
      throws IOException {
    Optional<ImportRecord> saved = ImportRecord.read(disks);
    List<Path> drives =
        namedMinioDrives.isEmpty()
            ? saved.stream().flatMap(it -> it.drives().stream()).map(Path::of).toList()
            : namedMinioDrives.stream().map(drive -> drive.toAbsolutePath().normalize()).toList();
    return drives.isEmpty()
        ? Optional.empty()
        : Optional.of(new ImportAtStart(List.copyOf(disks), drives, saved));
  }

  @Override
  public boolean isRunning() {
    return record.filter(ImportRecord::complete).isEmpty();
  }

  @Override
  public String progress() {
    return "KittenFS imports the data of MinIO: "
        + runningImport.map(MinioImport::progress).orElse("it counts the objects.");
  }

  /** Imports what is missing, and opens the store. */
  void complete(RemoteKeys keys, S3Settings settings, Set<Loss> accepted, PrintWriter messages)
      throws IOException {
    messages.println(
        "Importing the data of MinIO from " + driveNames() + ". Its files stay as they are.");
    if (record.isEmpty() && !keys.isEmpty("")) {
      throw new CommandFailure(
          "This store has objects already. Start it without MinIO's drives, and run kittenfs restore.");
    }
    hasFoundNoKeys = true;
    if (record.filter(ImportRecord::needsRepair).isPresent()) {
      throw mustStartOver(OldImports.REASON_TO_START_OVER);
    }
    String stamp = MinioDrives.changeStamp(minioDrives);
    MinioImport work =
        new MinioImport(
            new MinioDrives(minioDrives),
            accepted,
            settings.root().map(ChosenKeys::accessKey),
            messages,
            InstantSource.system(),
            new SecureRandom());
    if (record
        .filter(it ->
            it.fingerprint() == null
                ? !it.stamp().equals(stamp)
                : it.fingerprint() != work.fingerprint())
        .isPresent()) {
      throw mustStartOver("MinIO's data have changed since this import began.");
    }
    work.prepare(keys, Optional.of(settings.maxRetention()));
    runningImport = Optional.of(work);
    save(work, stamp, false);
    work.run(keys);
    isReviewed = true;
    save(work, stamp, true);
    runningImport = Optional.empty();
  }

  private CommandFailure mustStartOver(String why) {
    return new CommandFailure(
        why
            + " Nobody has used the new store, so empty "
            + Joiner.on(", ").join(storeDisks)
            + " and start again.");
  }

  private void save(MinioImport work, String driveChangeStamp, boolean isDone) throws IOException {
    ImportRecord next =
        new ImportRecord(
            Lists.transform(minioDrives, Path::toString),
            work.fingerprint(),
            driveChangeStamp,
            isDone,
            work.lossSummary(),
            work.unverifiedCount(),
            false);
    // The store no longer counts as untouched: even if the writes below fail, a disk may have the
    // record.
    hasFoundNoKeys = false;
    for (Path disk : storeDisks) {
      next.writeTo(disk);
    }
    record = Optional.of(next);
  }

  /** Whether the import was refused before its first write, in a store without keys. */
  boolean hasLeftStoreEmpty() {
    return hasFoundNoKeys && record.isEmpty();
  }

  private String driveNames() {
    return Joiner.on(", ").join(minioDrives);
  }

  private boolean hasDrives() {
    return minioDrives.stream().anyMatch(MinioDrives::isDrive);
  }

  @Override
  public Optional<FoundProblem> problem() {
    return record
        .filter(it -> it.complete() && it.needsRepair())
        .map(_ -> OldImports.repairProblem(minioDrives));
  }

  @Override
  public synchronized void markCompared() throws IOException {
    Optional<ImportRecord> next =
        record.filter(ImportRecord::complete).map(it -> it.withNeedsRepair(false));
    if (next.isEmpty()) {
      return;
    }
    List<IOException> failures = new ArrayList<>();
    for (Path disk : storeDisks) {
      try {
        next.get().writeTo(disk);
      } catch (IOException e) {
        failures.add(e);
      }
    }
    if (failures.size() == storeDisks.size()) {
      throw failures.get(0);
    }
    record = next;
  }

  @Override
  public Optional<FoundProblem> advice() {
    return isReviewed && hasDrives()
        ? laterWritesProblem.or(
            () -> record.filter(it -> !it.needsRepair()).map(this::adviceOnFiles))
        : Optional.empty();
  }

  private FoundProblem adviceOnFiles(ImportRecord saved) {
    String text = "The files of MinIO are still in " + driveNames() + ".";
    if (!saved.leftBehind().isEmpty()) {
      return new FoundProblem(
          ProblemType.MINIO_FILES,
          FoundProblem.NO_SUBJECT,
          text + " Only they have what was left behind: " + saved.leftBehind() + ".",
          "Keep them as long as you may need that.");
    }
    return new FoundProblem(
        ProblemType.MINIO_FILES,
        FoundProblem.NO_SUBJECT,
        text
            + (saved.unproved() == 0
                ? ""
                : " The import could not prove %s."
                    .formatted(Display.count(saved.unproved(), "version"))),
        "When you have a backup and no longer need to go back, delete "
            + MinioDrives.SYSTEM_DIRECTORY
            + " and the directories of the buckets there."
            + (storeDisks.get(0).endsWith(StoreDirectories.FOLDER)
                ? " Keep " + StoreDirectories.FOLDER + "."
                : ""));
  }

  /**
   * After the import, warns if it needs a repair, or if MinIO has written since. May walk all
   * drives.
   */
  void warnOfProblemsAfterImport(Consumer<String> warnings) {
    Consumer<FoundProblem> warn = it -> warnings.accept(it.text() + " " + it.remedy());
    problem().ifPresent(warn);
    laterWritesProblem =
        record
            .filter(
                saved -> hasDrives() && !saved.stamp().equals(MinioDrives.changeStamp(minioDrives)))
            .flatMap(this::describeLaterWrites)
            .map(text ->
                new FoundProblem(
                    ProblemType.MINIO_FILES,
                    FoundProblem.NO_SUBJECT,
                    text,
                    "Keep its files, and copy what you need with mc mirror."));
    isReviewed = true;
    laterWritesProblem.ifPresent(warn);
  }

  private Optional<String> describeLaterWrites(ImportRecord saved) {
    String unknown = "MinIO may have written to " + driveNames() + " since the import.";
    try {
      if (saved.fingerprint() == null) {
        return Optional.of(unknown);
      }
      return saved.fingerprint() == new MinioDrives(minioDrives).fingerprint()
          ? Optional.empty()
          : Optional.of(
              "MinIO has written to "
                  + driveNames()
                  + " since the import, and KittenFS lacks those changes.");
    } catch (IOException e) {
      return Optional.of(unknown);
    }
  }
}
