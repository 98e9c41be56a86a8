package io.kittenfs.app.disks;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes file systems on other machines, whose locks and syncs a store cannot rely on. */
final class NetworkFileSystems {
  private static final Pattern TYPES =
      Pattern.compile(
          "nfs4?|cifs|smb.*|afpfs|afs|webdav|ceph|lustre|fuse[.](sshfs|glusterfs|ceph-fuse|rclone|s3fs|juicefs)");

  private NetworkFileSystems() {}

  /**
   * Whether a new store may begin on this type despite its warning. Lima and Multipass share the
   * host's folders with a virtual machine through sshfs, and a first try should work there.
   */
  static boolean mayBeSharedFolder(String type) {
    return type.equals("fuse.sshfs");
  }

  static Optional<String> warning(Path directory, String type) {
    return Optional.of(
            "%s is on a network file system (%s), which may lose acknowledged writes or let two servers use it at once. Use a local disk."
                .formatted(directory, type))
        .filter(any -> TYPES.matcher(type).matches());
  }
}
