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
  private static final String VOTE_FILE_NAME = "vote.json";

  private final Path dataDirectory;
  private final WorkerIdentity identity;
  private final RandomGenerator random;

  /**
   * @param dataDirectory the worker's directory
   * @param random for new peer IDs
   */
  public VoteKeeper(Path dataDirectory, WorkerIdentity identity, RandomGenerator random) {
    this.dataDirectory = dataDirectory;
    this.identity = identity;
    this.random = random;
  }

  /** A copy of a group in a directory. */
  public record CopyOnDisk(Path directory, GroupFile file) {}

  /**
   * What a start finds on the disk.
   *
   * @param peer the peer ID to vote with
   * @param port the port of the last start; 0 when there was none
   * @param copies the copies with which it may vote
   * @param retired copies that belong to another peer ID
   */
  public record FoundOnDisk(
      PeerId peer, int port, List<CopyOnDisk> copies, List<CopyOnDisk> retired) {}

  /** The directory of the logs of this peer ID. */
  public Path logsDirectory(PeerId peer) {
    return raftDirectory().resolve(peer.nonce());
  }

  private Path raftDirectory() {
    return dataDirectory.resolve("raft");
  }

  /**
   * Reads what is on the disk.
   *
   * @throws IOException when it cannot be read
   */
  public FoundOnDisk readFromDisk() throws IOException {
    Directories.requireExisting(dataDirectory);
    int worker = identity.index().orElseThrow();
    Optional<Member.Vote> kept = identity.vote();
    Optional<Member.Vote> beside = readVoteBesideLogs();
    List<CopyOnDisk> copies = copies();
    int port = kept.map(Member.Vote::port).orElse(0);
    List<CopyOnDisk> own = copies.stream().filter(copy -> belongsTo(kept, copy)).toList();
    boolean isFirst = kept.isEmpty() && beside.isEmpty() && copies.isEmpty();
    if (!isFirst
        && !identity.isSuperseded()
        && recordsAgree(kept, beside, own)
        && own.stream().noneMatch(this::hasDamagedVote)) {
      List<CopyOnDisk> others = copies.stream().filter(copy -> !own.contains(copy)).toList();
      return new FoundOnDisk(kept.get().peer(), port, own, others);
    }
    PeerId fresh = PeerId.random(worker, random);
    if (!isFirst) {
      LOGGER.warn(
          "This disk's records of its votes in disk sets do not match: some were lost,"
              + " damaged or restored from a backup. It takes no part in disk sets {} until"
              + " they add it as a new member, with the peer ID {}",
          copies.stream().map(copy -> copy.file().group().id()).toList(),
          fresh);
    }
    return new FoundOnDisk(fresh, port, List.of(), copies);
  }

  private boolean hasDamagedVote(CopyOnDisk copy) {
    GroupFile file = copy.file();
    return RatisNode.hasDamagedVote(logsDirectory(file.peer()), file.group().uuid());
  }

  private static boolean belongsTo(Optional<Member.Vote> voteInIdentity, CopyOnDisk copy) {
    return voteInIdentity.filter(vote -> vote.peer().equals(copy.file().peer())).isPresent();
  }

  private static boolean recordsAgree(
      Optional<Member.Vote> voteInIdentity,
      Optional<Member.Vote> voteBesideLogs,
      List<CopyOnDisk> ownCopies) {
    return voteInIdentity.isPresent()
        && voteBesideLogs.isPresent()
        && voteBesideLogs.get().peer().equals(voteInIdentity.get().peer())
        && voteBesideLogs.get().incarnation() >= voteInIdentity.get().incarnation()
        && ownCopies.stream()
            .allMatch(copy -> copy.file().incarnation() >= voteInIdentity.get().incarnation());
  }

  private Optional<Member.Vote> readVoteBesideLogs() throws IOException {
    return read(raftDirectory().resolve(VOTE_FILE_NAME), Member.Vote.class);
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

  private List<CopyOnDisk> copies() throws IOException {
    List<CopyOnDisk> copies = new ArrayList<>();
    Path cluster = dataDirectory.resolve("cluster");
    if (Files.isDirectory(cluster)) {
      try (DirectoryStream<Path> directories = Files.newDirectoryStream(cluster)) {
        for (Path directory : directories) {
          GroupFile.load(directory).ifPresent(file -> copies.add(new CopyOnDisk(directory, file)));
        }
      }
    }
    copies.sort(Comparator.comparing(CopyOnDisk::directory));
    return copies;
  }

  /**
   * Saves the number of this start, durably when this returns. The worker may vote only after that.
   *
   * @param port port on which other members reach this worker
   * @return the vote as reported to others
   */
  public Member.Vote recordStart(FoundOnDisk found, int port) throws IOException {
    Member.Vote vote = new Member.Vote(found.peer(), port, identity.incarnation());
    for (CopyOnDisk copy : found.copies()) {
      copy.file().withIncarnation(vote.incarnation()).save(copy.directory());
    }
    Directories.requireExisting(dataDirectory);
    Directories.create(raftDirectory());
    SyncedFile.replace(raftDirectory().resolve(VOTE_FILE_NAME), WireJson.write(vote));
    identity.saveVote(vote);
    return vote;
  }
}
