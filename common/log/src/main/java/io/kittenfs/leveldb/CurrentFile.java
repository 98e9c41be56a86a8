package io.kittenfs.leveldb;

import io.kittenfs.files.SyncedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * The file {@code CURRENT} of a LevelDB directory, which names the manifest in use. When the Java
 * engine opens a directory, it writes and syncs a new manifest, and then replaces CURRENT. Where a
 * rename does not replace a file (Windows), it overwrites CURRENT in place. A crash at that moment
 * leaves a CURRENT without a name; the newest manifest is then the right one.
 */
final class CurrentFile {
  private static final String MANIFEST = "MANIFEST-";

  private CurrentFile() {}

  /** The manifest that CURRENT names, which may be missing. */
  static Optional<Path> namedManifest(Path directory) throws IOException {
    return SyncedFile.read(directory.resolve("CURRENT"))
        .filter(CurrentFile::namesManifest)
        .map(name -> directory.resolve(new String(name, StandardCharsets.US_ASCII).strip()));
  }

  /** Makes CURRENT name this manifest, if CURRENT is missing or names no manifest. */
  static void restore(Path manifest) throws IOException {
    if (namedManifest(manifest.getParent()).isEmpty()) {
      Path next = manifest.resolveSibling("CURRENT.dbtmp");
      SyncedFile.write(next, manifest.getFileName() + "\n");
      Files.move(next, manifest.resolveSibling("CURRENT"), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static boolean namesManifest(byte[] content) {
    return new String(content, StandardCharsets.US_ASCII).matches(MANIFEST + "[0-9]+\n");
  }

  static Optional<Path> newestManifest(Path directory) throws IOException {
    try (DirectoryStream<Path> manifests =
        Files.newDirectoryStream(directory, MANIFEST + "[0-9]*")) {
      return StreamSupport.stream(manifests.spliterator(), false)
          .max(Comparator.comparingLong(CurrentFile::number));
    }
  }

  private static long number(Path manifest) {
    return Long.parseLong(manifest.getFileName().toString().substring(MANIFEST.length()));
  }
}
