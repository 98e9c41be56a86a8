package io.kittenfs.app.disks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes file systems on other machines, whose locks and syncs a store cannot rely on. */
final class NetworkFileSystems {
  private static final Pattern TYPES =
      Pattern.compile(
          "nfs4?|cifs|smb.*|afpfs|afs|webdav|ceph|lustre|fuse[.](sshfs|glusterfs|ceph-fuse|rclone|s3fs|juicefs)");

  private NetworkFileSystems() {}

  /** A warning if this absolute path, which may be missing, is on a network file system. */
  static Optional<String> warning(Path directory) {
    try {
      return warning(
          directory, Files.getFileStore(FoundDisk.nearestExistingPath(directory)).type());
    } catch (IOException e) {
      // Some containers do not list their mounts.
      return Optional.empty();
    }
  }

  static Optional<String> warning(Path directory, String type) {
    return Optional.of(
            "%s is on a network file system (%s), which may lose acknowledged writes or let two servers use it at once. Use a local disk."
                .formatted(directory, type))
        .filter(any -> TYPES.matcher(type).matches());
  }
}
