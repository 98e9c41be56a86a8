package io.kittenfs.worker.groups;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Group;
import io.kittenfs.wire.CopyDigest;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this worker's copies open while that is wanted and the disk has space for them. Used by one
 * thread.
 */
final class CopyUpkeep {
  /** How long former copies are kept while there is space for them. */
  private static final Duration FORMER_KEPT = Duration.ofDays(1);

  private static final Logger LOGGER = LoggerFactory.getLogger(CopyUpkeep.class);

  private final Collection<GroupReplica> replicas;
  private final LocalCopies copies;
  private final SpaceForCopies space;
  private final ReopeningPauses reopenings;
  private final BooleanSupplier wanted;
  private final Runnable handOver;
  private final Runnable tellMaster;

  /**
   * @param replicas the copies that are here, which may change
   * @param copies their files
   * @param wanted whether copies should be open
   * @param handOver called before copies close, to hand over the groups that this worker leads
   * @param tellMaster called to send a heartbeat soon
   */
  CopyUpkeep(
      Collection<GroupReplica> replicas,
      LocalCopies copies,
      SpaceForCopies space,
      ReopeningPauses reopenings,
      BooleanSupplier wanted,
      Runnable handOver,
      Runnable tellMaster) {
    this.replicas = replicas;
    this.copies = copies;
    this.space = space;
    this.reopenings = reopenings;
    this.wanted = wanted;
    this.handOver = handOver;
    this.tellMaster = tellMaster;
  }

  /** Opens a copy, or begins to replace its database, unless it should be closed. */
  void open(GroupReplica replica) {
    if (!wanted.getAsBoolean() || !space.isEnough()) {
      return;
    }
    replica.open();
    if (replica.state() == CopyState.QUARANTINED) {
      Group group = replica.group();
      replica.renewSoon(isCancelled -> copies.renew(group, isCancelled));
    }
    if (!wanted.getAsBoolean()) {
      // The copies may have been closed meanwhile, before this one was open.
      replica.closeSoon();
    }
  }

  /** Opens or closes copies as the free space demands, and opens failed ones again. */
  void look() {
    if (space.look(() -> removeFormer(Duration.ZERO))) {
      space
          .problem()
          .ifPresentOrElse(
              LOGGER::warn,
              () ->
                  LOGGER.info(
                      "{} MiB are free on this worker's disk: its copies of replicated groups open"
                          + " again",
                      space.freeMebibytes()));
      tellMaster.run();
    }
    if (space.isEnough()) {
      replicas.forEach(this::keepOpen);
    } else if (closable().findAny().isPresent()) {
      handOver.run();
      // Each on its own thread: a copy with a slow reader must not keep the others open.
      closable().forEach(GroupReplica::closeSoon);
    }
  }

  private Stream<GroupReplica> closable() {
    return replicas.stream().filter(replica -> replica.state().canBeClosed());
  }

  /** Opens a copy; a failed one after a pause, because the problem may have been repaired. */
  private void keepOpen(GroupReplica replica) {
    if (replica.state() == CopyState.CLOSED) {
      open(replica);
    }
    int group = replica.group().id();
    switch (replica.state()) {
      case FAILED, QUARANTINED -> {
        if (isDue(group)) {
          open(replica);
        }
      }
      case STOPPED -> {
        if (isDue(group)) {
          // The next check opens it; this thread does not wait for requests that use it.
          replica.closeStopped();
        }
      }
      case CLOSED, OPEN, CLOSING, RENEWING, LEAVING, LEFT -> reopenings.takesPart(group);
    }
  }

  private boolean isDue(int group) {
    return wanted.getAsBoolean() && reopenings.isOver(group);
  }

  /**
   * Why a copy should be replaced by that of the group's leader.
   *
   * @param checkpoint the checkpoint at which the copies were compared
   * @throws KittenException CONFLICT when this copy has neither that checkpoint nor known damage,
   *     as after a restart, or when it leads
   */
  static String whyQuarantined(GroupReplica replica, long checkpoint) {
    if (replica.leads()) {
      throw new KittenException(ErrorCode.CONFLICT, "This worker leads the group.");
    }
    CopyDigest present;
    try {
      present = replica.digest(checkpoint);
    } catch (KittenException unknown) {
      throw new KittenException(ErrorCode.CONFLICT, unknown.getMessage(), unknown);
    }
    String found =
        present.damage() == null
            ? "it differed from the copies of the other members"
            : present.damage();
    return "This copy is damaged and is being replaced by that of the group's leader: " + found;
  }

  /** Closes a copy, which opens again with the database of the leader. */
  void quarantine(GroupReplica replica, long checkpoint, String why) {
    // Checked again, because the database may have been replaced meanwhile.
    String unused = whyQuarantined(replica, checkpoint);
    int group = replica.group().id();
    try {
      copies.quarantine(group, why);
    } catch (IOException e) {
      LOGGER.error("The copy of group {} could not be put into quarantine", group, e);
      return;
    }
    LOGGER.error("Group {}: {}", group, why);
    replica.closeSoon(why);
    tellMaster.run();
  }

  /** Deletes former copies that were kept for long enough. */
  void removeFormer() {
    boolean unused = removeFormer(FORMER_KEPT);
  }

  /** Deletes former copies that were kept for this long; returns whether there were any. */
  private boolean removeFormer(Duration kept) {
    try {
      return copies.removeFormer(kept);
    } catch (IOException e) {
      LOGGER.warn("Former copies could not be deleted: {}", e.toString());
      return false;
    }
  }
}
