package io.kittenfs.cluster;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.model.Key;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.transport.NodeUnreachableException;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ListingPage;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Returns the keys of all groups in order, one by one, with a page or two of each group in memory.
 * The list is not a snapshot, but a key that exists throughout the listing is returned exactly
 * once. To ensure this, pages are merged as they arrive only while their groups together own each
 * slot exactly once, and the epochs stay the same from page to page. While slots move, the pages
 * after the last returned key are fetched repeatedly until every slot has appeared in one, and are
 * then merged slot by slot. Used by one thread.
 */
public final class ClusterListing implements KeyListing {
  private static final int NO_GROUP = -1;

  private final PageSource source;
  private final RetryPolicy retries;
  private final int expectedKeyCount;
  private long returnedKeyCount;
  private PriorityQueue<GroupKeys> groups;
  private Optional<Key> lastReturnedKey;

  /**
   * The group of the last returned key, until {@link #requeueCurrentGroup} returns it to the queue;
   * else null.
   */
  private GroupKeys currentGroup;

  /**
   * The key after which the listing fetches new pages once the current pages are used up; empty if
   * the current pages lead to the end of the listing.
   */
  private Optional<Key> resumeAfter = Optional.empty();

  /**
   * @param expectedKeyCount roughly how many keys are wanted
   */
  ClusterListing(
      PageSource source, Optional<Key> after, int expectedKeyCount, RetryPolicy retries) {
    this.expectedKeyCount = expectedKeyCount;
    this.retries = retries;
    this.source = source;
    this.lastReturnedKey = after;
  }

  @Override
  public Optional<ListedKey> next() {
    while (true) {
      requeueCurrentGroup();
      if (groups == null) {
        fetchAll();
      }
      GroupKeys first = groups.poll();
      if (first != null) {
        // Several groups may list the same common prefix, which must be returned only once.
        boolean isToldAlready = lastReturnedKey.filter(first.firstKey()::equals).isPresent();
        ListedKey entry = first.take();
        lastReturnedKey = Optional.of(entry.key());
        currentGroup = first;
        if (!isToldAlready) {
          returnedKeyCount++;
          return Optional.of(entry);
        }
        continue;
      }
      if (resumeAfter.isEmpty()) {
        return Optional.empty();
      }
      lastReturnedKey = resumeAfter;
      groups = null;
    }
  }

  /**
   * Returns the group of the last key to the queue. This is put off until the next key is
   * requested, so that no page is fetched after the last key that the caller wants.
   */
  private void requeueCurrentGroup() {
    if (currentGroup != null) {
      if (!currentGroup.refill()) {
        groups = null;
      } else if (currentGroup.hasMore()) {
        groups.add(currentGroup);
      }
      currentGroup = null;
    }
  }

  /**
   * How many keys to ask a group for. If the caller reads on beyond {@code atMost}, the number
   * grows with the keys returned.
   */
  private int pageSize() {
    return (int)
        (returnedKeyCount < expectedKeyCount
            ? expectedKeyCount - returnedKeyCount
            : Math.min(Integer.MAX_VALUE, returnedKeyCount + 1));
  }

  private void fetchAll() {
    Deadline deadline = new Deadline(retries);
    OverlappingPages rounds = new OverlappingPages(source::slotOf);
    resumeAfter = Optional.empty();
    while (true) {
      Map<Integer, CompletableFuture<ListingPage>> asked = new HashMap<>();
      source
          .groups()
          .forEach(group -> asked.put(group, source.page(group, lastReturnedKey, pageSize())));
      Map<Integer, ListingPage> pages = new HashMap<>();
      KittenException missing = null;
      boolean mayRecover = false;
      for (Map.Entry<Integer, CompletableFuture<ListingPage>> each : asked.entrySet()) {
        try {
          pages.put(each.getKey(), await(each.getValue()));
        } catch (KittenException e) {
          if (GroupLeaders.isPermanent(e)) {
            throw e;
          }
          missing = moreSevereFailure(missing, listFailure(each.getKey(), e));
          mayRecover |= !(e instanceof WorkerDownException);
        }
      }
      if (coverEachSlotOnce(pages) && merge(pages)) {
        return;
      }
      pages.values().forEach(rounds::add);
      if (rounds.coverEverySlot()) {
        merge(rounds.mergePages());
        return;
      }
      if (source.isPartial() && !pages.isEmpty()) {
        if (((missing != null && !mayRecover) || deadline.isOver()) && merge(pages)) {
          return;
        }
      } else if (missing instanceof WorkerDownException) {
        throw missing;
      }
      if (deadline.isOver()) {
        throw missing == null ? incompleteListError("Objects are moving between disks") : missing;
      }
      source.refresh();
      deadline.pause();
    }
  }

  /** Whether these pages together cover each slot exactly once. */
  private static boolean coverEachSlotOnce(Map<Integer, ListingPage> pages) {
    BitSet seen = new BitSet(SlotTable.SLOTS);
    for (ListingPage page : pages.values()) {
      for (SlotRange range : page.slots()) {
        int taken = seen.get(range.from(), range.to() + 1).cardinality();
        if (taken > 0) {
          return false;
        }
        seen.set(range.from(), range.to() + 1);
      }
    }
    return seen.cardinality() == SlotTable.SLOTS;
  }

  private boolean merge(Map<Integer, ListingPage> pages) {
    PriorityQueue<GroupKeys> merged =
        new PriorityQueue<>(Math.max(1, pages.size()), Comparator.comparing(GroupKeys::firstKey));
    for (Map.Entry<Integer, ListingPage> each : pages.entrySet()) {
      GroupKeys keys = new GroupKeys(each.getKey(), each.getValue());
      if (!keys.refill()) {
        return false;
      }
      if (keys.hasMore()) {
        merged.add(keys);
      }
    }
    groups = merged;
    return true;
  }

  private void merge(OverlappingPages.MergedRange section) {
    resumeAfter = section.end();
    groups = new PriorityQueue<>(Comparator.comparing(GroupKeys::firstKey));
    if (!section.entries().isEmpty()) {
      groups.add(new GroupKeys(NO_GROUP, new ListingPage(section.entries(), null, List.of())));
    }
  }

  private static KittenException incompleteListError(String reason) {
    return new KittenException(
        ErrorCode.UNAVAILABLE, reason + ", so this list would be incomplete. Try again.");
  }

  /** Prefers the failure of a worker that is down, because waiting does not fix it. */
  private static KittenException moreSevereFailure(KittenException one, KittenException other) {
    return one instanceof WorkerDownException ? one : other;
  }

  private KittenException listFailure(int group, KittenException cause) {
    if (cause instanceof WorkerDownException) {
      return cause;
    }
    return incompleteListError(
        source.name(group)
            + (cause instanceof NodeUnreachableException
                ? " does not answer"
                : " cannot list its keys now (" + cause.getMessage() + ")"));
  }

  /**
   * Waits for the page.
   *
   * @throws KittenException the reason that it is missing: INTERNAL for a failure of this node
   *     itself
   */
  private ListingPage await(CompletableFuture<ListingPage> page) {
    try {
      return retries.scheduler().join(page);
    } catch (CompletionException e) {
      if (e.getCause() instanceof KittenException known) {
        throw known;
      }
      throw new KittenException(
          ErrorCode.INTERNAL, KittenException.INTERNAL_ERROR_DETAIL, e.getCause());
    }
  }

  /** The keys of one group that are in memory. The next page is requested before they run out. */
  private final class GroupKeys {
    private final int group;
    private final List<SlotRange> slots;
    private ListingPage page;
    private int takenEntryCount;
    private Key firstKey;
    private CompletableFuture<ListingPage> nextPage;

    GroupKeys(int group, ListingPage page) {
      this.group = group;
      this.slots = page.slots();
      this.page = page;
      updateFirstKey();
    }

    private void updateFirstKey() {
      firstKey =
          takenEntryCount < page.entries().size()
              ? page.entries().get(takenEntryCount).key()
              : null;
    }

    Key firstKey() {
      return firstKey;
    }

    boolean hasMore() {
      return firstKey != null;
    }

    ListedKey take() {
      ListedKey entry = page.entries().get(takenEntryCount++);
      if (page.next() != null
          && nextPage == null
          && takenEntryCount > page.entries().size() / 2
          && expectedKeyCount - returnedKeyCount > page.entries().size() - takenEntryCount + 1) {
        requestNextPage();
      }
      updateFirstKey();
      return entry;
    }

    private void requestNextPage() {
      nextPage = source.page(group, Optional.of(Key.of(page.next())), pageSize());
    }

    private Optional<ListingPage> awaitNextPage() {
      try {
        return Optional.of(await(nextPage));
      } catch (KittenException e) {
        if (GroupLeaders.isPermanent(e)) {
          throw e;
        }
        return Optional.empty();
      }
    }

    /**
     * Loads the next key, if the group has more. Returns false when the next page is missing, or
     * covers other slots or epochs than the first page.
     */
    boolean refill() {
      while (!hasMore() && page.next() != null) {
        if (nextPage == null) {
          requestNextPage();
        }
        Optional<ListingPage> next = awaitNextPage();
        nextPage = null;
        if (next.isEmpty() || !next.get().slots().equals(slots)) {
          return false;
        }
        page = next.get();
        takenEntryCount = 0;
        updateFirstKey();
      }
      return true;
    }
  }
}
