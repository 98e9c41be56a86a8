package io.kittenfs.worker.groups.storage;

import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.raft.ratis.RatisNode;
import io.kittenfs.wire.WireJson;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this worker's Raft peer ID and the number of its starts over restarts. A member that forgot
 * a vote could vote twice, so both are stored in three places: {@code identity.json}, the directory
 * of the logs, and each copy. Each start writes its number into the copies, then beside the logs,
 * and last, before the worker takes part in anything, into the identity. Files with a lower number
 * than the identity were restored from a backup. In that case, when the master has refused the
 * directory as outdated, or when a record of its votes is damaged, the worker takes a new peer ID
 * that never voted, and its copies wait until their groups add it as a new member. Used by one
 * thread.
 */
public final class VoteKeeper {
  private static final Logger LOGGER = LoggerFactory.getLogger(VoteKeeper.class);
  private static final String NAME = "vote.json";

  private final Path data;
  private final WorkerIdentity identity;
  private final RandomGenerator random;

  /**
   * @param data the worker's directory
   * @param random for new peer IDs
   */
  public VoteKeeper(Path data, WorkerIdentity identity, RandomGenerator random) {
    this.data = data;
    this.identity = identity;
    this.random = random;
  }

  /** A copy of a group in a directory. */
  public record OnDisk(Path directory, GroupFile file) {}

  /**
   * What a start finds on the disk.
   *
   * @param peer the peer ID to vote with
   * @param port the port of the last start; 0 when there was none
   * @param copies the copies with which it may vote
   * @param retired copies that belong to another peer ID
   */
  public record Found(PeerId peer, int port, List<OnDisk> copies, List<OnDisk> retired) {}

  /** The directory of the logs of this peer ID. */
  public Path logs(PeerId peer) {
    return votes().resolve(peer.nonce());
  }

  private Path votes() {
    return data.resolve("raft");
  }

  /**
   * Reads what is on the disk.
   *
   * @throws IOException when it cannot be read
   */
  public Found readFromDisk() throws IOException {
    Directories.require(data);
    int worker = identity.index().orElseThrow();
    Optional<Member.Vote> kept = identity.vote();
    Optional<Member.Vote> beside = readVoteBesideLogs();
    List<OnDisk> copies = copies();
    int port = kept.map(Member.Vote::port).orElse(0);
    List<OnDisk> own = copies.stream().filter(copy -> belongsTo(kept, copy)).toList();
    boolean isFirst = kept.isEmpty() && beside.isEmpty() && copies.isEmpty();
    if (!isFirst
        && !identity.isSuperseded()
        && recordsAgree(kept, beside, own)
        && own.stream().noneMatch(this::hasDamagedVote)) {
      List<OnDisk> others = copies.stream().filter(copy -> !own.contains(copy)).toList();
      return new Found(kept.get().peer(), port, own, others);
    }
    PeerId fresh = PeerId.random(worker, random);
    if (!isFirst) {
      LOGGER.warn(
          "This worker's records of its votes in replicated groups do not match: some were lost,"
              + " damaged or restored from a backup. It takes no part in groups {} until they add"
              + " it as a new member, with the peer ID {}",
          copies.stream().map(copy -> copy.file().group().id()).toList(),
          fresh);
    }
    return new Found(fresh, port, List.of(), copies);
  }

  private boolean hasDamagedVote(OnDisk copy) {
    GroupFile file = copy.file();
    return RatisNode.hasDamagedVote(logs(file.peer()), file.group().uuid());
  }

  private static boolean belongsTo(Optional<Member.Vote> kept, OnDisk copy) {
    return kept.filter(vote -> vote.peer().equals(copy.file().peer())).isPresent();
  }

  private static boolean recordsAgree(
      Optional<Member.Vote> kept, Optional<Member.Vote> beside, List<OnDisk> own) {
    return kept.isPresent()
        && beside.isPresent()
        && beside.get().peer().equals(kept.get().peer())
        && beside.get().incarnation() >= kept.get().incarnation()
        && own.stream().allMatch(copy -> copy.file().incarnation() >= kept.get().incarnation());
  }

  private Optional<Member.Vote> readVoteBesideLogs() throws IOException {
    return read(votes().resolve(NAME), Member.Vote.class);
  }

  /**
   * Reads a file; empty when there is none or it is damaged. A damaged file is treated as lost, so
   * that it does not keep this worker from using the rest.
   *
   * @throws IOException when it cannot be read
   */
  static <T> Optional<T> read(Path file, Class<T> type) throws IOException {
    Optional<byte[]> content = SyncedFile.read(file);
    if (content.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(WireJson.read(content.get(), type));
    } catch (IOException e) {
      LOGGER.warn("{} is damaged and is ignored", file);
      return Optional.empty();
    }
  }

  private List<OnDisk> copies() throws IOException {
    List<OnDisk> copies = new ArrayList<>();
    Path cluster = data.resolve("cluster");
    if (Files.isDirectory(cluster)) {
      try (DirectoryStream<Path> directories = Files.newDirectoryStream(cluster)) {
        for (Path directory : directories) {
          GroupFile.load(directory).ifPresent(file -> copies.add(new OnDisk(directory, file)));
        }
      }
    }
    copies.sort(Comparator.comparing(OnDisk::directory));
    return copies;
  }

  /**
   * Saves the number of this start, durably when this returns. The worker may vote only after that.
   *
   * @param port port on which other members reach this worker
   * @return the vote as reported to others
   */
  public Member.Vote begin(Found found, int port) throws IOException {
    Member.Vote vote = new Member.Vote(found.peer(), port, identity.incarnation());
    for (OnDisk copy : found.copies()) {
      copy.file().withIncarnation(vote.incarnation()).save(copy.directory());
    }
    Directories.require(data);
    Directories.create(votes());
    SyncedFile.replace(votes().resolve(NAME), WireJson.write(vote));
    identity.saveVote(vote);
    return vote;
  }
}
