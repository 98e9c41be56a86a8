package io.kittenfs.kv;

import io.kittenfs.client.NodeStream;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.ClusterListing;
import io.kittenfs.cluster.KvRequest;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.Problem;
import io.kittenfs.http.Query;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.ThreadShare;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ListingEntry;
import io.kittenfs.wire.ProblemDocument;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Deletes all cluster keys with a prefix, {@code DELETE /kv?prefix=}, or brings deleted ones back,
 * {@code POST /kv:undo?prefix=}. Keys are changed one by one, so readers may still find the former
 * state of some meanwhile, and the request can be repeated after a failure. Safe for use by many
 * threads.
 */
final class ManyKeys {
  private static final int AT_ONCE = 16;

  /** Keys between two progress lines for the client. */
  private static final int STEP = 1000;

  private final ClusterClient client;
  private final Bulkhead bulkhead;
  private final InstantSource clock;
  private final Executor threads;

  /**
   * @param bulkhead limits lists; each request counts as one
   */
  ManyKeys(ClusterClient client, Bulkhead bulkhead, InstantSource clock, Scheduler scheduler) {
    this.client = client;
    this.bulkhead = bulkhead;
    this.clock = clock;
    this.threads = new ThreadShare(scheduler.threads("many-keys"), AT_ONCE);
  }

  /**
   * What happens to each key.
   *
   * @param done the same in the past tense, for the response
   * @param request changes a key; an answer from 400 on that says that there is nothing to change
   *     is no failure
   */
  private record Change(String done, Function<Key, KvRequest> request) {}

  /** Answers a request that deletes keys. */
  void delete(Exchange exchange) throws IOException {
    boolean forever = exchange.query().flag(KvProtocol.FOREVER);
    ListScope scope =
        scope(exchange, "Use DELETE /kv/KEY, or ?prefix=photos/ to delete all keys below photos/.");
    Map<String, String> parameters = forever ? Map.of(KvProtocol.FOREVER, "true") : Map.of();
    List<Map.Entry<String, String>> once = RepeatedWrites.headers(exchange);
    Change change = new Change("deleted", key -> KvRequest.of("DELETE", key, parameters, once));
    List<ListScope> scopes = forever ? List.of(scope, scope.ofDeleted()) : List.of(scope);
    answer(exchange, change, scopes, entry -> true);
  }

  /** Answers a request that brings deleted keys back. Those that exist again stay as they are. */
  void undo(Exchange exchange) throws IOException {
    ListScope scope =
        scope(exchange, "Use ?key=KEY, or ?prefix=photos/ to restore all keys below photos/.");
    Instant since =
        TimeToLive.parse(exchange, "since")
            .map(time -> clock.instant().minus(time))
            .orElse(Instant.MIN);
    List<Map.Entry<String, String>> onlyNew = new ArrayList<>(RepeatedWrites.headers(exchange));
    onlyNew.add(Map.entry("If-None-Match", "*"));
    answer(
        exchange,
        new Change("restored", key -> KvRequest.undo(key, onlyNew)),
        List.of(scope.ofDeleted()),
        entry -> !entry.deletedAt().isBefore(since));
  }

  private void answer(
      Exchange exchange, Change change, List<ListScope> scopes, Predicate<ListingEntry> which)
      throws IOException {
    Conditions.refuse(exchange);
    boolean isDryRun = exchange.query().flag("dry_run");

    bulkhead.run(
        () -> {
          Run run = new Run(change, scopes, which);
          if (isDryRun) {
            run.count();
            Json.write(exchange, 200, run.tally());
          } else {
            run.change(exchange);
          }
        });
  }

  private static ListScope scope(Exchange exchange, String usage) {
    Query query = exchange.query();
    String prefix = query.get("prefix").orElseThrow(() -> invalid("No key given. " + usage));
    if (!prefix.endsWith("/") && !query.flag("exact")) {
      throw invalid(
          "The ?prefix= does not end with a slash; ?prefix=photos, for example, would also match"
              + " photos2. Add the slash, or &exact=true to confirm.");
    }
    return ListQuery.of(exchange).scope();
  }

  private static KittenException invalid(String detail) {
    return KittenException.invalid(detail + " Nothing was changed.");
  }

  /** Changes a key; returns whether there was something to change. */
  private boolean change(Change change, Key key, String requestId) {
    try (NodeStream answer = client.send(change.request().apply(key).withId(requestId))) {
      if (answer.status() < 300) {
        return true;
      }
      if (answer.status() == ErrorCode.NOT_FOUND.status()
          || answer.status() == ErrorCode.PRECONDITION_FAILED.status()) {
        return false;
      }
      throw new KittenException(
          ErrorCode.ofAnswer(answer.status(), null),
          "The key "
              + key
              + " failed with status "
              + answer.status()
              + ". "
              + ProblemDocument.parse(answer.body().readAllBytes()).detail());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** One request. */
  private final class Run {
    private final Change change;
    private final Iterator<ListScope> scopes;
    private final Predicate<ListingEntry> which;
    private ClusterListing listing;
    private long keys;
    private long bytes;
    private long changed;

    Run(Change change, List<ListScope> scopes, Predicate<ListingEntry> which) {
      this.change = change;
      this.scopes = scopes.iterator();
      this.which = which;
      nextScope();
    }

    private void nextScope() {
      listing = client.list(scopes.next(), Optional.empty(), Integer.MAX_VALUE);
    }

    private List<Key> nextStep() throws IOException {
      List<Key> step = new ArrayList<>();
      while (step.size() < STEP) {
        Optional<ListedKey> listed = listing.next();
        if (listed.isPresent()) {
          ListingEntry entry = listed.get().entry();
          if (which.test(entry)) {
            bytes += entry.size();
            step.add(listed.get().key());
          }
        } else if (scopes.hasNext()) {
          nextScope();
        } else {
          break;
        }
      }
      keys += step.size();
      return step;
    }

    void count() throws IOException {
      while (!nextStep().isEmpty()) {
        // Only counted.
      }
    }

    Map<String, Object> tally() {
      Map<String, Object> tally = new LinkedHashMap<>();
      tally.put("keys", keys);
      tally.put("bytes", bytes);
      return tally;
    }

    /** Changes the keys, and writes a line after each step. */
    void change(Exchange exchange) throws IOException {
      try {
        List<Key> step = nextStep();
        do {
          change(step, exchange.requestId());
          tell(exchange);
          step = nextStep();
        } while (!step.isEmpty());
      } catch (KittenException e) {
        KittenException told =
            new KittenException(
                e.code(),
                e.getMessage() + " Before that, " + changed + " keys were " + change.done() + ".",
                e);
        if (exchange.committed()) {
          line(exchange, Problem.of(told).document(exchange.requestId()));
        }
        throw told;
      }
    }

    private void change(List<Key> step, String requestId) {
      List<CompletableFuture<Boolean>> results =
          step.stream()
              .map(
                  key ->
                      CompletableFuture.supplyAsync(
                          () -> ManyKeys.this.change(change, key, requestId), threads))
              .toList();
      CompletionException failure = null;
      for (CompletableFuture<Boolean> result : results) {
        try {
          changed += client.scheduler().join(result) ? 1 : 0;
        } catch (CompletionException e) {
          failure = e;
        }
      }
      if (failure != null) {
        throw failure.getCause() instanceof KittenException known
            ? known
            : new KittenException(ErrorCode.INTERNAL, KittenException.DEFECT, failure);
      }
    }

    private void tell(Exchange exchange) throws IOException {
      if (!exchange.committed()) {
        exchange.begin(200, KvList.LINES);
      }
      Map<String, Object> tally = tally();
      tally.put(change.done(), changed);
      line(exchange, tally);
    }

    private void line(Exchange exchange, Map<String, Object> document) throws IOException {
      exchange.output().write(WireJson.write(document));
      exchange.output().write('\n');
      exchange.output().flush();
    }
  }
}
