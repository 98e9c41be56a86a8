package io.kittenfs.app.serve;

import io.kittenfs.app.disks.ServerDisks;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.app.minio.drives.ObjectSearch;
import io.kittenfs.commands.NodeDirectories;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.BucketName;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds data in a directory that {@code kittenfs serve} would not show, and describes them in a
 * message.
 */
final class ForeignData {
  private ForeignData() {}

  /** A message if the directory, or one below it, has data of MinIO. */
  static Optional<String> describeMinioData(Path directory) {
    ObjectSearch found = new ObjectSearch(directory);
    return found
        .drive()
        .map(it ->
            it
                + " "
                + """
                holds data of MinIO, which this store does not show. To import them, run one of:
                  kittenfs serve --minio OLD_DIR...
                  kittenfs serve --minio NEW_DIR --restore OLD_DIR\
                """)
        .or(found::describeObjectsWithoutDrive);
  }

  /**
   * Refuses to take MinIO's place without its objects. An existing store may keep a whole drive in
   * a folder, as after an import from there.
   */
  static void refuseStartBesideMinioData(Path directory, boolean isNewStore) {
    if (isNewStore) {
      Optional<String> found = describeMinioData(directory);
      if (found.isPresent()) {
        throw KittenException.invalid("Nothing was changed: " + found.get());
      }
    } else if (MinioDrives.isDrive(directory)
        || new ObjectSearch(directory).describeObjectsWithoutDrive().isPresent()) {
      throw KittenException.invalid(
          "Nothing was changed: %s holds data of MinIO beside a store that does not show them. Move MinIO's buckets and .minio.sys to a directory of their own, start again, and import that with kittenfs restore DIR."
              .formatted(directory));
    }
  }

  /** Refuses to begin an empty store in a directory whose objects it would not show. */
  static void refuseNewStoreInNodeData(ServerDisks disks) throws IOException {
    Optional<String> found =
        disks.usedDirectoriesByNumber().values().stream()
            .flatMap(
                disk -> describeSingleNodeData(disk).or(() -> describeStoreAbove(disk)).stream())
            .findFirst();
    if (found.isPresent() && disks.areNew()) {
      throw KittenException.invalid(found.get() + " No store was created.");
    }
  }

  /** Finds the store of a user who runs {@code serve} in its directory instead of beside it. */
  private static Optional<String> describeStoreAbove(Path directory) {
    return Optional.of(directory.toAbsolutePath())
        .filter(it -> it.endsWith(NodeDirectories.DEFAULT))
        .map(Path::getParent)
        .filter(above -> describeSingleNodeData(above.resolve("worker")).isPresent())
        .map(above ->
            above + " is the directory of a store. To start that, name it after kittenfs serve.");
  }

  static Optional<String> describeSingleNodeData(Path directory) {
    return Stream.of(Map.entry("worker", "identity.json"), Map.entry("master", "registry/CURRENT"))
        .filter(node -> Files.exists(directory.resolve(node.getValue())))
        .map(node ->
            "%s holds the data of a single %s, which serve does not use. Run kittenfs %s --data with it, or serve the directory above it if serve has made it."
                .formatted(directory, node.getKey(), node.getKey()))
        .findFirst();
  }

  /**
   * The names of the empty directories that a set-up script for MinIO has created with mkdir to
   * serve as buckets. Buckets for which MinIO has metadata are omitted: the import creates those
   * once, so they do not reappear at each start after a user has deleted them.
   */
  static Stream<String> emptyBuckets(Path directory) {
    return sortedChildren(directory)
        .map(Path::toFile)
        .filter(it -> Arrays.equals(it.list(), new String[0]))
        .map(File::getName)
        .filter(name ->
            Files.notExists(directory.resolve(".minio.sys/buckets/" + name + "/.metadata.bin")))
        .filter(name ->
            BucketName.isValid(name) && !name.matches("(master|worker)(-[0-9]+)?|tls|run|import"));
  }

  private static Stream<Path> sortedChildren(Path directory) {
    return Stream.ofNullable(directory.toFile().listFiles())
        .flatMap(Stream::of)
        .map(File::toPath)
        .sorted();
  }
}
