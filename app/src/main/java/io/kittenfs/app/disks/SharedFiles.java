package io.kittenfs.app.disks;

import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.PrivateFile;
import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The secret and the certificates, of which each disk of a server has a copy. Otherwise a disk
 * could later start without protection. Immutable.
 */
final class SharedFiles {
  /** The content of each file, by its path below a disk. */
  private final Map<Path, byte[]> contents = new LinkedHashMap<>();

  /** Reads the shared files of a disk. */
  SharedFiles(Path disk) throws IOException {
    Home from = new Home(disk);
    List<Path> files = new ArrayList<>(List.of(from.secret(), from.tokensRequiredMarker()));
    if (Files.isDirectory(from.tlsDirectory())) {
      try (Stream<Path> certificates = Files.list(from.tlsDirectory())) {
        certificates.filter(Files::isRegularFile).forEach(files::add);
      }
    }
    for (Path file : files) {
      SyncedFile.read(file).ifPresent(content -> contents.put(disk.relativize(file), content));
    }
  }

  /** Writes the files that a disk lacks, or has with another content. */
  void copyTo(Path disk) throws IOException {
    Directories.create(disk);
    for (Map.Entry<Path, byte[]> file : contents.entrySet()) {
      Path copy = disk.resolve(file.getKey());
      if (!Arrays.equals(file.getValue(), SyncedFile.read(copy).orElse(null))) {
        PrivateFile.write(copy, file.getValue());
      }
    }
  }

  /** Writes this secret to a disk whose own secret is missing or cut off. */
  void repairSecretOf(Path disk) throws IOException {
    Path file = new Home(disk).secret();
    byte[] whole = contents.getOrDefault(file.getFileName(), new byte[0]);
    byte[] own = SyncedFile.read(file).orElse(new byte[0]);
    if (Arrays.mismatch(own, whole) == own.length) {
      PrivateFile.write(file, whole);
    }
  }
}
