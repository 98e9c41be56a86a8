package io.kittenfs.cluster;

import com.google.common.base.Ascii;
import io.kittenfs.client.NodeClient;
import io.kittenfs.client.NodeRefusedException;
import io.kittenfs.client.NodeUnreachableException;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotLeaderException;
import io.kittenfs.model.Group;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.wire.ListingPage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gets the pages of the groups from their leaders: over HTTP, or directly where this node leads.
 * Used by one thread; others complete its requests.
 */
final class GroupPages implements PageSource {
  private static final Duration DEADLINE = Duration.ofSeconds(5);

  /** For the first request to a worker when other members may answer as well. */
  private static final Duration BRIEF_DEADLINE = Duration.ofSeconds(1);

  private static final int MAX_ENTRIES = 1000;
  private static final int MIN_ENTRIES = 50;

  /**
   * The limit for one page of every group together. Each list that a node writes keeps up to twice
   * that in memory, also in the smallest heap.
   */
  private static final int MAX_TOTAL_ENTRIES = 4_000;

  /** The same in bytes, since keys may be short or long. */
  private static final long MAX_TOTAL_BYTES = 512 << 10;

  private static final long MAX_BYTES = 128 << 10;
  private static final long MIN_BYTES = 8 << 10;

  private final NodeClient client;
  private final KnownCluster known;
  private final ListScope scope;
  private final int atMost;
  private final Set<Integer> slow = ConcurrentHashMap.newKeySet();
  private Set<Integer> groups = Set.of();
  private boolean askAll;

  GroupPages(NodeClient client, KnownCluster known, ListScope scope, int atMost) {
    this.client = client;
    this.known = known;
    this.scope = scope;
    this.atMost = atMost;
  }

  @Override
  public Set<Integer> groups() {
    groups = new TreeSet<>(known.maps().groups());
    if (askAll) {
      known.maps().allGroups().stream().filter(group -> !isDown(group)).forEach(groups::add);
    }
    return groups;
  }

  /**
   * Whether a solo group's worker is down. If it owns no slots by the map, the list does not wait
   * for it.
   */
  private boolean isDown(int group) {
    return Group.soloWithId(group).isPresent()
        && known.maps().members(group).stream()
            .anyMatch(alone -> known.down().downSince(alone.worker(), alone.address()).isPresent());
  }

  @Override
  public String name(int group) {
    List<GroupMember> members = known.maps().members(group);
    if (Group.soloWithId(group).isEmpty()) {
      String text =
          MembersInTurn.text(group, members.stream().map(GroupMember::worker).sorted().toList());
      return Ascii.toUpperCase(text.charAt(0)) + text.substring(1);
    }
    return members.stream().findFirst().map(GroupMember::text).orElse("Worker " + group);
  }

  @Override
  public CompletableFuture<ListingPage> page(int group, Optional<Key> after) {
    if (Group.soloWithId(group).isEmpty()) {
      return pageInTurn(group, after, new MembersInTurn(known, false));
    }
    Optional<GroupMember> alone = known.maps().members(group).stream().findFirst();
    if (alone.isEmpty()) {
      return CompletableFuture.failedFuture(
          new NodeUnreachableException("an unknown address", "cannot be asked for keys."));
    }
    return page(alone.get(), OptionalInt.empty(), after, DEADLINE);
  }

  /** Gets a page from the leader of a replicated group. */
  private CompletableFuture<ListingPage> pageInTurn(
      int group, Optional<Key> after, MembersInTurn members) {
    Optional<GroupMember> next = members.next(group);
    if (next.isEmpty()) {
      return CompletableFuture.failedFuture(nobodyLeads(members));
    }
    GroupMember member = next.get();
    Duration deadline = slow.contains(member.worker()) ? DEADLINE : BRIEF_DEADLINE;
    return page(member, OptionalInt.of(group), after, deadline)
        .exceptionallyCompose(
            failure ->
                pass(members, member, cause(failure))
                    ? pageInTurn(group, after, members)
                    : CompletableFuture.failedFuture(cause(failure)));
  }

  private static KittenException nobodyLeads(MembersInTurn members) {
    String text = "This list needs keys of " + members.text();
    return members.isWithoutMajority()
        ? WorkerDownException.withoutMajority(text)
        : new KittenException(ErrorCode.UNAVAILABLE, text);
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  /** Records a failure. Returns whether another member may answer instead. */
  private boolean pass(MembersInTurn members, GroupMember member, Throwable failure) {
    if (failure instanceof NodeRefusedException refusal && refusal.code() == ErrorCode.NOT_LEADER) {
      members.passNotLeader(member, AttemptResult.NotLeader.of(refusal.problem()));
    } else if (failure instanceof NotLeaderException refusal) {
      members.passNotLeader(member, AttemptResult.NotLeader.of(refusal));
    } else if (failure instanceof WorkerDownException gone) {
      members.passDown(member, gone.since());
    } else if (failure instanceof NodeUnreachableException) {
      slow.add(member.worker());
      members.passSilent(member);
    } else if (failure instanceof KittenException other && other.code() != ErrorCode.INTERNAL) {
      members.pass(member);
    } else {
      return false;
    }
    return true;
  }

  private CompletableFuture<ListingPage> page(
      GroupMember member, OptionalInt group, Optional<Key> after, Duration deadline) {
    if (known.local().contains(member.worker())) {
      return localPage(member, after);
    }
    Optional<Instant> since = known.downSince(member.worker(), member.address());
    if (since.isPresent()) {
      return CompletableFuture.failedFuture(new WorkerDownException(member.text(), since.get()));
    }
    return client
        .list(member.address(), group, scope, after, limit(), bytes(), deadline)
        .whenComplete((page, failure) -> heard(member, failure));
  }

  private CompletableFuture<ListingPage> localPage(GroupMember member, Optional<Key> after) {
    try {
      return CompletableFuture.completedFuture(
          known.local().get(member.worker()).page(member.group(), scope, after, limit(), bytes()));
    } catch (KittenException | IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void heard(GroupMember member, Throwable failure) {
    if (failure instanceof NodeUnreachableException) {
      known.down().failed(member.worker(), member.address());
    } else if (failure == null || failure instanceof NodeRefusedException) {
      known.down().answered(member.worker());
    }
  }

  private int sources() {
    return Math.max(1, groups.size());
  }

  private long bytes() {
    return Math.max(MIN_BYTES, Math.min(MAX_BYTES, MAX_TOTAL_BYTES / sources()));
  }

  private int limit() {
    return Math.max(
        Math.min(MIN_ENTRIES, atMost),
        Math.min(Math.min(MAX_ENTRIES, atMost), MAX_TOTAL_ENTRIES / sources()));
  }

  @Override
  public void refresh() {
    // A group that owns no slots by the map may own some by now.
    askAll = true;
    known.refresh();
  }
}
