package io.kittenfs.worker.registration;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.access.Credential;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.wire.cluster.NodeHealth;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The identity of this worker: its index, uuid and view of the cluster, which are kept on the disk.
 * Safe for use by many threads.
 */
public final class WorkerIdentity {
  private static final Logger LOGGER = LoggerFactory.getLogger(WorkerIdentity.class);

  /**
   * The highest index that can be claimed, so that one claim never uses up the indices of later
   * workers.
   */
  private static final int MAX_CLAIMABLE_INDEX = Member.MAX_INDEX / 2;

  private final IdentityFile file;
  private final String processId;
  private volatile Identity identity;

  /** Guarded by this. */
  private boolean hasFailedToSave;

  /** The last view that was received, even if it could not be saved. */
  private volatile ClusterView lastReceivedView;

  // The last view that this process and the master have in common; null when everything must be
  // sent.
  private volatile Heartbeat.AcknowledgedView acknowledgedView;

  private volatile boolean hasReceivedView;

  private WorkerIdentity(IdentityFile file, Identity identity, String processId) {
    this.file = file;
    this.identity = identity;
    this.lastReceivedView = identity.view();
    this.processId = processId;
  }

  /**
   * Reads the identity of a data directory, or creates one, and counts this start.
   *
   * @param directory the worker's data directory; no other process may be using it
   * @param engine the implementation of LevelDB that this process uses
   * @param newUuid creates random ids for a new directory and for this process
   * @throws IOException when the directory cannot be used; the message is for the operator
   */
  public static WorkerIdentity start(
      Path directory, String engine, InstantSource clock, Supplier<UUID> newUuid)
      throws IOException {
    IdentityFile file = new IdentityFile(directory);
    Optional<Identity> before = file.load();
    Identity identity =
        before.isPresent() ? before.get() : Identity.fresh(newUuid.get(), clock.instant());
    String process = newUuid.get().toString();
    Identity started = identity.afterStart(engine, process);
    file.save(started);
    return new WorkerIdentity(file, started, process);
  }

  /**
   * Whether the worker of this directory was removed from its cluster, so that it is no use
   * starting it again.
   */
  public static boolean wasRemoved(Path directory) {
    return IdentityFile.wasRemoved(directory);
  }

  /** Notes in the data directory that this worker was removed from its cluster. */
  void markRemoved() {
    try {
      file.markRemoved();
    } catch (IOException e) {
      LOGGER.warn("The data directory could not be marked as that of a removed disk", e);
    }
  }

  /**
   * Marks the data directory as outdated, because the master knows a later start of it, as after a
   * restore from a backup. That start may have cast Raft votes that this directory lacks. Does
   * nothing if the worker has never voted.
   */
  void markSuperseded() {
    try {
      if (vote().isPresent()) {
        file.markSuperseded();
      }
    } catch (IOException e) {
      LOGGER.warn("The data directory could not be marked as outdated", e);
    }
  }

  /** Whether a later start of this directory may have voted under the peer ID of {@link #vote}. */
  public boolean isSuperseded() {
    return file.isSuperseded();
  }

  /** The worker's permanent id. */
  public UUID uuid() {
    return identity.uuid();
  }

  /** The random id of this process. */
  public String processId() {
    return processId;
  }

  /** Rises with each start of the data directory, and with each of its {@link ProgressMarks}. */
  public long incarnation() {
    return identity.incarnation();
  }

  /** Raises the incarnation of the running worker; see {@link ProgressMarks}. */
  synchronized void raiseIncarnation() {
    Identity raised = identity.withIncarnation(identity.incarnation() + 1);
    try {
      file.save(raised);
      identity = raised;
    } catch (IOException e) {
      // The stores report a full or failed disk.
      LOGGER.debug("The incarnation could not be saved", e);
    }
  }

  /** When the data directory was created. */
  public Instant createdAt() {
    return identity.createdAt();
  }

  /** The worker's index; empty while it has none. */
  public Optional<Integer> index() {
    return Optional.ofNullable(identity.index());
  }

  /** Whether this is the worker with this index. */
  public boolean hasIndex(int index) {
    Integer own = identity.index();
    return own != null && own == index;
  }

  /**
   * The peer ID, Raft port and start number with which the worker last took part in replicated
   * groups; empty when it never did.
   */
  public Optional<Member.Vote> vote() {
    return Optional.ofNullable(identity.vote());
  }

  /**
   * Saves how the worker is about to take part in replicated groups, durably when this returns.
   *
   * @throws KittenException OUTCOME_UNKNOWN when the disk fails
   */
  public synchronized void saveVote(Member.Vote vote) throws IOException {
    boolean isNewPeer = vote().filter(last -> last.peer().equals(vote.peer())).isEmpty();
    if (!vote.equals(identity.vote())) {
      save(identity.withVote(vote));
    }
    if (isNewPeer) {
      file.unmarkSuperseded();
    }
  }

  /** The uuid of the worker's cluster; empty while it has none. */
  public Optional<UUID> cluster() {
    return Optional.ofNullable(identity.view().cluster());
  }

  /** How long the cluster keeps deleted and replaced values; empty until a master has sent it. */
  public Optional<Duration> keepDeleted() {
    return Optional.ofNullable(identity.keepDeletedMs()).map(Duration::ofMillis);
  }

  /** The newest format that all workers read; 0 until a master has sent it. */
  public int commonFormat() {
    return Objects.requireNonNullElse(identity.commonFormat(), 0);
  }

  /**
   * Whether this worker took part in replicated groups before, and now waits until a master accepts
   * this start before it takes part again.
   */
  public boolean waitsToVote() {
    return identity.starts() != null
        && vote().filter(last -> last.incarnation() < incarnation()).isPresent();
  }

  /** Whether the worker of a data directory has joined a cluster. */
  public static boolean hasJoined(Path directory) throws IOException {
    return readSaved(directory).filter(known -> known.view().cluster() != null).isPresent();
  }

  /**
   * What the directory of a worker says about it.
   *
   * @param index null while it has none
   */
  public record SavedIndexAndView(Integer index, ClusterView view) {}

  /** Reads the directory of a worker, which may be running; empty if it is new. */
  public static Optional<SavedIndexAndView> readSaved(Path directory) throws IOException {
    return new IdentityFile(directory)
        .load()
        .map(known -> new SavedIndexAndView(known.index(), known.view()));
  }

  /** The permanent id of the worker in a directory; empty if it has none. */
  public static Optional<UUID> uuidIn(Path directory) throws IOException {
    return new IdentityFile(directory).load().map(Identity::uuid);
  }

  /** The last view from a master, even if it could not be saved. */
  public ClusterView lastReceivedView() {
    return lastReceivedView;
  }

  /** The tokens of the cluster, as last received. */
  public List<Credential> tokens() {
    return lastReceivedView.tokens();
  }

  /** The cluster's rules for prefixes, as last received. */
  public ClusterSettings rules() {
    return lastReceivedView.settings();
  }

  /** Whether this process has received a view from a master. */
  boolean hasReceivedView() {
    return hasReceivedView;
  }

  /** The identity by which other nodes recognise this worker at its address. */
  public NodeIdentity self() {
    return NodeIdentity.ofWorker(uuid(), cluster());
  }

  /** The worker's last view of its cluster. */
  public ClusterView view() {
    return identity.view();
  }

  /** The answer to {@code GET /health}, by which a master recognises this process. */
  public NodeHealth health() {
    return new NodeHealth(uuid(), processId, identity.index());
  }

  /**
   * Takes the index that an operator chose. A worker without an index keeps the new one for good;
   * claiming its own index changes nothing.
   *
   * @throws KittenException INVALID_REQUEST when no worker can have this index; CONFLICT when the
   *     worker has another, which the detail names; OUTCOME_UNKNOWN when the disk fails
   */
  public synchronized void claimIndex(int index) {
    if (index < 0 || index > Member.MAX_INDEX) {
      throw invalid(
          "The index must be a number from 0 to " + Member.MAX_INDEX + ", such as POST /worker/0.");
    }
    Integer own = identity.index();
    if (own == null && index > MAX_CLAIMABLE_INDEX) {
      throw invalid(
          "The index can be at most "
              + MAX_CLAIMABLE_INDEX
              + ", because later disks get higher ones. Choose a lower index, or let the store give one.");
    }
    if (own == null) {
      save(identity.withIndex(index));
    } else if (own != index) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "This disk has index " + own + " for good. Use POST /worker/" + own + ".");
    }
  }

  /**
   * The next heartbeat for the master.
   *
   * @param report the report about the worker's part of the cluster
   * @param clockOffsetMillis from the master's steady clock to the worker's; null while unknown
   */
  Heartbeat heartbeat(NodeUrl url, UsageStats usage, WorkerReport report, Long clockOffsetMillis) {
    Identity now = identity;
    Heartbeat.AcknowledgedView known = acknowledgedView;
    return new Heartbeat(
        now.uuid(),
        processId,
        now.incarnation(),
        now.index(),
        url.toString(),
        now.createdAt(),
        usage,
        known == null ? now.view() : null,
        known,
        report.slots(),
        report.moves(),
        report.vote(),
        report.groups(),
        clockOffsetMillis,
        report.version(),
        report.disk(),
        report.traffic(),
        now.starts(),
        Releases.reportedFormat(),
        report.zone(),
        report.reach(),
        report.endingCertificates());
  }

  /** Whether the reply is from a master that does not have the earlier reports of this process. */
  boolean isFromNewSession(HeartbeatReply reply) {
    Heartbeat.AcknowledgedView known = acknowledgedView;
    return known == null || !known.session().equals(reply.session());
  }

  /** Makes the next heartbeat send everything again. */
  void forgetSession() {
    acknowledgedView = null;
  }

  /** Applies a reply of the master: the index when there was none, and the view of the cluster. */
  synchronized void applyReply(HeartbeatReply reply) {
    if (reply.index() == null) {
      return;
    }
    Identity known = identity.index() == null ? identity.withIndex(reply.index()) : identity;
    if (!reply.index().equals(known.index())) {
      // An operator gave another index meanwhile: the next heartbeat reports it.
      return;
    }
    ClusterView view = reply.viewAfter(known.view());
    // The view takes effect before it is saved, because saving may fail, and a deleted token must
    // stop working at once.
    lastReceivedView = view;
    hasReceivedView = true;
    Identity learned =
        (known.view().equals(view) ? known : known.withView(view)).afterMasterAccepted(reply);
    if (!learned.equals(identity)) {
      save(learned);
    }
    acknowledgedView =
        reply.session() == null
            ? null
            : new Heartbeat.AcknowledgedView(reply.session(), learned.view().version());
  }

  private void save(Identity changed) {
    try {
      file.save(changed);
    } catch (IOException e) {
      if (!hasFailedToSave) {
        LOGGER.error("The identity of this disk could not be saved", e);
      }
      hasFailedToSave = true;
      throw new KittenException(
          ErrorCode.OUTCOME_UNKNOWN,
          "The disk failed; its index may or may not have been saved. Repeat the request.",
          e);
    }
    hasFailedToSave = false;
    identity = changed;
  }

  /** The replicated groups of which this worker is a member. */
  public List<Group> groups() {
    return view().groups().stream()
        .filter(group -> !group.isDissolved() && group.members().stream().anyMatch(this::hasIndex))
        .toList();
  }
}
