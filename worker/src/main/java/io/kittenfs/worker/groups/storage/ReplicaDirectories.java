package io.kittenfs.worker.groups.storage;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.primitives.Longs;
import io.kittenfs.files.Directories;
import io.kittenfs.model.CheckedTime;
import io.kittenfs.model.Group;
import io.kittenfs.model.PeerId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories of this worker's copies of replicated groups. A copy that is given up is kept for
 * some time as a former copy, in case an operator made a mistake. Used by one thread.
 */
public final class ReplicaDirectories {
  private static final Logger LOGGER = LoggerFactory.getLogger(ReplicaDirectories.class);

  private final IntFunction<Path> places;
  private final Path former;
  private final Supplier<CheckedTime> clock;

  /**
   * @param data the worker's directory
   * @param places returns the directory of a group's copy
   * @param clock measures how long former copies were kept
   */
  public ReplicaDirectories(Path data, IntFunction<Path> places, Supplier<CheckedTime> clock) {
    this.places = places;
    this.former = data.resolve("former-copies");
    this.clock = clock;
  }

  /** The directory of a group's copy. */
  private Path place(int group) {
    return places.apply(group);
  }

  /**
   * The file of a copy; empty when there is none.
   *
   * @throws IOException when it cannot be read
   */
  Optional<GroupFile> find(int group) throws IOException {
    return GroupFile.load(place(group));
  }

  /**
   * The file of a copy.
   *
   * @throws IOException when there is none, or it cannot be read
   */
  GroupFile file(int group) throws IOException {
    return find(group)
        .orElseThrow(() -> new IOException("The file group.json of this copy is missing"));
  }

  /**
   * Prepares an empty directory for a new copy. What is there becomes a former copy.
   *
   * @param group the group before this copy is a member
   * @param self the peer ID that will vote with the copy
   */
  void begin(Group group, PeerId self, long incarnation) throws IOException {
    giveUp(group.id());
    save(new GroupFile(group, self, incarnation, false));
  }

  /** Saves the members of a group, because its log may no longer have the entry that names them. */
  void noteMembers(Group group) throws IOException {
    GroupFile file = file(group.id());
    boolean isMember = group.peers().contains(file.peer());
    if (isMember && !new HashSet<>(group.peers()).equals(new HashSet<>(file.group().peers()))) {
      save(file.of(group));
    }
  }

  /** Replaces the file of a copy, durably when this returns. */
  void save(GroupFile file) throws IOException {
    file.save(place(file.group().id()));
  }

  /** Makes the copy of a group a former copy, if there is one. */
  void giveUp(int group) throws IOException {
    keepAside(group, place(group));
  }

  /** Moves a directory with data of a group to the former copies, if it exists. */
  void keepAside(int group, Path directory) throws IOException {
    if (Files.exists(directory)) {
      Directories.create(former);
      Path aside = former.resolve(group + "-" + clock.get().forDating());
      Files.move(directory, aside);
      Directories.sync(former);
      LOGGER.info(
          "Former data of group {} is kept in {} for a day, or until the disk is nearly full",
          group,
          aside);
    }
  }

  /** Deletes former copies that were kept for this long; returns whether there were any. */
  boolean removeFormer(Duration kept) throws IOException {
    if (!Files.isDirectory(former)) {
      return false;
    }
    boolean isAny = false;
    try (DirectoryStream<Path> copies = Files.newDirectoryStream(former)) {
      for (Path copy : copies) {
        String name = copy.getFileName().toString();
        Long since = Longs.tryParse(name.substring(name.indexOf('-') + 1));
        if (since != null && (kept.isZero() || isOver(since + kept.toMillis()))) {
          MoreFiles.deleteRecursively(copy, RecursiveDeleteOption.ALLOW_INSECURE);
          LOGGER.info("The former copy {} was deleted", copy);
          isAny = true;
        }
      }
    }
    return isAny;
  }

  private boolean isOver(long millis) {
    return clock.get().forDeleting().stream().anyMatch(now -> now >= millis);
  }
}
