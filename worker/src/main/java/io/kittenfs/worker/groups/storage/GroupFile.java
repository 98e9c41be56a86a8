package io.kittenfs.worker.groups.storage;

import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * The file {@code group.json} in the directory of a group's copy: the group, and the peer ID that
 * votes with the copy. It is written before the copy votes for the first time. Immutable.
 *
 * @param group the group as it was when this copy began, with its last known members
 * @param peer the peer ID that votes with this copy
 * @param incarnation number of the last start of the worker that used the copy
 * @param begun whether the copy has been opened once, so that its Raft log must exist. Until then
 *     the log may be missing, because a crash can come between writing this file and creating the
 *     log
 */
public record GroupFile(Group group, PeerId peer, long incarnation, boolean begun) {
  private static final String FILE_NAME = "group.json";

  /** Rejects a file that lacks the group or the peer ID. */
  public GroupFile {
    Objects.requireNonNull(group, "group");
    Objects.requireNonNull(peer, "peer");
  }

  /**
   * The file of a copy; empty when the directory has none or a damaged one.
   *
   * @throws IOException when it cannot be read
   */
  public static Optional<GroupFile> load(Path directory) throws IOException {
    return VoteKeeper.read(directory.resolve(FILE_NAME), GroupFile.class);
  }

  /** Replaces the file, durably when this returns. */
  void save(Path directory) throws IOException {
    Directories.requireExisting(directory.getParent().getParent());
    Directories.create(directory);
    SyncedFile.replace(directory.resolve(FILE_NAME), WireJson.write(this));
  }

  GroupFile asBegun() {
    return new GroupFile(group, peer, incarnation, true);
  }

  GroupFile withGroup(Group changed) {
    return new GroupFile(changed, peer, incarnation, begun);
  }

  GroupFile withIncarnation(long startNumber) {
    return new GroupFile(group, peer, startNumber, begun);
  }
}
