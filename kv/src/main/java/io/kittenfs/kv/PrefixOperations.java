package io.kittenfs.kv;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.Problem;
import io.kittenfs.http.Query;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Precondition;
import io.kittenfs.wire.FolderTotals;
import io.kittenfs.wire.FolderUndo;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Deletes all cluster keys with a prefix, {@code DELETE /kv?prefix=}, or brings deleted ones back,
 * {@code POST /kv:undo?prefix=}. Keys are changed in steps, so readers may still find the former
 * state of some meanwhile, and the request can be repeated after a failure. Safe for use by many
 * threads.
 */
final class PrefixOperations {
  static final String SINCE = "since";
  static final String REPLACED = "replaced";

  private final ClusterKeys keys;
  private final Bulkhead bulkhead;
  private final InstantSource clock;

  /**
   * @param bulkhead limits lists; each request counts as one
   */
  PrefixOperations(ClusterKeys keys, Bulkhead bulkhead, InstantSource clock) {
    this.keys = keys;
    this.bulkhead = bulkhead;
    this.clock = clock;
  }

  /**
   * What happens to each key.
   *
   * @param done the same in the past tense, for the response
   * @param beside which other value of each key matters
   * @param call changes a key
   */
  private record Change(String done, Beside beside, Function<Found, KeyCall> call) {}

  private enum Beside {
    NOTHING,
    /** The value that a key holds beside the present one. */
    HELD,
    /** The value that a kept one would replace. */
    PRESENT
  }

  /**
   * A key to change.
   *
   * @param beside its other value, if it has the one that matters
   */
  private record Found(Key key, Optional<ListingEntry> beside) {}

  /** Answers a request that deletes keys. */
  void delete(Exchange exchange) throws IOException {
    boolean forever = exchange.query().flag(KvProtocol.FOREVER);
    ListScope scope =
        scope(exchange, "Use DELETE /kv/KEY, or ?prefix=photos/ to delete all keys below photos/.");
    ChangeOptions options = WriteHeaders.of(exchange, new Precondition.None());
    Optional<Instant> since = since(exchange);
    Predicate<ListingEntry> isNew = entry -> since.filter(entry.modifiedAt()::isBefore).isEmpty();
    if (exchange.query().flag(KvProtocol.HELD)) {
      answer(
          exchange,
          new Change("deleted", Beside.NOTHING, found -> new KeyCall.ForgetHeld(found.key())),
          List.of(scope.ofKept()),
          isNew.and(FolderUndo::mayBeHeld));
      return;
    }
    // A held value from before that time stays; the present one is then not kept either.
    Change change =
        new Change(
            "deleted",
            since.isPresent() || isDryRun(exchange) ? Beside.HELD : Beside.NOTHING,
            found ->
                new KeyCall.Delete(
                    found.key(), options, forever && found.beside().map(isNew::test).orElse(true)));
    List<ListScope> scopes = forever ? List.of(scope, scope.ofDeleted()) : List.of(scope);
    answer(exchange, change, scopes, isNew);
  }

  /** A time such as 2026-03-01T12:00:00Z, or a time span before now. */
  private Optional<Instant> since(Exchange exchange) {
    return exchange
        .query()
        .get(SINCE)
        .filter(text -> text.contains("-"))
        .map(text -> TimeParameters.parse(SINCE, text))
        .or(() -> TimeToLive.parse(exchange, SINCE).map(clock.instant()::minus));
  }

  /**
   * Answers a request that brings deleted keys back. Those that exist again stay as they are,
   * unless it asks for replaced values, too. A repeated request reverts nothing.
   */
  void undo(Exchange exchange) throws IOException {
    ListScope scope =
        scope(exchange, "Use ?key=KEY, or ?prefix=photos/ to restore all keys below photos/.");
    boolean replaces = exchange.query().flag(REPLACED);
    FolderUndo undo = new FolderUndo(since(exchange), replaces);
    ChangeOptions options = WriteHeaders.of(exchange, new Precondition.Absent());
    answer(
        exchange,
        new Change(
            "restored",
            replaces ? Beside.PRESENT : Beside.NOTHING,
            found -> restore(found, options)),
        List.of(replaces ? scope.ofKept() : scope.ofDeleted()),
        undo::covers);
  }

  /** A key that has changed since it was listed stays as it is. */
  private static KeyCall restore(Found found, ChangeOptions ifAbsent) {
    return new KeyCall.Undo(
        found.key(),
        found
            .beside()
            .map(present -> ifAbsent.when(Precondition.matching(present.etag())))
            .orElse(ifAbsent));
  }

  private void answer(
      Exchange exchange, Change change, List<ListScope> scopes, Predicate<ListingEntry> which)
      throws IOException {
    Conditions.refuse(exchange);
    boolean isDryRun = isDryRun(exchange);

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

  private static boolean isDryRun(Exchange exchange) {
    return exchange.query().flag("dry_run");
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

  private static KittenException naming(Key key, KittenException failure) {
    return new KittenException(
        failure.code(),
        "The key "
            + key
            + " failed with status "
            + failure.code().status()
            + ". "
            + failure.getMessage(),
        failure);
  }

  /** One request. */
  private final class Run {
    private final Change change;
    private final Iterator<ListScope> scopes;
    private final Predicate<ListingEntry> which;
    private final Optional<ListLookup> others;
    private KeyListing listing;
    private long found;
    private long bytes;
    private long changed;
    private long notKept;
    private long notOlder;

    Run(Change change, List<ListScope> scopes, Predicate<ListingEntry> which) {
      this.change = change;
      this.scopes = scopes.iterator();
      this.which = which;
      ListScope first = scopes.get(0);
      this.others =
          switch (change.beside()) {
            case NOTHING -> Optional.empty();
            case HELD -> Optional.of(new ListLookup(keys, first.ofKept()));
            case PRESENT -> Optional.of(new ListLookup(keys, ListScope.of(first.prefix())));
          };
      nextScope();
    }

    private void nextScope() {
      listing = keys.list(scopes.next(), Optional.empty(), Integer.MAX_VALUE);
    }

    /** Counts a listed key. Returns it, unless it stays as it is. */
    private Optional<Found> admit(Key key, ListingEntry entry) throws IOException {
      Optional<ListingEntry> beside = Optional.empty();
      if (change.beside() == Beside.PRESENT) {
        beside = others.orElseThrow().of(key);
        if (beside.isPresent() && !FolderUndo.isOlder(entry, beside.get())) {
          notOlder++;
          return Optional.empty();
        }
      } else if (change.beside() == Beside.HELD && entry.deletedAt() == null) {
        beside = others.orElseThrow().of(key).filter(FolderUndo::mayBeHeld);
        notKept += beside.isPresent() ? 1 : 0;
      }
      bytes += entry.size();
      return Optional.of(new Found(key, beside));
    }

    private List<Found> nextStep() throws IOException {
      List<Found> step = new ArrayList<>();
      while (step.size() < ClusterKeys.KEYS_PER_STEP) {
        Optional<ListedKey> listed = listing.next();
        if (listed.isPresent()) {
          ListingEntry entry = listed.get().entry();
          if (which.test(entry)) {
            admit(listed.get().key(), entry).ifPresent(step::add);
          }
        } else if (scopes.hasNext()) {
          nextScope();
        } else {
          break;
        }
      }
      found += step.size();
      return step;
    }

    void count() throws IOException {
      while (!nextStep().isEmpty()) {
        // Only counted.
      }
    }

    FolderTotals tally() {
      return new FolderTotals(found, bytes, notKept, notOlder, null, null);
    }

    /** Changes the keys, and writes a line after each step. */
    void change(Exchange exchange) throws IOException {
      try {
        List<Found> step = nextStep();
        do {
          change(keys.forRequest(exchange.requestId()), step);
          writeProgress(exchange);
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

    private void change(ClusterKeys cluster, List<Found> step) {
      List<KeyCall> calls = step.stream().map(change.call()).toList();
      List<KeyOutcome> outcomes = cluster.runAll(calls);
      List<KittenException> failures = new ArrayList<>();
      for (int i = 0; i < step.size(); i++) {
        try {
          // Only an undo has a condition that may fail.
          KeyOutcome outcome =
              calls.get(i) instanceof KeyCall.Undo
                  ? outcomes.get(i).ignoringUnmet()
                  : outcomes.get(i);
          changed += outcome.hasChanged() ? 1 : 0;
        } catch (KittenException e) {
          failures.add(naming(step.get(i).key(), e));
        }
      }
      if (!failures.isEmpty()) {
        // "Nothing was stored" about one key must not hide that another may have changed.
        throw Collections.max(failures, Comparator.comparing(it -> it.code().mayHaveWritten()));
      }
    }

    private void writeProgress(Exchange exchange) throws IOException {
      if (!exchange.committed()) {
        exchange.begin(200, KvList.LINES);
      }
      boolean deletes = change.done().equals("deleted");
      line(
          exchange,
          new FolderTotals(
              found, bytes, notKept, notOlder, deletes ? changed : null, deletes ? null : changed));
    }

    private void line(Exchange exchange, Object document) throws IOException {
      exchange.output().write(WireJson.write(document));
      exchange.output().write('\n');
      exchange.output().flush();
    }
  }
}
