package io.kittenfs.cluster;

import com.google.common.collect.Maps;
import io.kittenfs.cluster.local.LocalWorker;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.StoreGaps;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.transport.Endpoints;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.wire.GapsPage;
import io.kittenfs.wire.UsagePage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Asks the leaders of all groups the same question, and adds up their answers. Thread-safe. */
record AllGroups(NodeHttp http, KnownCluster known, RetryPolicy retries) {
  /**
   * Asks every group for its usage and returns the sum. Implements {@link
   * io.kittenfs.keys.ClusterKeys#usage}.
   */
  UsagePage usage(String firstBucket, int limit) {
    return UsagePage.sum(ask(new UsageQuestion(http, firstBucket, limit), UsagePage::slots));
  }

  /**
   * Asks every group how far its history of the prefix reaches, and combines the answers. Fails
   * with UNAVAILABLE if a slot is in no answer. Implements {@link
   * io.kittenfs.keys.ClusterKeys#gaps}.
   */
  StoreGaps gaps(String prefix) {
    List<GapsPage> pages = ask(new GapsQuestion(http, prefix), GapsPage::slots);
    if (countMissingSlots(pages, GapsPage::slots) > 0) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "Some disks do not answer, so it is unknown how far the history reaches. kittenfs status names them.");
    }
    return pages.stream()
        .filter(page -> !page.slots().isEmpty())
        .map(GapsPage::gaps)
        .reduce(StoreGaps::plus)
        .orElseThrow();
  }

  private static <T> int countMissingSlots(
      List<T> pages, Function<T, List<SlotRange>> slotsOfPage) {
    return SlotRange.countMissingSlots(
        pages.stream().map(slotsOfPage).flatMap(List::stream).toList());
  }

  private <T> List<T> ask(
      GroupLeaders.LeaderRequest<T> question, Function<T, List<SlotRange>> slotsOfPage) {
    GroupsToAsk groups = new GroupsToAsk(known);
    GroupLeaders leaders = new GroupLeaders(known);
    Deadline deadline = new Deadline(retries);
    while (true) {
      Map<Integer, CompletableFuture<T>> asked =
          Maps.toMap(groups.currentIds(), group -> leaders.ask(group, question));
      List<T> pages = new ArrayList<>();
      int slotsDown = 0;
      for (Map.Entry<Integer, CompletableFuture<T>> each : asked.entrySet()) {
        try {
          pages.add(retries.scheduler().join(each.getValue()));
        } catch (CompletionException e) {
          slotsDown += e.getCause() instanceof WorkerDownException ? slotCountOf(each.getKey()) : 0;
        }
      }
      // Slots that are missing although their worker is not down are moving, or their group is
      // electing a leader, so another attempt may find them.
      if (countMissingSlots(pages, slotsOfPage) <= slotsDown || deadline.isOver()) {
        return pages;
      }
      groups.refresh();
      deadline.pause();
    }
  }

  private int slotCountOf(int group) {
    return (int)
        IntStream.range(0, SlotTable.SLOTS)
            .filter(slot -> known.maps().group(slot) == group)
            .count();
  }

  private record UsageQuestion(NodeHttp http, String from, int limit)
      implements GroupLeaders.LeaderRequest<UsagePage> {
    @Override
    public CompletableFuture<UsagePage> locally(LocalWorker worker, int group) throws IOException {
      return CompletableFuture.completedFuture(worker.usage(group, from, limit));
    }

    @Override
    public CompletableFuture<UsagePage> remotely(
        NodeAddress worker, OptionalInt group, Duration deadline) {
      return http.ask(worker, Endpoints.USAGE.with(from, limit, group), deadline);
    }
  }

  private record GapsQuestion(NodeHttp http, String prefix)
      implements GroupLeaders.LeaderRequest<GapsPage> {
    @Override
    public CompletableFuture<GapsPage> locally(LocalWorker worker, int group) throws IOException {
      return CompletableFuture.completedFuture(worker.gaps(group, prefix));
    }

    @Override
    public CompletableFuture<GapsPage> remotely(
        NodeAddress worker, OptionalInt group, Duration deadline) {
      return http.ask(worker, Endpoints.GAPS.with(prefix, group), deadline);
    }
  }
}
