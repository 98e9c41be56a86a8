package io.kittenfs.app.serve;

import com.google.common.base.Joiner;
import com.google.common.collect.Lists;
import io.kittenfs.api.ClusterProblem;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.minio.Loss;
import io.kittenfs.app.minio.MinioDrives;
import io.kittenfs.app.minio.MinioImport;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.http.server.ImportState;
import io.kittenfs.http.server.S3Settings;
import io.kittenfs.model.ChosenKeys;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The import of {@code serve --minio}. A file in the store keeps it closed from before the first
 * write until the last. Thread-safe.
 */
final class ImportAtStart implements ImportState {
  /** Where the store is on a drive of MinIO. No bucket can have this name. */
  private static final String FOLDER = ".kittenfs-data";

  private static final String FILE = "minio-import.json";

  private final List<Path> files;
  private final List<Path> drives;
  private final Optional<Saved> before;
  private volatile Optional<MinioImport> running = Optional.empty();
  private volatile boolean isComplete;
  private volatile Optional<ClusterProblem> advice = Optional.empty();

  /** The content of that file. */
  record Saved(
      List<String> drives, long fingerprint, String stamp, boolean complete, String leftBehind) {}

  private ImportAtStart(List<Path> files, List<Path> drives, Optional<Saved> before) {
    this.files = files;
    this.drives = drives;
    this.before = before;
    this.isComplete = before.filter(Saved::complete).isPresent();
  }

  /** The directory of the store on a volume that may be, or have been, one of MinIO. */
  static Path storeOn(Path volume, boolean isMinio) {
    boolean hasStore =
        Stream.of("worker/identity.json", "master/registry/CURRENT", "cluster-secret")
            .map(volume::resolve)
            .anyMatch(Files::isRegularFile);
    return !hasStore
            && (Files.isDirectory(volume.resolve(FOLDER))
                || (isMinio && MinioDrives.isDrive(volume)))
        ? volume.resolve(FOLDER)
        : volume;
  }

  /**
   * Empty for a store that has nothing to do with MinIO's drives. Each disk has the file, since any
   * may be lost.
   */
  static Optional<ImportAtStart> of(Collection<Path> disks, List<Path> named) throws IOException {
    List<Path> files = disks.stream().map(disk -> disk.resolve(FILE)).toList();
    Optional<Saved> saved = Optional.empty();
    Optional<IOException> unreadable = Optional.empty();
    for (Path file : files) {
      if (Files.exists(file) && saved.filter(Saved::complete).isEmpty()) {
        try {
          saved = Optional.of(WireJson.read(Files.readAllBytes(file), Saved.class));
        } catch (IOException e) {
          unreadable =
              Optional.of(
                  new IOException(
                      file
                          + " cannot be read, so it is unknown whether the import from MinIO has ended. If it has, move that file and MinIO's "
                          + MinioDrives.SYSTEM
                          + " away.",
                      e));
        }
      }
    }
    if (saved.isEmpty() && unreadable.isPresent()) {
      throw unreadable.get();
    }
    List<Path> drives =
        named.isEmpty()
            ? saved.stream().flatMap(it -> it.drives().stream()).map(Path::of).toList()
            : named.stream().map(drive -> drive.toAbsolutePath().normalize()).toList();
    return drives.isEmpty()
        ? Optional.empty()
        : Optional.of(new ImportAtStart(files, drives, saved));
  }

  @Override
  public boolean isRunning() {
    return !isComplete;
  }

  @Override
  public String progress() {
    return "KittenFS imports the data of MinIO: "
        + running.map(MinioImport::progress).orElse("it counts the objects.");
  }

  @Override
  public Optional<ClusterProblem> advice() {
    return advice.filter(any -> drives.stream().anyMatch(MinioDrives::isDrive));
  }

  /** Imports what is missing, and opens the store. */
  void complete(RemoteKeys keys, S3Settings settings, Set<Loss> accepted, PrintWriter messages)
      throws IOException {
    messages.println(
        "Importing the data of MinIO from " + names() + ". Its files stay as they are.");
    if (before.isEmpty() && !keys.isEmpty("")) {
      throw new CommandFailure(
          "This store has objects already. Start it without MinIO's drives, and run kittenfs restore.");
    }
    String stamp = MinioDrives.stamp(drives);
    MinioImport work =
        new MinioImport(
            new MinioDrives(drives),
            accepted,
            settings.root().map(ChosenKeys::accessKey),
            messages,
            InstantSource.system(),
            new SecureRandom());
    if (before.filter(it -> it.fingerprint() != work.fingerprint()).isPresent()) {
      throw new CommandFailure(
          "MinIO's data have changed since this import began. Nobody has used the new store, so empty "
              + Joiner.on(", ").join(Lists.transform(files, Path::getParent))
              + " and start again.");
    }
    work.requirePossible(Optional.of(settings.maxRetention()));
    running = Optional.of(work);
    save(work, stamp, false);
    work.run(keys);
    save(work, stamp, true);
    advise(work.leftBehind());
    isComplete = true;
    running = Optional.empty();
  }

  private void save(MinioImport work, String stamp, boolean isDone) throws IOException {
    for (Path file : files) {
      SyncedFile.replace(
          file,
          WireJson.write(
              new Saved(
                  Lists.transform(drives, Path::toString),
                  work.fingerprint(),
                  stamp,
                  isDone,
                  work.leftBehind())));
    }
  }

  private String names() {
    return Joiner.on(", ").join(drives);
  }

  private void advise(String leftBehind) {
    advice =
        Optional.of(
            new ClusterProblem(
                ADVICE,
                "The files of MinIO are still in "
                    + names()
                    + "."
                    + (leftBehind.isEmpty()
                        ? ""
                        : " Only they have what was left behind: " + leftBehind + "."),
                "Keep them: an import from several drives can store wrong bytes."));
  }

  /** After an earlier import, looks whether MinIO has written since. That may take a walk. */
  void review(Consumer<String> warnings) {
    before
        .filter(saved -> saved.complete() && drives.stream().anyMatch(MinioDrives::isDrive))
        .ifPresent(
            saved -> {
              if (isUnchanged(saved)) {
                advise(saved.leftBehind());
                return;
              }
              ClusterProblem changed =
                  new ClusterProblem(
                      ADVICE,
                      "MinIO has written to "
                          + names()
                          + " since the import, and KittenFS lacks those changes.",
                      "Keep its files, and copy what you need with mc mirror.");
              advice = Optional.of(changed);
              warnings.accept(changed.text() + " " + changed.remedy());
            });
  }

  private boolean isUnchanged(Saved saved) {
    try {
      return saved.stamp().equals(MinioDrives.stamp(drives))
          || saved.fingerprint() == new MinioDrives(drives).fingerprint();
    } catch (IOException e) {
      return false;
    }
  }
}
