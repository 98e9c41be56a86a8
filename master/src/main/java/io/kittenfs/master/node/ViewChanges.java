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
  private final Map<Integer, Long> members = new HashMap<>();

  private final Map<Integer, Long> groups = new HashMap<>();
  private final long[] slots = new long[SlotTable.SLOTS];
  private long tokensChangedInVersion;
  private ClusterView last = ClusterView.EMPTY;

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
  public record News(ClusterView view, Long since) {}

  /**
   * Returns the parts of the view that a worker does not have yet. Each view is recorded here
   * before it is sent, so the changes since any version that a worker may have are known.
   *
   * @param heard the version of the view that the worker has received from this master; empty when
   *     it has none
   * @param now the current view
   */
  public synchronized News changesFor(Optional<Heartbeat.AcknowledgedView> heard, ClusterView now) {
    if (now.version() > last.version()) {
      recordChanges(now);
    }
    long version = heard.map(Heartbeat.AcknowledgedView::version).orElse(-1L);
    if (version == last.version()) {
      return new News(null, null);
    }
    boolean takesChanges = heard.filter(Heartbeat.AcknowledgedView::takesChanges).isPresent();
    if (!takesChanges || version < oldestKnownVersion || version > last.version()) {
      return new News(last, null);
    }
    ClusterView changes =
        filteredView(
            last,
            index -> members.get(index) > version,
            id -> groups.get(id) > version,
            slot -> slots[slot] > version,
            tokensChangedInVersion > version);
    return new News(changes, version);
  }

  private void recordChanges(ClusterView now) {
    Set<Member> membersBefore = new HashSet<>(last.members());
    Set<Group> groupsBefore = new HashSet<>(last.groups());
    long version = now.version();
    now.members().stream()
        .filter(member -> !membersBefore.contains(member))
        .forEach(member -> members.put(member.index(), version));
    now.groups().stream()
        .filter(group -> !groupsBefore.contains(group))
        .forEach(group -> groups.put(group.id(), version));
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      if (now.slots().epoch(slot) != last.slots().epoch(slot)
          || now.slots().group(slot) != last.slots().group(slot)) {
        slots[slot] = version;
      }
    }
    if (!now.tokens().equals(last.tokens()) || !now.settings().equals(last.settings())) {
      tokensChangedInVersion = version;
    }
    ClusterView changes =
        filteredView(
            now,
            index -> members.get(index) == version,
            id -> groups.get(id) == version,
            slot -> slots[slot] == version,
            tokensChangedInVersion == version);
    if (!last.with(changes).equals(now)) {
      // Something was removed, for example by a clear, which a list of changes cannot express.
      oldestKnownVersion = version;
    }
    last = now;
  }

  private static ClusterView filteredView(
      ClusterView view,
      IntPredicate members,
      IntPredicate groups,
      IntPredicate slots,
      boolean withTokens) {
    SlotTable.Builder table = SlotTable.EMPTY.change();
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      if (slots.test(slot)) {
        table.set(slot, view.slots().group(slot), view.slots().epoch(slot));
      }
    }
    return new ClusterView(
        view.cluster(),
        view.version(),
        view.nextIndex(),
        view.members().stream().filter(member -> members.test(member.index())).toList(),
        table.build(),
        view.groups().stream().filter(group -> groups.test(group.id())).toList(),
        view.replicas(),
        withTokens ? view.tokens() : List.of(),
        view.masters(),
        withTokens ? view.rules() : null,
        view.format());
  }
}
