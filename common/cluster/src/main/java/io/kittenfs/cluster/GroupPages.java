package io.kittenfs.cluster;

import com.google.common.base.Ascii;
import io.kittenfs.cluster.local.LocalWorker;
import io.kittenfs.cluster.map.GroupMember;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.NoIndexException;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.ListingPage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Fetches the pages of a listing from the leaders of the groups: over HTTP, or directly if the
 * leader is in this process. Used by one thread; other threads complete its futures.
 */
final class GroupPages implements PageSource {

  private static final int MAX_PAGE_ENTRIES = 1000;
  private static final int MIN_PAGE_ENTRIES = 50;

  /**
   * The most entries in one page of each group, added up over all groups. A running listing keeps
   * up to twice as many in memory, which must fit into the smallest heap.
   */
  private static final int MAX_TOTAL_ENTRIES = 4_000;

  /**
   * The most bytes in one page of each group, added up over all groups. A limit on entries alone is
   * not enough, because keys differ in length.
   */
  private static final long MAX_TOTAL_BYTES = 512 << 10;

  private static final long MAX_PAGE_BYTES = 128 << 10;
  private static final long MIN_PAGE_BYTES = 8 << 10;

  private final NodeClient client;
  private final KnownCluster cluster;
  private final ListScope scope;
  private final GroupLeaders leaders;
  private final GroupsToAsk groupsToAsk;
  private Set<Integer> groups = Set.of();

  GroupPages(NodeClient client, KnownCluster cluster, ListScope scope) {
    this.client = client;
    this.cluster = cluster;
    this.leaders = new GroupLeaders(cluster);
    this.groupsToAsk = new GroupsToAsk(cluster);
    this.scope = scope;
  }

  @Override
  public Set<Integer> groups() {
    groups = groupsToAsk.currentIds();
    return groups;
  }

  @Override
  public String name(int group) {
    List<GroupMember> members = cluster.maps().members(group);
    if (Group.soloWithId(group).isEmpty()) {
      String text =
          ReplicaSelector.describeGroup(
              group, members.stream().map(GroupMember::worker).sorted().toList());
      return Ascii.toUpperCase(text.charAt(0)) + text.substring(1);
    }
    return members.stream().findFirst().map(GroupMember::text).orElse("Disk " + group);
  }

  @Override
  public CompletableFuture<ListingPage> page(int group, Optional<Key> after, int maxKeys) {
    int limit = pageSize(maxKeys);
    return leaders.ask(
        group,
        new GroupLeaders.LeaderRequest<>() {
          @Override
          public CompletableFuture<ListingPage> locally(LocalWorker worker, int id)
              throws IOException {
            try {
              return CompletableFuture.completedFuture(
                  worker.page(id, scope, after, limit, maxPageBytes()));
            } catch (KittenException e) {
              return CompletableFuture.failedFuture(translateMissingIndex(e));
            }
          }

          @Override
          public CompletableFuture<ListingPage> remotely(
              NodeAddress worker, OptionalInt id, Duration deadline) {
            return client
                .list(worker, id, scope, after, limit, maxPageBytes(), deadline)
                .exceptionallyCompose(
                    failure -> CompletableFuture.failedFuture(translateMissingIndex(failure)));
          }
        });
  }

  private Throwable translateMissingIndex(Throwable failure) {
    return scope.kind() == ListScope.Kind.UPLOADS
            && failure instanceof KittenException refusal
            && refusal.code() == ErrorCode.CONFLICT
        ? new NoIndexException(refusal)
        : failure;
  }

  private int groupCount() {
    return Math.max(1, groups.size());
  }

  private long maxPageBytes() {
    return Math.max(MIN_PAGE_BYTES, Math.min(MAX_PAGE_BYTES, MAX_TOTAL_BYTES / groupCount()));
  }

  private int pageSize(int wantedKeyCount) {
    return Math.max(
        Math.min(MIN_PAGE_ENTRIES, wantedKeyCount),
        Math.min(Math.min(MAX_PAGE_ENTRIES, wantedKeyCount), MAX_TOTAL_ENTRIES / groupCount()));
  }

  @Override
  public int slotOf(Key listed) {
    return scope.storedKeyOf(listed).slot();
  }

  @Override
  public boolean isPartial() {
    return scope.partial();
  }

  @Override
  public void refresh() {
    groupsToAsk.refresh();
  }
}
