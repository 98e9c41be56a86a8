package io.kittenfs.app.serve;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds data in a directory that {@code kittenfs serve} would not show. Methods return a message
 * about them.
 */
final class ForeignData {
  private ForeignData() {}

  static Optional<String> ofMinio(Path directory) {
    return Optional.of(directory)
        .filter(it -> Files.exists(it.resolve(".minio.sys")))
        .map(
            it ->
                it
                    +
"""
 holds data of MinIO, which KittenFS cannot read. Keep MinIO running on it, start
KittenFS on a new directory or volume, and copy the buckets:
  mc alias set old http://MINIO:9000 USER PASSWORD
  mc alias set new http://KITTENFS:9000 USER PASSWORD
  mc mirror --preserve old new""");
  }

  static Optional<String> ofSingleNode(Path directory) {
    return Stream.of(Map.entry("worker", "identity.json"), Map.entry("master", "registry/CURRENT"))
        .filter(node -> Files.exists(directory.resolve(node.getValue())))
        .map(
            node ->
                "%s holds the data of a single %s, which serve does not use. Run kittenfs %s --data with it."
                    .formatted(directory, node.getKey(), node.getKey()))
        .findFirst();
  }
}
