package io.kittenfs.kv.watch;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.Problem;
import io.kittenfs.http.Query;
import io.kittenfs.http.WaitLimit;
import io.kittenfs.http.access.Access;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.model.DurationText;
import io.kittenfs.model.Key;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.ThreadShare;
import io.kittenfs.wire.ChangeHints;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** Answers {@code GET /kv:changes}, and holds back {@code GET /kv/KEY?wait=}. Thread-safe. */
public final class WatchRoutes {
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);
  private static final int PAGE_THREADS = 16;

  /** A subscription may hold a page, which takes as much memory as so many waiters. */
  private static final int WAITERS_PER_SUBSCRIPTION = 32;

  /**
   * So that thousands of waiters do not ask the owner at once, while a slow client delays no other
   * for long.
   */
  private static final Duration MAX_TURN = Duration.ofMillis(50);

  private final GroupFeeds feeds;
  private final WaitLimit places;
  private final HintPolls polls;
  private final KeyWaiters waiters;
  private final Subscription.Node node;
  private final Set<Subscription> subscriptions =
      Collections.synchronizedSet(new LinkedHashSet<>());

  /** Routes that let as many requests wait as there are places. */
  public WatchRoutes(
      ClusterKeys keys,
      GroupFeeds feeds,
      AccessControl control,
      WaitLimit places,
      Scheduler scheduler) {
    this.feeds = feeds;
    this.places = places;
    this.polls = new HintPolls(feeds, scheduler);
    this.waiters = new KeyWaiters(keys, feeds, polls, scheduler);
    this.node =
        new Subscription.Node(
            control,
            scheduler,
            new ThreadShare(scheduler.threads("changes"), PAGE_THREADS),
            polls::isStopped);
    polls.add(waiters);
    polls.add(
        new HintPolls.Listener() {
          @Override
          public boolean isWaiting() {
            return !subscriptions.isEmpty();
          }

          @Override
          public void changed(int group, ChangeHints hints) {
            List.copyOf(subscriptions).forEach(each -> each.changed(group, hints));
          }

          /** They find out with their next heartbeat, and a gap follows when the group is back. */
          @Override
          public void unknown(int group) {}
        });
  }

  /** Adds the feed. It shows the names of deleted keys, so no folder opens it to the public. */
  public void addTo(Routes routes) {
    routes
        .openTo(Access.PER_KEY)
        .getLater(
            KvProtocol.CHANGES,
            this::subscribe,
            (exchange, refusal) -> FeedFormat.of(exchange).fail(exchange, refusal));
    routes.onStop(
        () -> {
          polls.stop();
          waiters.stop();
          List.copyOf(subscriptions).forEach(Subscription::readAll);
        });
  }

  /**
   * The time in {@code ?wait=}.
   *
   * @throws KittenException INVALID_REQUEST when it is invalid
   */
  public static Optional<Duration> waitOf(Exchange exchange) {
    return exchange
        .query()
        .get("wait")
        .map(
            text ->
                DurationText.parse(text.matches("[0-9]+") ? text + "s" : text)
                    .filter(time -> time.compareTo(MAX_WAIT) <= 0)
                    .orElseThrow(
                        () ->
                            KittenException.invalid(
                                "The parameter ?wait= must be a time such as 30s, and at most 5m.")));
  }

  /**
   * @throws KittenException UNAVAILABLE when no place is free
   */
  private WaitLimit.Place enter(Exchange exchange, int memory) {
    boolean isAnonymous = node.control().isAnonymous(exchange);
    return places
        .tryEnter(memory, isAnonymous)
        .orElseThrow(
            () ->
                new KittenException(
                    ErrorCode.UNAVAILABLE,
                    isAnonymous
                        ? "Too many requests wait for changes. Retry, or send a token."
                        : "Too many requests wait for changes. Retry, or use another node."));
  }

  private CompletableFuture<?> subscribe(AsyncExchange exchange) {
    Query query = exchange.query();
    FeedReader reader =
        new FeedReader(
            feeds,
            query.get("prefix").orElse(""),
            exchange.header("Last-Event-ID").or(() -> query.get("since")).orElse("now"),
            query.get("durable").isEmpty() || query.flag("durable"));
    Duration wait = waitOf(exchange).orElse(Duration.ZERO);
    Subscription subscription = new Subscription(node, exchange, reader, wait);
    WaitLimit.Place place = enter(exchange, WAITERS_PER_SUBSCRIPTION);
    CompletableFuture<Void> interrupted = beginWait(exchange);
    subscriptions.add(subscription);
    if (!wait.isZero() || FeedFormat.of(exchange) != FeedFormat.PAGE) {
      polls.start();
    }
    subscription.readAll();
    Future<?> unused = interrupted.thenRun(subscription::interrupt);
    return subscription
        .ended()
        .whenComplete(
            (nothing, failure) -> {
              subscriptions.remove(subscription);
              place.leave();
            });
  }

  /** Completes if the client interrupts the wait. */
  private static CompletableFuture<Void> beginWait(AsyncExchange exchange) {
    CompletableFuture<Void> interrupted = new CompletableFuture<>();
    exchange.beginWait(() -> interrupted.complete(null));
    return interrupted;
  }

  /** A read that first waits, if the request asks for that. */
  public NonBlockingRoute waiting(NonBlockingRoute read) {
    return (exchange, key, body) -> {
      Optional<Duration> wait = waitOf(exchange);
      return wait.isEmpty()
          ? read.answer(exchange, key, body)
          : await(exchange, key, wait.get(), read);
    };
  }

  private CompletableFuture<Boolean> await(
      AsyncExchange exchange, Key key, Duration wait, NonBlockingRoute read) throws IOException {
    ReadOptions options = ReadOptions.of(exchange);
    WaitLimit.Place place;
    try {
      place = enter(exchange, 1);
    } catch (KittenException e) {
      // Otherwise the refused clients would hold the connections that the limit keeps free.
      Problem.of(e).withHeader("Connection", "close").write(exchange);
      return NonBlockingRoute.ANSWERED;
    }
    CompletableFuture<Void> interrupted = beginWait(exchange);
    exchange.header(KvProtocol.WAITED, Long.toString(wait.toMillis()));
    CompletableFuture<Void> over = new CompletableFuture<>();
    CompletableFuture<Boolean> answered =
        over.thenCompose(nothing -> readAfterWait(exchange, key, read))
            .whenComplete((isAnswered, failure) -> place.leave());
    Runnable endEarly =
        waiters.await(
            key,
            options,
            wait,
            () -> {
              over.complete(null);
              boolean unusedResult = node.scheduler().awaitUninterruptibly(answered, MAX_TURN);
            });
    Future<?> unused = interrupted.thenRun(endEarly);
    return answered;
  }

  private CompletableFuture<Boolean> readAfterWait(
      AsyncExchange exchange, Key key, NonBlockingRoute read) {
    try {
      // The token may have been deleted meanwhile.
      return node.control().require(exchange, Access.PER_KEY_OR_SIGNED, key.text()).equals(exchange)
          ? read.answer(exchange, key, new byte[0])
          : NonBlockingRoute.NEEDS_THREAD;
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
