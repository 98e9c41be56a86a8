package io.kittenfs.cluster;

import io.kittenfs.cluster.local.LocalWorker;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.model.Key;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.transport.Endpoint;
import io.kittenfs.transport.Endpoints;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.transport.RequestTarget;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.feed.ChangeHints;
import io.kittenfs.wire.feed.EventPage;
import io.kittenfs.wire.feed.EventRequest;
import io.kittenfs.wire.feed.FeedPage;
import io.kittenfs.wire.feed.FeedRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** Asks the leaders of groups for their changes, and waits for the answers. Thread-safe. */
final class LeaderFeeds implements GroupFeeds {
  private static final Duration EXTRA_TIMEOUT_FOR_PAGE = Duration.ofSeconds(2);

  private final NodeHttp http;
  private final KnownCluster cluster;
  private final Executor threads;

  LeaderFeeds(NodeHttp http, KnownCluster cluster) {
    this.http = http;
    this.cluster = cluster;
    this.threads = http.scheduler().threads("change-hints");
  }

  @Override
  public Set<Integer> groups() {
    return cluster.maps().groups();
  }

  @Override
  public int groupOf(Key key) {
    return cluster.maps().group(key.slot());
  }

  @Override
  public Optional<UUID> cluster() {
    return http.cluster();
  }

  @Override
  public void refresh() {
    cluster.refresh();
  }

  @Override
  public FeedPage page(int group, FeedRequest request) {
    return post(
        group,
        Endpoints.CHANGES.sending(request, group),
        (worker, id) -> worker.changes(id, request));
  }

  @Override
  public EventPage events(int group, EventRequest request) {
    return post(
        group,
        Endpoints.EVENTS.sending(request, group),
        (worker, id) -> worker.events(id, request));
  }

  /** Answers a request directly, when the leader is a worker in this process. */
  private interface LocalCall<T> {
    T answer(LocalWorker worker, int group) throws IOException;
  }

  private <T> T post(int group, Endpoint.Call<T> call, LocalCall<T> local) {
    return ask(
        group,
        new GroupLeaders.LeaderRequest<>() {
          @Override
          public CompletableFuture<T> locally(LocalWorker worker, int id) throws IOException {
            return CompletableFuture.completedFuture(local.answer(worker, id));
          }

          @Override
          public CompletableFuture<T> remotely(
              NodeAddress worker, OptionalInt id, Duration deadline) {
            return http.ask(worker, call, deadline.plus(EXTRA_TIMEOUT_FOR_PAGE));
          }
        });
  }

  @Override
  public ChangeHints hints(int group, long afterLogIndex) {
    return ask(
        group,
        new GroupLeaders.LeaderRequest<>() {
          @Override
          public CompletableFuture<ChangeHints> locally(LocalWorker worker, int id)
              throws IOException {
            // The future may fail on the thread of the timer or the log. That thread must not go on
            // to ask the next member, so the failure moves to another thread.
            return worker
                .hints(id, afterLogIndex)
                .exceptionallyComposeAsync(CompletableFuture::failedFuture, threads);
          }

          @Override
          public CompletableFuture<ChangeHints> remotely(
              NodeAddress worker, OptionalInt id, Duration deadline) {
            return http.ask(
                http.request(
                    worker,
                    "GET",
                    RequestTarget.of("/local/hints")
                        .with(KvProtocol.GROUP_PARAMETER, group)
                        .with("after", afterLogIndex)),
                deadline.plus(ChangeHints.MAX_WAIT),
                ChangeHints.class);
          }
        });
  }

  private <T> T ask(int group, GroupLeaders.LeaderRequest<T> question) {
    try {
      return http.scheduler().join(new GroupLeaders(cluster).ask(group, question));
    } catch (CompletionException e) {
      throw e.getCause() instanceof KittenException refusal
          ? refusal
          : new KittenException(
              ErrorCode.INTERNAL, KittenException.INTERNAL_ERROR_DETAIL, e.getCause());
    }
  }
}
