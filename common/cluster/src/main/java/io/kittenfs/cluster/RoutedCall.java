package io.kittenfs.cluster;

import io.kittenfs.cluster.map.AttemptResult;
import io.kittenfs.cluster.map.GroupMember;
import io.kittenfs.cluster.map.SlotRoute;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotLeaderException;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.transport.NodeHttp.SendProgress;
import io.kittenfs.transport.NodeStream;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Sends one request to the worker that leads the group of its slot, or to any that has a copy,
 * until one answers. When a member of a replicated group is silent, the others are asked, since
 * they may have elected another leader. A request that may have reached a server is sent again only
 * if it reads, or if that server reported that nothing happened. Used by one thread, once.
 */
final class RoutedCall {
  /**
   * How often a request retries at a leader that does not own the slot yet. The pauses add up to
   * about a second, which is longer than a group takes to accept a slot.
   */
  private static final int MAX_WAITS_FOR_SLOT = 10;

  private final KnownCluster cluster;
  private final OwnerClient ownerClient;
  private final LeaderSearch search;
  private final KvRequest request;
  private final ClusterClient.LocalHandler handler;
  private final int slot;
  private final Deadline deadline;
  private final ReplicaSelector members;
  private final Set<Integer> workersAskedBefore = new HashSet<>();
  private Integer awaitedWorker;

  /**
   * The reason for the last refusal by the leader of a replicated group or, if any copy may answer,
   * by any member; null if there was none.
   */
  private String lastRefusalReason;

  /**
   * The refusal of a member whose copy is closed. It is added to the message, since it may explain
   * why the group has no leader.
   */
  private String closedMemberMessage = "";

  /** Whether the slot is moving between two groups, which does not affect their other slots. */
  private boolean isSlotMoving;

  private int waitsForSlot;

  RoutedCall(
      KnownCluster cluster,
      OwnerClient ownerClient,
      LeaderSearch search,
      KvRequest request,
      ClusterClient.LocalHandler handler,
      Deadline deadline) {
    this.cluster = cluster;
    this.ownerClient = ownerClient;
    this.search = search;
    this.request = request;
    this.handler = handler;
    this.deadline = deadline;
    this.slot = request.slot();
    this.members = new ReplicaSelector(cluster, request.allowsStaleRead());
  }

  /**
   * Sends the request until a worker answers. Returns that worker's response, or empty if a worker
   * in this process answered. Throws as {@link ClusterClient#send} does.
   */
  Optional<NodeStream> run(Runnable beforeWaiting) throws IOException {
    try {
      while (true) {
        Optional<GroupMember> member =
            members.next(cluster.maps().group(slot), this::answersLocally);
        if (member.filter(it -> cluster.local().contains(it.worker())).isEmpty()) {
          beforeWaiting.run();
        }
        if (member.isEmpty()) {
          afterNobodyAnswered();
        } else {
          AttemptResult attempt = attempt(member.get());
          if (attempt instanceof AttemptResult.AnsweredLocally) {
            return Optional.empty();
          }
          if (attempt instanceof AttemptResult.Answered answered) {
            return Optional.of(answered.answer());
          }
          beforeWaiting.run();
          handleFailure(member.get(), attempt);
        }
      }
    } finally {
      stopWaiting();
      search.end(this, deadline.isOver());
    }
  }

  /**
   * Whether a member is in this process and leads the slot's group. Its store knows that sooner
   * than the map does.
   */
  private boolean answersLocally(GroupMember member) {
    return cluster.local().withIndex(member.worker()).filter(it -> it.answersFor(slot)).isPresent();
  }

  private AttemptResult attempt(GroupMember member) throws IOException {
    if (awaitedWorker != null && awaitedWorker != member.worker()) {
      stopWaiting();
    }
    if (cluster.local().contains(member.worker())) {
      return attemptLocally(member);
    }
    Optional<Instant> since = cluster.downSince(member.worker(), member.address());
    if (since.isPresent()) {
      return new AttemptResult.Down(since.get());
    }
    if (cluster.unreachableWorkers().isFailing(member.worker()) && !tryTakeWaitingPlace(member)) {
      return new AttemptResult.Crowded();
    }
    AttemptResult attempt = send(member);
    if (!(attempt instanceof AttemptResult.Failed)) {
      cluster.unreachableWorkers().recordAnswer(member.worker());
    }
    return attempt;
  }

  /**
   * Sends the request to a member. The first attempt has a short timeout if other members may
   * answer. A member is asked a second time only when the others do not lead, so it then gets the
   * full timeout.
   */
  private AttemptResult send(GroupMember member) {
    boolean isFirst = workersAskedBefore.add(member.worker());
    return isFirst && !member.isAlone()
        ? ownerClient.attemptBriefly(member.address(), request)
        : ownerClient.attempt(member.address(), request);
  }

  private AttemptResult attemptLocally(GroupMember member) throws IOException {
    try {
      handler.answer(member.worker());
      return new AttemptResult.AnsweredLocally();
    } catch (NotOwnerException e) {
      return new AttemptResult.NotOwner(successor(e));
    } catch (NotLeaderException e) {
      return AttemptResult.NotLeader.of(e);
    } catch (SlotFrozenException e) {
      return new AttemptResult.Frozen();
    } catch (KittenException e) {
      // If no other worker can answer, the refusal of this node's store is the answer.
      if (e.code() != ErrorCode.UNAVAILABLE || member.isAlone() || isBodyConsumed()) {
        throw e;
      }
      return new AttemptResult.Closed(e.getMessage());
    }
  }

  private boolean isBodyConsumed() {
    return request.body().filter(ReplayableBody::isConsumed).isPresent();
  }

  private Optional<SlotRoute> successor(NotOwnerException refusal) {
    return refusal.successor().isEmpty()
        ? Optional.empty()
        : cluster.maps().routeTo(refusal.successor().getAsInt(), refusal.epoch());
  }

  private void handleFailure(GroupMember member, AttemptResult attempt) {
    if (attempt instanceof AttemptResult.NotOwner refusal) {
      afterNotOwner(member, refusal);
    } else if (attempt instanceof AttemptResult.NotLeader refusal) {
      afterNotLeader(member, refusal);
    } else if (attempt instanceof AttemptResult.Frozen) {
      requireReplayable();
      pauseForRetryOrFail(member.text() + " accepts no writes to part " + slot + " for a moment.");
    } else if (attempt instanceof AttemptResult.Closed refusal) {
      afterClosed(member, refusal);
    } else if (attempt instanceof AttemptResult.Crowded) {
      afterTooManyWaiting(member, "cannot be reached");
    } else if (attempt instanceof AttemptResult.Down gone) {
      afterDown(member, gone);
    } else if (attempt instanceof AttemptResult.Failed failed) {
      afterFailure(member, failed);
    }
  }

  private void afterNotOwner(GroupMember member, AttemptResult.NotOwner refusal) {
    requireReplayable();
    if (refusal.successor().filter(next -> cluster.maps().learnOwner(slot, next)).isPresent()) {
      return;
    }
    String text = member.text() + " does not have part " + slot + " now: the part is moving.";
    if (member.isAlone()) {
      pauseForRetryOrFail(text);
    } else if (member.leads()
        && refusal.successor().isEmpty()
        && waitsForSlot < MAX_WAITS_FOR_SLOT) {
      // The leader receives a new slot first, so the request waits for it. The followers could only
      // refuse, and at a silent follower the outcome of a write would be unknown.
      waitsForSlot++;
      pauseForRetryOrFail(text);
    } else {
      // Either the slot is moving, or this member does not know yet that its group owns the slot.
      isSlotMoving |= refusal.successor().isPresent();
      skipRefusingMember(member, text);
    }
  }

  private void afterNotLeader(GroupMember member, AttemptResult.NotLeader refusal) {
    requireReplayable();
    if (members.skipNotLeader(member, refusal) && deadline.isOver()) {
      throw unavailable(noLeaderMessage());
    }
  }

  private void afterClosed(GroupMember member, AttemptResult.Closed refusal) {
    String text = member.text() + ": " + refusal.detail();
    if (member.isAlone()) {
      throw unavailable(text);
    }
    requireReplayable();
    closedMemberMessage = " " + text;
    // The request goes on until its deadline, because the others may elect another leader.
    skipRefusingMember(member, text);
  }

  private void skipRefusingMember(GroupMember member, String refusalReason) {
    if (member.leads() || request.allowsStaleRead()) {
      lastRefusalReason = refusalReason;
    }
    members.skip(member);
  }

  private void afterTooManyWaiting(GroupMember member, String why) {
    if (member.isAlone()) {
      throw unavailable(
          member.text()
              + " "
              + why
              + ", and too many requests wait for it already. Try again later.");
    }
    members.skipSilent(member);
  }

  private void afterDown(GroupMember member, AttemptResult.Down gone) {
    if (!member.isAlone()) {
      members.skipDown(member, gone.since());
    } else if (cluster.maps().members(cluster.maps().group(slot)).contains(member)) {
      throw new WorkerDownException(member.text(), gone.since());
    }
  }

  private void afterFailure(GroupMember member, AttemptResult.Failed failed) {
    // A member of a replicated group that did not ask for a large body may only be busy with other
    // uploads, so it is not marked as failing.
    if (member.isAlone() || failed.sent() != SendProgress.HEAD) {
      cluster.unreachableWorkers().recordFailure(member.worker(), member.address());
    }
    String what = member.text() + " " + failed.why();
    if (!request.reads() && failed.sent() == SendProgress.ALL) {
      throw new KittenException(
          ErrorCode.OUTCOME_UNKNOWN,
          what
              + " any more. The write may or may not have been stored: read the key before you try"
              + " again.");
    }
    if (!member.isAlone()) {
      requireReplayable();
      members.skipSilent(member);
      return;
    }
    if (!request.reads() && failed.sent() == SendProgress.HEAD) {
      throw unavailable(what + ". Nothing was stored; try again.");
    }
    requireReplayable();
    if (!tryTakeWaitingPlace(member)) {
      afterTooManyWaiting(member, failed.why());
    }
    pauseForRetryOrFail(what + ". Objects on other disks are not affected.");
    cluster.refresh();
  }

  /** Ensures that the body can be sent again, to this worker or another. */
  private void requireReplayable() {
    request.body().ifPresent(ReplayableBody::requireReplayable);
  }

  /**
   * Takes one of the limited places for requests that wait for a failing worker, unless this
   * request has one. Returns whether the request now has a place.
   */
  private boolean tryTakeWaitingPlace(GroupMember member) {
    if (awaitedWorker == null
        && cluster.unreachableWorkers().tryTakeWaitingPlace(member.worker())) {
      awaitedWorker = member.worker();
    }
    return awaitedWorker != null;
  }

  private void stopWaiting() {
    if (awaitedWorker != null) {
      cluster.unreachableWorkers().releaseWaitingPlace(awaitedWorker);
      awaitedWorker = null;
    }
  }

  private void afterNobodyAnswered() {
    if (cluster.maps().members(cluster.maps().group(slot)).isEmpty()) {
      pauseForRetryOrFail(
          "The disk of this object is unknown (part "
              + slot
              + "). Check with kittenfs status that all disks have joined the store.");
      return;
    }
    if (request.allowsStaleRead() && lastRefusalReason != null && members.isWithoutMajority()) {
      throw unavailable(lastRefusalReason);
    }
    if (members.isWithoutMajority()) {
      throw WorkerDownException.withoutMajority(noLeaderMessage());
    }
    String why = lastRefusalReason == null ? noLeaderMessage() : lastRefusalReason;
    lastRefusalReason = null;
    // This request now pauses before it asks all members again, so it releases its place among the
    // requests that wait for a failing worker.
    stopWaiting();
    boolean isForItself = request.allowsStaleRead() || isSlotMoving;
    isSlotMoving = false;
    if (isForItself || search.tryBecomeSearcher(this, cluster.maps().group(slot))) {
      pauseForRetryOrFail(why);
    } else {
      awaitSearchOrFail(why);
    }
  }

  /** Waits while another request asks the members. */
  private void awaitSearchOrFail(String detail) {
    requireTimeLeft(detail);
    deadline.pause(left -> search.await(this, cluster.maps().group(slot), left));
    members.startOver();
  }

  private String noLeaderMessage() {
    return "Part "
        + slot
        + " is in "
        + members.describeGroup()
        + closedMemberMessage
        + " Nothing was stored.";
  }

  private void requireTimeLeft(String detail) {
    if (deadline.isOver()) {
      throw unavailable(detail + " Try again.");
    }
  }

  private void pauseForRetryOrFail(String detail) {
    requireTimeLeft(detail);
    if (deadline.hasReachedLongestPause()
        || cluster.maps().members(cluster.maps().group(slot)).isEmpty()) {
      cluster.refresh();
    }
    deadline.pause();
    members.startOver();
  }

  private static KittenException unavailable(String detail) {
    return new KittenException(ErrorCode.UNAVAILABLE, detail);
  }
}
