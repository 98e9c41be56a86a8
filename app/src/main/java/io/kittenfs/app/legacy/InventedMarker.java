package io.kittenfs.app.legacy;

import io.kittenfs.api.VersionEntry;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.ImportedVersion;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.minio.drives.MinioVersion;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A delete marker that no user created. The import of KittenFS 1.2.0 put one above a version when
 * it could not import the next newer version, and so hid the object.
 *
 * @param hidden the version below it
 */
record InventedMarker(StoredEntry marker, StoredEntry hidden) {
  /**
   * The invented marker at the top of a key's history, if any. Such a marker has no author, and its
   * id is one above that of the hidden version.
   */
  static Optional<InventedMarker> findAtTopOf(List<StoredEntry> history) {
    return history.size() > 1
            && history.get(0).entry().kind() == VersionEntry.Kind.MARKER
            && history.get(0).entry().storedBy() == null
            && history.get(1).hasIdOfMinio()
            && history.get(0).versionId() == history.get(1).versionId() + 1
        ? Optional.of(new InventedMarker(history.get(0), history.get(1)))
        : Optional.empty();
  }

  String bucket() {
    String key = marker.entry().key();
    return key.substring(0, key.indexOf('/'));
  }

  /**
   * The versions of MinIO that belong above the hidden version, the newest first.
   *
   * @throws Loss.LossException if the key would then differ from MinIO's present object
   */
  List<ImportedVersion<MinioVersion>> missingNewerVersions(List<MinioVersion> versions, Instant now)
      throws Loss.LossException {
    versions.get(0).requireReadable();
    List<ImportedVersion<MinioVersion>> all =
        ImportedVersion.allOf(marker.entry().key(), versions, now, Findings.IGNORED);
    List<ImportedVersion<MinioVersion>> newer =
        all.stream().takeWhile(it -> !hidden.hasIdOf(it.source())).toList();
    if (newer.size() == all.size() || !all.get(0).source().equals(versions.get(0))) {
      throw Loss.DAMAGED.because("MinIO's files lack some of its versions.");
    }
    return newer;
  }
}
