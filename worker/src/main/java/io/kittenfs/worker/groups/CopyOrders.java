package io.kittenfs.worker.groups;

import io.kittenfs.error.KittenException;
import io.kittenfs.model.Group;
import io.kittenfs.store.Slots;
import io.kittenfs.tasks.TaskFailures;
import io.kittenfs.wire.GroupOrder;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the master's orders for this worker's copies: begins them, gives them up, continues a
 * recovered group with one of them, and changes the slots, members and leaders of the groups that
 * this worker leads. The master repeats its orders until they are done. Used by one thread.
 */
final class CopyOrders {
  private static final Logger LOGGER = LoggerFactory.getLogger(CopyOrders.class);

  private final WorkerIdentity identity;
  private final LocalCopies copies;
  private final RaftVotingNode node;
  private final Map<Integer, GroupReplica> replicas;
  private final Function<Group, GroupReplica> opener;
  private final SpaceForCopies space;
  private final HandOverPauses handOvers;
  private final Runnable tellMaster;

  /**
   * @param identity has the groups as the master reported them
   * @param replicas the copies that are here, by group id; changed by this class
   * @param opener opens a new copy, if it can be opened now
   * @param space new copies are begun only while there is enough
   * @param tellMaster called to send a heartbeat soon
   */
  CopyOrders(
      WorkerIdentity identity,
      LocalCopies copies,
      Map<Integer, GroupReplica> replicas,
      Function<Group, GroupReplica> opener,
      SpaceForCopies space,
      HandOverPauses handOvers,
      Runnable tellMaster) {
    this.identity = identity;
    this.copies = copies;
    this.node = copies.node();
    this.replicas = replicas;
    this.opener = opener;
    this.space = space;
    this.handOvers = handOvers;
    this.tellMaster = tellMaster;
  }

  /**
   * Carries out these orders. The master repeats the order to give a copy up; a copy without one is
   * needed after all.
   */
  void follow(List<GroupOrder> orders) {
    Set<Integer> leaving =
        orders.stream()
            .filter(GroupOrder::leave)
            .map(order -> order.group().id())
            .collect(Collectors.toSet());
    replicas.values().stream()
        .filter(replica -> !leaving.contains(replica.group().id()) && !isReplaced(replica))
        .forEach(GroupReplica::stay);
    // An order that fails does not stop the others.
    orders.forEach(order -> TaskFailures.logging(() -> follow(order)));
    replicas.values().stream()
        .filter(this::isReplaced)
        .forEach(replica -> TaskFailures.logging(() -> end(replica)));
  }

  /** Whether the group of this copy was recovered without it. */
  private boolean isReplaced(GroupReplica replica) {
    return isReplaced(replica.group());
  }

  /** Whether this group was recovered under another uuid. */
  boolean isReplaced(Group group) {
    return identity
        .view()
        .group(group.id())
        .filter(known -> !known.uuid().equals(group.uuid()))
        .isPresent();
  }

  private void end(GroupReplica replica) {
    Group former = replica.group();
    Group present = identity.view().group(former.id()).orElseThrow();
    if (replica.state() != CopyState.LEFT || !isOfNoUse(present)) {
      return;
    }
    try {
      copies.giveUp(former);
      replicas.remove(former.id());
      LOGGER.warn("Group {} was recovered without this worker's copy", former.id());
      tellMaster.run();
    } catch (IOException e) {
      LOGGER.warn("The copy of group {} could not be given up", former.id(), e);
    }
  }

  /**
   * Whether a recovered group does not need this worker's former copy. The copy with which the
   * group continues gets an order; the others are kept until the group has all its copies again, or
   * until this worker joins it.
   */
  private boolean isOfNoUse(Group present) {
    boolean hasCopies =
        present.isDissolved()
            || (present.peers().size() >= present.copies() && present.change() == null);
    return !copies.isMember(present) && (hasCopies || copies.isToJoin(present));
  }

  private void recover(GroupReplica replica, Group group) {
    replica.leave();
    if (replica.state() != CopyState.LEFT) {
      return;
    }
    try {
      copies.recover(replica.group(), group);
      replicas.put(group.id(), opener.apply(group));
      LOGGER.warn("Group {} was recovered and continues with this worker's copy", group.id());
      tellMaster.run();
    } catch (IOException e) {
      LOGGER.error("Group {} could not be recovered", group.id(), e);
    }
  }

  private void follow(GroupOrder order) {
    Group group = order.group();
    Optional<GroupReplica> known = Optional.ofNullable(replicas.get(group.id()));
    if (known.filter(replica -> !replica.isOf(group)).isPresent()) {
      boolean isLater = group.recoveries() > known.get().group().recoveries();
      if (order.create() && isLater && copies.isWanted(group)) {
        recover(known.get(), group);
      }
      return;
    }
    if (order.leave()) {
      known.ifPresent(replica -> leave(replica, order));
      return;
    }
    if (known.isEmpty() && space.isEnough()) {
      begin(order);
    }
    known
        .filter(GroupReplica::leads)
        .ifPresent(
            replica -> {
              Optional<Boolean> unused = replica.ask(store -> changeSlots(store.slots(), order));
              handOver(order);
              if (order.dissolve()) {
                LOGGER.info("Group {} is dissolved and accepts no more slots", group.id());
                tellMaster.run();
              }
              if (order.term() > 0) {
                LOGGER.info(
                    "Group {} holds an election, so that its members can change", group.id());
                node.raiseTerm(group.id(), order.term());
              } else if (group.change() != null) {
                node.changeMembers(group);
              }
            });
  }

  /**
   * Adds the slots that were assigned to the group, and removes those that were revoked.
   *
   * @return always true
   * @throws KittenException when the group does not accept the commands now, or still has slots
   *     when it should be dissolved
   */
  private static boolean changeSlots(Slots slots, GroupOrder order) {
    // First the revocations: a slot may be revoked and assigned in one reply.
    if (!order.revoked().isEmpty()) {
      slots.revokeAll(order.revoked());
    }
    if (!order.assignments().isEmpty()) {
      slots.assignAll(order.assignments());
    }
    if (order.dissolve()) {
      slots.dissolve();
    }
    return true;
  }

  private void handOver(GroupOrder order) {
    int group = order.group().id();
    if (order.lead() != null && handOvers.mayTry(group)) {
      LOGGER.info("Asking worker {} to lead group {}", order.lead(), group);
      node.transferLeadership(group, order.lead());
    }
  }

  private void begin(GroupOrder order) {
    Group group = order.group();
    if (copies.isToJoin(group)) {
      LOGGER.info("This worker joins group {}", group.id());
    } else if (!order.create() || group.recoveries() > 0) {
      // A recovered group continues with an existing copy, and never with an empty one.
      return;
    } else if (!copies.isWanted(group)) {
      LOGGER.warn("Group {} names another peer ID of this worker than its present one", group.id());
      return;
    }
    try {
      copies.begin(group);
      // Also when it does not open: that is tried again, as for any other copy.
      replicas.put(group.id(), opener.apply(group));
      tellMaster.run();
    } catch (IOException e) {
      LOGGER.error("The copy of group {} could not be created", group.id(), e);
    }
  }

  /**
   * Closes a copy first; a later order gives it up, when no request uses it any more. Its log is
   * checked each time, because it may change until it is closed.
   */
  private void leave(GroupReplica replica, GroupOrder order) {
    Group group = order.group();
    Group known =
        identity
            .view()
            .group(group.id())
            .filter(told -> told.configuration() >= group.configuration())
            .orElse(group);
    try {
      if (copies.isWanted(known) || !copies.mayBeGivenUp(group, order.term())) {
        replica.stay();
        return;
      }
      replica.leave();
      if (replica.state() == CopyState.LEFT) {
        copies.giveUp(group);
        replicas.remove(group.id());
        LOGGER.info("This worker has left group {}", group.id());
        tellMaster.run();
      }
    } catch (IOException e) {
      LOGGER.warn("The copy of group {} could not be given up", group.id(), e);
    }
  }
}
