package io.kittenfs.e2e.minio;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.e2e.doors.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A MinIO with its drives. Every stop is a kill, and drives change only while it is stopped. */
final class MinioDeployment implements AutoCloseable {
  static final String OLDEST = "minio-2023";
  static final String NEWEST = "minio";

  enum Failure {
    MISSING,
    EMPTY,
    WITHOUT_FORMAT
  }

  private final Path directory;
  private final DrivePlan plan;
  private final Map<String, String> variables;
  private volatile ServerProcess server;

  MinioDeployment(Path directory, DrivePlan plan, Map<String, String> variables) {
    this.directory = directory;
    this.plan = plan;
    this.variables = variables;
  }

  DrivePlan plan() {
    return plan;
  }

  ServerProcess server() {
    return server;
  }

  /** All drives, as one argument of MinIO or KittenFS. */
  Path drives() {
    return drives("old");
  }

  private Path drives(String name) {
    return directory.resolve(name + (plan.count() == 1 ? "1" : "{1..." + plan.count() + "}"));
  }

  private Path drive(String name, int number) {
    return directory.resolve(name + number);
  }

  void start(String release) throws IOException, InterruptedException {
    server = ServerProcess.degradedMinio(release, drives(), variables);
  }

  /** Takes drives away, and leaves them offline or lets MinIO format new ones in their place. */
  void takeAway(List<Integer> numbers, boolean isReplaced) throws IOException {
    for (int number : numbers) {
      Files.move(drive("old", number), drive("away", number));
      if (!isReplaced) {
        keepOffline(drive("old", number));
      }
    }
  }

  /** MinIO would format and heal a missing directory, but it cannot use a file. */
  private static void keepOffline(Path drive) throws IOException {
    Files.createFile(drive);
  }

  /** Puts drives back as they were taken away. */
  void putBack(List<Integer> numbers) throws IOException {
    for (int number : numbers) {
      delete(drive("old", number));
      Files.move(drive("away", number), drive("old", number));
    }
  }

  /** Keeps the drives that have replaced these, however far MinIO has healed them. */
  void discard(List<Integer> numbers) throws IOException {
    for (int number : numbers) {
      delete(drive("away", number));
    }
  }

  void fail(int number, Failure failure) throws IOException {
    Path drive = drive("old", number);
    if (failure == Failure.WITHOUT_FORMAT) {
      // MinIO may not have formatted a replacement yet.
      Files.deleteIfExists(drive.resolve(".minio.sys/format.json"));
    } else {
      delete(drive);
    }
    if (failure == Failure.EMPTY) {
      Files.createDirectory(drive);
    }
  }

  private static void delete(Path path) throws IOException {
    MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
  }

  /**
   * Starts the newest MinIO on a copy of the drives, with the stale and the failed ones offline. A
   * stale drive can win a race for an answer of MinIO. The others have every acknowledged write, so
   * their answers are those of the quorum, and nothing is healed.
   */
  ServerProcess oracle() throws IOException, InterruptedException {
    Files.createDirectory(directory.resolve("oracle"));
    for (int number = 1; number <= plan.count(); number++) {
      if (plan.unreliable().contains(number)) {
        keepOffline(drive("oracle/old", number));
      } else {
        Programs.run(
            "cp", "cp -a '%s' '%s'".formatted(drive("old", number), drive("oracle/old", number)));
      }
    }
    return ServerProcess.degradedMinio(NEWEST, drives("oracle/old"), variables);
  }

  @Override
  public void close() {
    if (server != null) {
      server.close();
    }
  }
}
