package io.kittenfs.kv;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.Query;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.kv.FolderPlans.Planned;
import io.kittenfs.model.Gap;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.LockRule;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.model.Removal;
import io.kittenfs.wire.FolderUndo;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Deletes, restores or locks all cluster keys with a prefix, or removes their old versions. Keys
 * are changed in steps, so readers may still find the former state of some meanwhile, and the
 * request can be repeated after a failure. Safe for use by many threads.
 */
final class PrefixOperations {
  static final String SINCE = "since";
  static final String REPLACED = "replaced";
  static final String DRY_RUN = "dry_run";

  private final ClusterKeys keys;
  private final Bulkhead bulkhead;
  private final InstantSource clock;
  private final Supplier<PrefixRules> rules;

  /**
   * @param bulkhead limits lists; each request counts as one
   */
  PrefixOperations(
      ClusterKeys keys, Bulkhead bulkhead, InstantSource clock, Supplier<PrefixRules> rules) {
    this.rules = rules;
    this.keys = keys;
    this.bulkhead = bulkhead;
    this.clock = clock;
  }

  /** Answers a request that deletes keys. */
  void delete(Exchange exchange) throws IOException {
    FolderPlans plans =
        plans(exchange, "Use DELETE /kv/KEY, or ?prefix=photos/ to delete all keys below photos/.");
    Instant since = TimeParameters.past(exchange, SINCE, clock).orElse(Instant.EPOCH);
    boolean isOnlyHeld = exchange.query().flag(KvProtocol.HELD);
    boolean isForever = isOnlyHeld || exchange.query().flag(KvProtocol.FOREVER);
    boolean countsHeld =
        !isOnlyHeld
            && (since.isAfter(Instant.EPOCH) || (!isForever && exchange.query().flag(DRY_RUN)));
    answer(
        exchange,
        () -> {
          Iterator<Planned> plan =
              isForever
                  ? plans.remove((isOnlyHeld ? Removal.HELD : Removal.FOREVER).onlySince(since))
                  : plans.delete(since);
          return new FolderRun(FolderRun.Kind.DELETED, countsHeld ? plans.notingHeld(plan) : plan);
        });
  }

  /** Answers a request that removes the old versions of a folder. */
  void removeOldVersions(Exchange exchange) throws IOException {
    FolderPlans plans =
        plans(exchange, "Name a key, or use ?prefix=photos/ for all keys below photos/.");
    answer(exchange, () -> new FolderRun(FolderRun.Kind.DELETED, plans.removeOldVersions()));
  }

  /** Answers a request that removes the old versions of one key. */
  void removeOldVersionsOf(Exchange exchange, Key key) throws IOException {
    FolderPlans plans =
        new FolderPlans(
            keys,
            ListScope.of("").as(ListScope.Kind.VERSIONS).below(key, Long.MAX_VALUE),
            WriteHeaders.of(exchange, new Precondition.None()));
    answer(exchange, () -> new FolderRun(FolderRun.Kind.DELETED, plans.removeOldVersions()));
  }

  /** Answers a request that locks the objects which lack the lock of their bucket. */
  void protect(Exchange exchange) throws IOException {
    FolderPlans plans =
        plans(exchange, "Use ?prefix=backups/ to lock all objects of the bucket backups.");
    LockRule rule = rules.get().of(plans.scope().prefix()).lock();
    if (rule.mode() == null) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "This bucket gives its objects no lock. Set one with `kittenfs bucket set BUCKET --lock DAYS`. Nothing was changed.");
    }
    // The clock of an owner may be behind, and the longest period must pass there.
    answer(
        exchange,
        () ->
            new FolderRun(
                FolderRun.Kind.LOCKED,
                plans.protect(
                    rule, clock.instant().minus(Duration.ofMinutes(rule.renews() ? 1 : 0)))));
  }

  /**
   * Answers a request that brings deleted keys back, or all of a folder as it was at a time. A
   * repeated request reverts nothing.
   */
  void undo(Exchange exchange) throws IOException {
    FolderPlans plans =
        plans(exchange, "Use ?key=KEY, or ?prefix=photos/ to restore all keys below photos/.");
    FolderUndo undo =
        new FolderUndo(
            TimeParameters.past(exchange, SINCE, clock), exchange.query().flag(REPLACED));
    Optional<Instant> at = TimeParameters.past(exchange, VersionRoutes.AT, clock);
    if (at.isPresent() && (undo.since().isPresent() || undo.withReplaced())) {
      throw invalid("Give ?at= without ?since= and ?replaced=.");
    }
    Optional<Instant> time =
        at.or(
            () ->
                undo.since().filter(any -> undo.withReplaced()).map(since -> since.minusMillis(1)));
    if (time.isEmpty()) {
      answer(exchange, () -> new FolderRun(FolderRun.Kind.RESTORED, plans.undo(undo)));
      return;
    }
    Supplier<List<Gap>> gaps =
        () -> new HistoryGaps(keys, rules).at(plans.scope().prefix(), time.get());
    answer(
        exchange,
        () ->
            new FolderRun(
                FolderRun.Kind.RESTORED,
                at.isPresent()
                    ? plans.restore(at.get(), true, gaps.get())
                    : plans.undoTo(time.get(), undo),
                gaps));
  }

  private FolderPlans plans(Exchange exchange, String usage) {
    return new FolderPlans(
        keys, scope(exchange, usage), WriteHeaders.of(exchange, new Precondition.None()));
  }

  private void answer(Exchange exchange, Supplier<FolderRun> run) throws IOException {
    Conditions.refuse(exchange);
    boolean isDryRun = exchange.query().flag(DRY_RUN);
    bulkhead.run(
        () -> {
          if (isDryRun) {
            Json.write(exchange, 200, run.get().count());
          } else {
            run.get().change(keys.forRequest(exchange.requestId()), exchange);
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
}
