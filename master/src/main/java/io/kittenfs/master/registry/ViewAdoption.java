package io.kittenfs.master.registry;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.wire.cluster.ClusterView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Merges a worker's view of the cluster into the registry: adds unknown members and groups, and
 * corrects known ones if the worker's view is newer, which happens after the registry was lost or
 * restored from a backup.
 */
final class ViewAdoption {
  private ViewAdoption() {}

  /** Returns the registry with a view merged into it. */
  static RegistrySnapshot adopt(RegistrySnapshot snapshot, ClusterView view) {
    ClusterRow cluster = snapshot.cluster();
    boolean newer = view.version() > cluster.version();
    int nextIndex = Math.max(cluster.nextIndex(), view.nextIndex());
    RegistrySnapshot after =
        adopt(
            snapshot.with(cluster.withNextIndex(nextIndex).withFormatAtLeast(view.format())),
            view.members(),
            newer);
    for (Group group : view.groups()) {
      after = adopt(after, group, newer);
    }
    if (newer) {
      after = after.with(after.cluster().withCopies(view.copies()));
    }
    if (newer && view.masters() != null) {
      after = after.with(view.masters());
    }
    return after.with(mergedTokens(snapshot, view, newer)).with(view.settings());
  }

  /**
   * Merges the tokens of the registry with those of a worker's view. The side with the newer
   * version decides which tokens exist, so a node that was offline cannot bring a purged token
   * back. The older side contributes only its deletions, its later revisions, and tokens that are
   * too young to have been purged by the newer side. It can have such changes if a master made them
   * before it learned the newest state. Policies and public folders need no such rule, because the
   * later {@link io.kittenfs.model.bucket.ClusterSettings} replace the earlier ones completely.
   */
  private static TokenRow mergedTokens(
      RegistrySnapshot snapshot, ClusterView view, boolean isViewNewer) {
    TokenRow ours = snapshot.tokens();
    UUID cluster = snapshot.cluster().cluster();
    if (view.tokens().isEmpty() || (cluster != null && !cluster.equals(view.cluster()))) {
      // A cleared registry may join another cluster, whose versions say nothing about its own.
      return ours.mergedWith(view.tokens());
    }
    TokenRow theirs = new TokenRow(view.tokens(), Map.of());
    return isViewNewer
        ? ours.withoutTokensPurgedFrom(theirs).mergedWith(theirs.tokens())
        : ours.mergedWith(theirs.withoutTokensPurgedFrom(ours).tokens());
  }

  private static RegistrySnapshot adopt(
      RegistrySnapshot snapshot, List<Member> viewMembers, boolean isViewNewer) {
    Map<Integer, MemberRecord> changed = new HashMap<>();
    for (Member member : viewMembers) {
      MemberRecord before = snapshot.members().get(member.index());
      MemberRecord told =
          before == null
              ? MemberRecord.fromView(member)
              : isViewNewer ? before.correctedBy(member) : before;
      if (!told.equals(before)) {
        MemberRecord elsewhere = snapshot.memberOf(member.uuid());
        boolean moved =
            elsewhere != null
                && elsewhere.index() != member.index()
                && !changed.containsKey(elsewhere.index())
                && !told.removed();
        // A worker may have taken another index since that view.
        changed.put(member.index(), moved ? told.tombstone() : told);
      }
    }
    return snapshot.withMembers(changed);
  }

  private static RegistrySnapshot adopt(
      RegistrySnapshot snapshot, Group group, boolean isViewNewer) {
    GroupRow before = snapshot.groupRow(group.id()).orElse(null);
    GroupRow told =
        before == null ? GroupRow.fromView(group) : before.mergedWith(group, isViewNewer);
    boolean recovered = before != null && !told.group().uuid().equals(before.group().uuid());
    // The slots were claimed by copies from before the recovery, which are obsolete.
    return snapshot
        .with(recovered ? snapshot.slots().withClaimsUnconfirmed(group.id()) : snapshot.slots())
        .with(told);
  }
}
