package io.kittenfs.cluster;

import com.google.common.collect.Maps;
import io.kittenfs.model.NodeAddress;
import io.kittenfs.model.SlotTable;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.transport.RequestTarget;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.UsagePage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/** Asks the leaders of all groups what buckets hold, and adds it up. Thread-safe. */
record ClusterUsage(NodeHttp http, KnownCluster known, RetryPolicy retries) {
  /** As {@link io.kittenfs.keys.ClusterKeys#usage}. */
  UsagePage page(String from, int limit) {
    GroupsToAsk groups = new GroupsToAsk(known);
    GroupLeaders leaders = new GroupLeaders(known);
    Backoff deadline = new Backoff(retries);
    while (true) {
      Map<Integer, CompletableFuture<UsagePage>> asked =
          Maps.toMap(groups.now(), group -> leaders.ask(group, new Question(http, from, limit)));
      List<UsagePage> pages = new ArrayList<>();
      int slotsDown = 0;
      for (Map.Entry<Integer, CompletableFuture<UsagePage>> each : asked.entrySet()) {
        try {
          pages.add(retries.scheduler().join(each.getValue()));
        } catch (CompletionException e) {
          slotsDown += e.getCause() instanceof WorkerDownException ? slotsOf(each.getKey()) : 0;
        }
      }
      // A slot that is missing otherwise is moving, or its group elects a leader.
      UsagePage sum = UsagePage.sum(pages);
      if (sum.missingSlots() <= slotsDown || deadline.isOver()) {
        return sum;
      }
      groups.refresh();
      deadline.pause();
    }
  }

  private int slotsOf(int group) {
    return (int)
        IntStream.range(0, SlotTable.SLOTS)
            .filter(slot -> known.maps().group(slot) == group)
            .count();
  }

  private record Question(NodeHttp http, String from, int limit)
      implements GroupLeaders.Question<UsagePage> {
    @Override
    public CompletableFuture<UsagePage> locally(LocalWorker worker, int group) throws IOException {
      return CompletableFuture.completedFuture(worker.usage(group, from, limit));
    }

    @Override
    public CompletableFuture<UsagePage> remotely(
        NodeAddress worker, OptionalInt group, Duration deadline) {
      RequestTarget target =
          RequestTarget.of(KvProtocol.USAGE).with("from", from).with("limit", limit);
      group.ifPresent(id -> target.with(KvProtocol.GROUP, id));
      return http.ask(http.request(worker, "GET", target), deadline, UsagePage.class);
    }
  }
}
