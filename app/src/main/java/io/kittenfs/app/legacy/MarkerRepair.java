package io.kittenfs.app.legacy;

import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.ImportedVersion;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.legacy.RepairReport.Outcome;
import io.kittenfs.app.minio.MinioBucket;
import io.kittenfs.app.minio.VersionCopy;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.app.minio.drives.MinioVersion;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.Versioning;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** Repairs the keys that have an {@link InventedMarker}. */
record MarkerRepair(
    MinioDrives drives, RemoteKeys keys, RepairReport report, Instant now, boolean isDryRun) {
  /**
   * Stores the versions that MinIO has above the hidden one. The marker stays in the history.
   *
   * @return whether it may have stored any
   */
  boolean repair(InventedMarker invented, List<MinioVersion> versions) throws IOException {
    String name = invented.marker().name();
    String why = "the import hid it under a delete marker that nobody made.";
    try {
      List<ImportedVersion<MinioVersion>> missing = invented.missingNewerVersions(versions, now);
      if (missing.isEmpty()) {
        report.add(Outcome.WRONG, name, why + " kittenfs undo brings it back.");
      } else if (isDryRun) {
        report.add(Outcome.WRONG, name, why);
      } else {
        BucketSettings bucket = MinioBucket.settings(drives, invented.bucket(), Findings.IGNORED);
        for (ImportedVersion<MinioVersion> version : missing) {
          new VersionCopy(keys, version, bucket.with(Setting.VERSIONING, Versioning.ENABLED))
              .store();
        }
        report.add(Outcome.REPAIRED, name, why);
      }
    } catch (Loss.LossException | CommandFailure e) {
      if (e instanceof CommandFailure failure && !failure.hasStatusOf(ErrorCode.FORBIDDEN)) {
        throw failure;
      }
      report.add(
          Outcome.WRONG,
          name,
          "%s MinIO's newest version cannot be imported: %s Store it again from its source."
              .formatted(why, e.getMessage()));
    }
    return !isDryRun;
  }
}
