package io.kittenfs.store.feed;

import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandLog;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.store.database.SlotStatesCache;
import io.kittenfs.store.runtime.PageTimer;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.feed.ChangeHints;
import io.kittenfs.wire.feed.FeedPage;
import io.kittenfs.wire.feed.FeedRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Serves the feed of changes for one store of cluster keys. Only the leader of the store's group
 * answers. Thread-safe.
 */
public final class StoreFeed {
  private final Database database;
  private final CommandLog log;
  private final RecentChanges recent;
  private final Horizons horizons;
  private final boolean isOnlyCopy;
  private final SlotStatesCache slotStates = new SlotStatesCache(SlotTable.SLOTS);

  public StoreFeed(Database database, RecentChanges recent, Horizons horizons, boolean isOnlyCopy) {
    this.database = database;
    this.log = horizons.log();
    this.recent = recent;
    this.horizons = horizons;
    this.isOnlyCopy = isOnlyCopy;
  }

  /**
   * Returns the next page of changes in the slots that this store owns.
   *
   * @param time how long the page may be read
   * @throws KittenException UNAVAILABLE, among other cases if a slot moves away while it is read
   */
  public FeedPage page(FeedRequest request, Duration time) {
    log.awaitReadable();
    if (request.durable()
        && IntStream.range(0, SlotTable.SLOTS)
            .filter(slot -> request.cursor().slots().get(slot).isNew())
            .mapToObj(horizons.view()::slot)
            .anyMatch(state -> state.role().isOwner() && state.horizon() == 0)) {
      horizons.setMissingHorizons();
    }
    horizons.invalidateCursorsAfterRecovery();
    FeedPage page =
        log.read(() ->
            new PageReader(
                    database, slotStates, recent, request, new PageTimer(horizons.clock(), time))
                .read());
    if (isOnlyCopy && request.durable() && !page.cursor().equals(request.cursor())) {
      // The log is synced before the cursor advances. Without --fsync=always, a power loss could
      // otherwise undo a change that a consumer has already seen.
      log.makeDurable();
    }
    return page;
  }

  /**
   * Returns which keys have changed, and which slots have arrived, after this log index. The future
   * completes as soon as there is a later command, or after a second. Does not block.
   */
  public CompletableFuture<ChangeHints> hints(long afterLogIndex) {
    log.requireLeader();
    CompletableFuture<Void> next = recent.nextCommit();
    Scheduler.Timer timeout =
        horizons.clock().scheduler().after(ChangeHints.MAX_WAIT, () -> recent.wake(next));
    if (log.commandIndex() != afterLogIndex) {
      recent.wake(next);
    }
    return next.thenApply(nothing -> {
      timeout.cancel();
      return hintsNow(afterLogIndex);
    });
  }

  private ChangeHints hintsNow(long afterLogIndex) {
    long index = log.commandIndex();
    RecentChanges.LatestEntries tail =
        recent.between(RecentChanges.Entry::index, afterLogIndex, index);
    if (afterLogIndex < tail.lost().index() || afterLogIndex > index) {
      return new ChangeHints(index, List.of(), List.of(), true);
    }
    return new ChangeHints(
        index,
        tail.entries().stream()
            .filter(entry -> !entry.isArrival())
            .map(entry -> new String(entry.key(), StandardCharsets.UTF_8))
            .toList(),
        tail.entries().stream()
            .filter(RecentChanges.Entry::isArrival)
            .map(RecentChanges.Entry::slot)
            .toList(),
        false);
  }
}
