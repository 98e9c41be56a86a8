package io.kittenfs.app.serve;

import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.http.settings.ImportState;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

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
    Files.write(
        directory.resolve("minio-import.json"),
        WireJson.write(
            Map.of(
                "drives",
                names,
                "fingerprint",
                0,
                "stamp",
                MinioDrives.changeStamp(drives),
                "complete",
                true,
                "left_behind",
                "")));
    ImportAtStart state = ImportAtStart.of(List.of(directory), List.of()).orElseThrow();
    state.warnOfProblemsAfterImport(warning -> {});
    return state;
  }
}
