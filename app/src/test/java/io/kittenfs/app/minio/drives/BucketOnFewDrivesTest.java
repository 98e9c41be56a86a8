package io.kittenfs.app.minio.drives;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bucket counts as deleted only if enough drives prove that. */
class BucketOnFewDrivesTest {
  @ParameterizedTest
  @CsvSource({
    "has lacks lacks lacks, true",
    "has lacks lacks missing, true",
    "has lacks lacks healing, true",
    "has has lacks lacks, false",
    "has lacks missing missing, false",
    "has lacks healing missing, false",
    "has lacks healing healing, false"
  })
  void aDriveThatIsBeingHealedProvesNothing(String states, boolean isRemnant, @TempDir Path root)
      throws IOException {
    List<Path> drives = new ArrayList<>();
    for (String state : states.split(" ", -1)) {
      Path drive = root.resolve("drive" + drives.size());
      if (!state.equals("missing")) {
        format(drive, drives.size());
      }
      if (state.equals("has")) {
        Files.createDirectory(drive.resolve("photos"));
      } else if (state.equals("healing")) {
        // An empty map in MessagePack, which lacks the member Finished.
        Files.write(drive.resolve(".minio.sys/buckets/.healing.bin"), new byte[] {(byte) 0x80});
      }
      drives.add(drive);
    }

    assertThat(new MinioDrives(drives).isRemnant("photos")).isEqualTo(isRemnant);
  }

  private static void format(Path drive, int position) throws IOException {
    Files.createDirectories(drive.resolve(".minio.sys/buckets"));
    Files.writeString(
        drive.resolve(".minio.sys/format.json"),
        """
        {"format": "xl", "id": "one", "xl": {"this": "%d", "sets": [["0", "1", "2", "3"]]}}
        """
            .formatted(position));
  }
}
