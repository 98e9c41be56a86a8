package io.kittenfs.master.node;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.Heartbeat;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Tracks in which version each part of the cluster's view last changed, so that a worker gets only
 * the parts that are new to it. Sending the whole view after each change would not scale, because
 * both its size and the number of workers grow with the cluster. Safe for use by many threads.
 */
public final class ViewChanges {
  /**
   * The version that last changed each member, by index. The next fields hold such versions for
   * groups (by id), slots, and tokens with rules.
   */
  private final Map<Integer, Long> changeVersionByMember = new HashMap<>();

  private final Map<Integer, Long> changeVersionByGroup = new HashMap<>();
  private final long[] changeVersionBySlot = new long[SlotTable.SLOTS];
  private long tokensChangedInVersion;
  private ClusterView lastView = ClusterView.EMPTY;

  /**
   * The lowest version from which changes are known. Workers with an earlier one get the whole
   * view.
   */
  private long oldestKnownVersion;

  /**
   * The changes that are sent to a worker.
   *
   * @param view the view; null when the worker is up to date
   * @param since the worker's version, when {@code view} has only the changes since then; else null
   */
  public record ViewUpdate(ClusterView view, Long since) {}

  /**
   * Returns the parts of the view that a worker does not have yet. Each view is recorded here
   * before it is sent, so the changes since any version that a worker may have are known.
   *
   * @param acknowledgedView the version of the view that the worker has received from this master;
   *     empty when it has none
   * @param currentView the current view
   */
  public synchronized ViewUpdate changesFor(
      Optional<Heartbeat.AcknowledgedView> acknowledgedView, ClusterView currentView) {
    if (currentView.version() > lastView.version()) {
      recordChanges(currentView);
    }
    long version = acknowledgedView.map(Heartbeat.AcknowledgedView::version).orElse(-1L);
    if (version == lastView.version()) {
      return new ViewUpdate(null, null);
    }
    boolean takesChanges =
        acknowledgedView.filter(Heartbeat.AcknowledgedView::takesChanges).isPresent();
    if (!takesChanges || version < oldestKnownVersion || version > lastView.version()) {
      return new ViewUpdate(lastView, null);
    }
    ClusterView changes =
        filteredView(
            lastView,
            index -> changeVersionByMember.get(index) > version,
            id -> changeVersionByGroup.get(id) > version,
            slot -> changeVersionBySlot[slot] > version,
            tokensChangedInVersion > version);
    return new ViewUpdate(changes, version);
  }

  private void recordChanges(ClusterView currentView) {
    Set<Member> membersBefore = new HashSet<>(lastView.members());
    Set<Group> groupsBefore = new HashSet<>(lastView.groups());
    long version = currentView.version();
    currentView.members().stream()
        .filter(member -> !membersBefore.contains(member))
        .forEach(member -> changeVersionByMember.put(member.index(), version));
    currentView.groups().stream()
        .filter(group -> !groupsBefore.contains(group))
        .forEach(group -> changeVersionByGroup.put(group.id(), version));
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      if (currentView.slots().epoch(slot) != lastView.slots().epoch(slot)
          || currentView.slots().group(slot) != lastView.slots().group(slot)) {
        changeVersionBySlot[slot] = version;
      }
    }
    if (!currentView.tokens().equals(lastView.tokens())
        || !currentView.settings().equals(lastView.settings())) {
      tokensChangedInVersion = version;
    }
    ClusterView changes =
        filteredView(
            currentView,
            index -> changeVersionByMember.get(index) == version,
            id -> changeVersionByGroup.get(id) == version,
            slot -> changeVersionBySlot[slot] == version,
            tokensChangedInVersion == version);
    if (!lastView.with(changes).equals(currentView)) {
      // Something was removed, for example by a clear, which a list of changes cannot express.
      oldestKnownVersion = version;
    }
    lastView = currentView;
  }

  private static ClusterView filteredView(
      ClusterView view,
      IntPredicate includesMember,
      IntPredicate includesGroup,
      IntPredicate includesSlot,
      boolean withTokens) {
    SlotTable.Builder table = SlotTable.EMPTY.toBuilder();
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      if (includesSlot.test(slot)) {
        table.set(slot, view.slots().group(slot), view.slots().epoch(slot));
      }
    }
    return new ClusterView(
        view.cluster(),
        view.version(),
        view.nextIndex(),
        view.members().stream().filter(member -> includesMember.test(member.index())).toList(),
        table.build(),
        view.groups().stream().filter(group -> includesGroup.test(group.id())).toList(),
        view.replicas(),
        withTokens ? view.tokens() : List.of(),
        view.masters(),
        withTokens ? view.rules() : null,
        view.format());
  }
}
