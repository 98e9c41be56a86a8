package io.kittenfs.app.serve;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.app.legacy.OldImports;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.wire.WireJson;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What a store knows of the import at its first start. Each disk has this file, since any may be
 * lost.
 *
 * @param fingerprint of the drives when the import began; null if it is unknown
 * @param unproved how many versions are known to have had neither a digest nor parity
 * @param needsRepair whether objects may have wrong bytes, until {@code kittenfs repair-import} has
 *     run
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
record ImportRecord(
    List<String> drives,
    Long fingerprint,
    String stamp,
    boolean complete,
    String leftBehind,
    long unproved,
    boolean needsRepair)
    implements ImportRecordBuilder.With {
  private static final String FILE = "minio-import.json";

  /**
   * Reads the record from each disk, and returns the one in which the import has progressed
   * furthest; empty if no disk has one.
   */
  static Optional<ImportRecord> read(Collection<Path> disks) throws IOException {
    Optional<ImportRecord> best = Optional.empty();
    Optional<IOException> unreadable = Optional.empty();
    for (Path disk : disks) {
      Path file = disk.resolve(FILE);
      try {
        if (Files.exists(file)) {
          ImportRecord found =
              WireJson.read(OldImports.translate(Files.readAllBytes(file)), ImportRecord.class);
          best =
              best.filter(it -> it.progressRank() >= found.progressRank())
                  .or(() -> Optional.of(found));
        }
      } catch (IOException e) {
        unreadable =
            Optional.of(
                new IOException(
                    file
                        + " cannot be read, so it is unknown whether the import from MinIO has ended. If it has, move that file and MinIO's "
                        + MinioDrives.SYSTEM_DIRECTORY
                        + " away.",
                    e));
      }
    }
    if (best.isEmpty() && unreadable.isPresent()) {
      throw unreadable.get();
    }
    return best;
  }

  private int progressRank() {
    return !complete ? 0 : needsRepair ? 1 : 2;
  }

  void writeTo(Path disk) throws IOException {
    SyncedFile.replace(disk.resolve(FILE), WireJson.write(this));
  }
}
