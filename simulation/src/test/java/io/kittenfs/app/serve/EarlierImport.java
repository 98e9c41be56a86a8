package io.kittenfs.app.serve;

import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.http.settings.ImportState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The state of a server whose store KittenFS 1.2.0 imported from MinIO. */
public final class EarlierImport {
  private EarlierImport() {}

  /** Writes the record of that import and MinIO's drives, and reads them as a server does. */
  public static ImportState of(Path directory, int driveCount) throws IOException {
    List<Path> drives = new ArrayList<>();
    for (int i = 0; i < driveCount; i++) {
      drives.add(directory.resolve("drive" + i));
      Files.createDirectories(drives.get(i).resolve(MinioDrives.SYSTEM_DIRECTORY));
    }
    List<String> names = drives.stream().map(Path::toString).toList();
    new ImportRecord(names, 0, MinioDrives.changeStamp(drives), true, "", null, null)
        .writeTo(directory);
    ImportAtStart state = ImportAtStart.of(List.of(directory), List.of()).orElseThrow();
    state.warnOfProblemsAfterImport(warning -> {});
    return state;
  }
}
