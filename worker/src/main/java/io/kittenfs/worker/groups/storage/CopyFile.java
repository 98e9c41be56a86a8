package io.kittenfs.worker.groups.storage;

import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.model.Group;
import io.kittenfs.model.PeerId;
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
 * @param begun whether its log must exist. Before that, a crash may have come between this file and
 *     the log
 */
public record CopyFile(Group group, PeerId peer, long incarnation, boolean begun) {
  private static final String NAME = "group.json";

  /** Checks what is read. */
  public CopyFile {
    Objects.requireNonNull(group, "group");
    Objects.requireNonNull(peer, "peer");
  }

  /**
   * The file of a copy; empty when the directory has none or a damaged one.
   *
   * @throws IOException when it cannot be read
   */
  public static Optional<CopyFile> load(Path directory) throws IOException {
    return VoteKeeper.read(directory.resolve(NAME), CopyFile.class);
  }

  /** Replaces the file, durably when this returns. */
  void save(Path directory) throws IOException {
    Directories.create(directory);
    SyncedFile.replace(directory.resolve(NAME), WireJson.write(this));
  }

  CopyFile whenBegun() {
    return new CopyFile(group, peer, incarnation, true);
  }

  CopyFile of(Group changed) {
    return new CopyFile(changed, peer, incarnation, begun);
  }

  CopyFile startedAs(long start) {
    return new CopyFile(group, peer, start, begun);
  }
}
