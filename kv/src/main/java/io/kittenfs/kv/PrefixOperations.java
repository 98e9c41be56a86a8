package io.kittenfs.kv;

import com.google.common.collect.Iterators;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.KeyActions;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.Query;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.folders.FolderLists;
import io.kittenfs.keys.folders.FolderPlans;
import io.kittenfs.keys.folders.FolderStep;
import io.kittenfs.keys.folders.LastDeletion;
import io.kittenfs.kv.past.HistoryGaps;
import io.kittenfs.kv.request.DeletionId;
import io.kittenfs.kv.request.ListQuery;
import io.kittenfs.kv.request.ListStream;
import io.kittenfs.kv.request.WriteHeaders;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.history.Gap;
import io.kittenfs.wire.FolderUndo;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Deletes, restores or locks all cluster keys with a prefix, or removes their old versions. The
 * keys are changed in batches, not atomically, so readers may see some keys changed and others not
 * yet. A request can be repeated after a failure. Safe for use by many threads.
 */
final class PrefixOperations {
  static final String SINCE_PARAMETER = "since";
  static final String REPLACED_PARAMETER = "replaced";
  static final String LAST_PARAMETER = "last";
  static final String DRY_RUN_PARAMETER = "dry_run";
  static final String STEPS_PARAMETER = "steps";

  private final ClusterKeys keys;
  private final Bulkheads limits;
  private final InstantSource clock;
  private final AccessControl control;

  /**
   * @param limits each request counts as a list
   */
  PrefixOperations(ClusterKeys keys, Bulkheads limits, InstantSource clock, AccessControl control) {
    this.control = control;
    this.keys = keys;
    this.limits = limits;
    this.clock = clock;
  }

  /** Answers a request that deletes keys. */
  void delete(Exchange exchange) throws IOException {
    ListScope scope =
        scope(exchange, "Use DELETE /kv/KEY, or ?prefix=photos/ to delete all keys below photos/.");
    Instant since =
        TimeParameters.parseTimeOrAge(exchange, SINCE_PARAMETER, clock).orElse(Instant.EPOCH);
    boolean isOnlyHeld = exchange.query().flag(KvProtocol.HELD_PARAMETER);
    boolean isForever = isOnlyHeld || exchange.query().flag(KvProtocol.DELETE_FOREVER_PARAMETER);
    boolean countsHeld =
        !isOnlyHeld
            && (since.isAfter(Instant.EPOCH)
                || (!isForever && exchange.query().flag(DRY_RUN_PARAMETER)));
    if (isForever) {
      requireHistoryForSteps(exchange);
    }
    answer(
        exchange,
        scope,
        plans -> {
          Iterator<FolderStep> plan =
              isForever ? plans.destroy(isOnlyHeld, since, clock.instant()) : plans.delete(since);
          return new FolderRun(
              FolderRun.Kind.DELETED, countsHeld ? plans.withNotesOnHeldValues(plan) : plan);
        });
  }

  /** Answers a request that removes the old versions of a folder. */
  void removeOldVersions(Exchange exchange) throws IOException {
    ListScope scope =
        scope(exchange, "Name a key, or use ?prefix=photos/ for all keys below photos/.");
    requireHistoryForSteps(exchange);
    answer(
        exchange,
        scope,
        plans -> new FolderRun(FolderRun.Kind.DELETED, plans.removeOldVersions(clock.instant())));
  }

  /** Answers a request that removes the old versions of one key, or one of them. */
  void removeOldVersionsOf(Exchange exchange, Key key) throws IOException {
    ListScope scope =
        ListScope.of("").withKind(ListScope.Kind.VERSIONS).ofKeyBeforeId(key, Long.MAX_VALUE);
    Optional<VersionId> only = ValueHandler.version(exchange);
    answer(
        exchange,
        scope,
        plans ->
            new FolderRun(
                FolderRun.Kind.DELETED,
                Iterators.filter(
                    plans.removeOldVersions(clock.instant()),
                    step -> only.map(VersionId.of(step.version())::equals).orElse(true))));
  }

  /** Answers a request that locks the objects which lack the lock of their bucket. */
  void applyDefaultLock(Exchange exchange) throws IOException {
    ListScope scope =
        scope(exchange, "Use ?prefix=backups/ to lock all objects of the bucket backups.");
    LockRule rule = control.rules().of(scope.prefix()).lock();
    if (rule.mode() == null) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "This bucket gives its objects no lock. Set one with `kittenfs bucket set BUCKET --lock"
              + " DAYS`. Nothing was changed.");
    }
    // A renewing lock starts a minute early. The owner's clock may be behind, and the owner would
    // otherwise refuse a period of the maximum length.
    Instant now = clock.instant().minus(Duration.ofMinutes(rule.renews() ? 1 : 0));
    answer(
        exchange,
        scope,
        plans -> new FolderRun(FolderRun.Kind.LOCKED, plans.applyDefaultLock(rule, now)),
        step ->
            new KeyCall.Lock(
                Key.of(step.key()), rule.lockUntil(now.plus(rule.defaultRetention()))));
  }

  /**
   * Answers a request that restores deleted keys, or restores a whole folder to its state at a
   * given time. Repeating the request does not revert what the first one restored.
   */
  void undo(Exchange exchange) throws IOException {
    ListScope scope =
        scope(exchange, "Use ?key=KEY, or ?prefix=photos/ to restore all keys below photos/.");
    FolderUndo undo =
        new FolderUndo(
            TimeParameters.parseTimeOrAge(exchange, SINCE_PARAMETER, clock),
            exchange.query().flag(REPLACED_PARAMETER));
    Optional<Instant> at =
        TimeParameters.parseTimeOrAge(exchange, VersionRoutes.AT_TIME_PARAMETER, clock);
    if (at.isPresent() && (undo.since().isPresent() || undo.withReplaced())) {
      throw invalid("Give ?at= without ?since= and ?replaced=.");
    }
    boolean isOnlyLast = exchange.query().flag(LAST_PARAMETER);
    if (isOnlyLast && (at.isPresent() || undo.since().isPresent() || undo.withReplaced())) {
      throw invalid("Give ?last= without ?at=, ?since= and ?replaced=.");
    }
    requireHistoryForSteps(exchange);
    Supplier<List<Gap>> gaps =
        () ->
            at.or(undo::time)
                .map(time -> new HistoryGaps(keys, control::rules).gapsAtTime(scope.prefix(), time))
                .orElseGet(() -> erasures(scope.prefix(), undo.since().orElse(Instant.EPOCH)));
    answer(
        exchange,
        scope,
        plans ->
            isOnlyLast
                ? undoOfLastDeletion(plans.lists(), undo, gaps)
                : new FolderRun(
                    FolderRun.Kind.RESTORED,
                    at.isPresent()
                        ? plans.restoreTo(at.get(), isInAnyGap(gaps.get()))
                        : plans.undo(undo),
                    gaps,
                    Optional.empty()));
  }

  private static FolderRun undoOfLastDeletion(
      FolderLists lists, FolderUndo undo, Supplier<List<Gap>> gaps) {
    LastDeletion last = LastDeletion.in(lists);
    return new FolderRun(
        FolderRun.Kind.RESTORED,
        new FolderPlans(last.restrict(lists)).undo(undo),
        gaps,
        last.others());
  }

  /** The folders with values that were deleted since a time, and then erased to make room. */
  private List<Gap> erasures(String prefix, Instant since) {
    return keys.gaps(prefix).erasuresUnder(prefix).stream()
        .filter(gap -> gap.to().isAfter(since))
        .toList();
  }

  private static Predicate<String> isInAnyGap(List<Gap> gaps) {
    return key -> gaps.stream().anyMatch(gap -> gap.concerns(key));
  }

  /**
   * Requires the right to read histories if the request asks for {@code ?steps=}, because the
   * listed steps reveal former values, as a list of versions does.
   */
  private void requireHistoryForSteps(Exchange exchange) {
    if (exchange.query().flag(STEPS_PARAMETER)) {
      String prefix = exchange.query().get("prefix").orElse("");
      control.requireForKey(exchange, KeyActions.READ, prefix);
      control.requireOwnHistoryForListing(exchange, prefix);
    }
  }

  private void answer(Exchange exchange, ListScope scope, Function<FolderPlans, FolderRun> run)
      throws IOException {
    ChangeOptions options = WriteHeaders.of(exchange, new Precondition.None());
    DeletionId deletion = DeletionId.ofFolder(exchange);
    answer(
        exchange,
        scope,
        run,
        step -> deletion.addTo(new StepCalls(options, control.rules()).of(step)));
  }

  private void answer(
      Exchange exchange,
      ListScope scope,
      Function<FolderPlans, FolderRun> run,
      Function<FolderStep, KeyCall> callForStep)
      throws IOException {
    Conditions.requireNoConditions(exchange);
    boolean isDryRun = exchange.query().flag(DRY_RUN_PARAMETER);
    boolean showsSteps = exchange.query().flag(STEPS_PARAMETER);
    if (showsSteps && !isDryRun) {
      throw invalid("Give ?steps= only with ?dry_run=true.");
    }
    if (showsSteps) {
      ListStream.answer(
          exchange,
          keys,
          limits,
          control,
          stream -> {
            FolderRun planned = run.apply(new FolderPlans(new ClusterLists(stream, scope)));
            exchange.begin(200, KvList.NDJSON_TYPE);
            return () -> planned.writeLineOfDryRun(stream.output());
          });
      return;
    }
    limits
        .lists()
        .run(() -> {
          FolderRun planned = run.apply(new FolderPlans(new ClusterLists(keys, scope)));
          if (isDryRun) {
            Json.write(exchange, 200, planned.dryRunTotals());
          } else {
            planned.changeKeys(keys.forRequest(exchange.requestId()), callForStep, exchange);
          }
        });
  }

  private static ListScope scope(Exchange exchange, String usageHint) {
    Query query = exchange.query();
    String prefix = query.get("prefix").orElseThrow(() -> invalid("No key given. " + usageHint));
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
