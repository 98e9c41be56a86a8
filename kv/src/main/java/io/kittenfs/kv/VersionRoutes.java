package io.kittenfs.kv;

import io.kittenfs.access.Credential;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.keys.VersionListing;
import io.kittenfs.keys.folders.OldVersionTotals;
import io.kittenfs.kv.past.HistoryGaps;
import io.kittenfs.kv.request.ClientBody;
import io.kittenfs.kv.request.ListQuery;
import io.kittenfs.kv.request.WriteHeaders;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.history.Gap;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.model.history.Removal;
import io.kittenfs.wire.HistoryPage;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.VersionDetails;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lists and reads the histories of keys, and adds saved entries to them: {@code /kv:versions}. Safe
 * for use by many threads.
 */
record VersionRoutes(
    ClusterKeys keys, AccessControl control, Bulkheads limits, InstantSource clock) {
  static final String AT_TIME_PARAMETER = "at";
  private static final String TOTALS_PARAMETER = "totals";
  private static final int DEFAULT_LIMIT = 100;
  private static final int MAX_LIMIT = 1_000;

  /**
   * Adds the routes. Versions have their own path, because {@code /kv} may be public, and the past
   * is not.
   */
  void addTo(Routes routes) {
    routes
        .openTo(Access.PER_HISTORY)
        .getList(
            KvProtocol.VERSIONS_ROUTE,
            this::listFolder,
            "prefix",
            "delimiter",
            "after",
            "after_version",
            "limit",
            "former",
            KvProtocol.PARTIAL_PARAMETER,
            AT_TIME_PARAMETER,
            TOTALS_PARAMETER,
            KvProtocol.DETAILS_PARAMETER)
        .getKey(
            KvProtocol.VERSIONS_ROUTE,
            this::get,
            KvProtocol.VERSION_PARAMETER,
            KvProtocol.PARTIAL_PARAMETER,
            "after",
            "after_version",
            "limit",
            TOTALS_PARAMETER,
            KvProtocol.DETAILS_PARAMETER);
    routes
        .openTo(Access.ADMINS_AND_THEIR_SESSIONS)
        .putKey(
            KvProtocol.VERSIONS_ROUTE,
            this::put,
            Stream.concat(
                    GivenVersion.PARAMETERS.stream(),
                    Stream.of(KvProtocol.MODIFIED_AT_PARAMETER, KvProtocol.EXPIRES_AT_PARAMETER))
                .toArray(String[]::new))
        .patchKey(
            KvProtocol.VERSIONS_ROUTE,
            this::change,
            KvProtocol.VERSION_PARAMETER,
            KvProtocol.LOCK_PARAMETER,
            KvProtocol.REMOVE_PARAMETER);
  }

  /**
   * The source for reading a version. Only an admin may read values that are kept for undo, because
   * a deleted value is meant to be gone.
   */
  static ReadSource source(Exchange exchange, VersionId id, AccessControl control) {
    return new ReadSource.Version(Optional.of(id), control.isAdmin(exchange));
  }

  private void listFolder(Exchange exchange) throws IOException {
    ListQuery query = ListQuery.of(exchange);
    if (exchange.query().flag(TOTALS_PARAMETER)) {
      sumUp(exchange, query.scope().withKind(ListScope.Kind.FORMER));
      return;
    }
    ListScope all =
        query
            .scope()
            .withKind(
                exchange.query().flag("former") ? ListScope.Kind.FORMER : ListScope.Kind.HISTORY);
    Optional<Instant> at = TimeParameters.parseTimeOrAge(exchange, AT_TIME_PARAMETER, clock);
    ListScope scope = at.map(all::at).orElse(all);
    HistoryGaps gaps = new HistoryGaps(keys, control::rules);
    list(
        exchange,
        most -> new VersionListing(keys, scope, query.after(), afterVersion(exchange), most),
        () ->
            at.map(time -> gaps.gapsAtTime(all.prefix(), time))
                .orElseGet(() ->
                    exchange.query().flag(KvProtocol.DETAILS_PARAMETER) && !all.partial()
                        ? gaps.gapsUnderPrefix(all.prefix())
                        : null));
  }

  /** Counts only the locks that the caller may see. */
  private void sumUp(Exchange exchange, ListScope scope) throws IOException {
    if (Stream.of(
            "delimiter",
            "after",
            "after_version",
            "limit",
            AT_TIME_PARAMETER,
            KvProtocol.VERSION_PARAMETER)
        .anyMatch(name -> exchange.query().get(name).isPresent())) {
      throw KittenException.invalid("Give ?totals= only with a key or a prefix.");
    }
    Optional<Credential> token = control.tokenOf(exchange);
    limits
        .lists()
        .run(() -> {
          Iterator<VersionEntry> entries =
              new VersionListing(keys, scope)
                  .entries()
                  .map(entry -> control.visibleFields(token, entry.key()).of(entry))
                  .iterator();
          Json.write(exchange, 200, OldVersionTotals.of(entries, clock.instant()));
        });
  }

  private static Optional<VersionId> afterVersion(Exchange exchange) {
    return exchange.query().get("after_version").filter(text -> !text.isEmpty()).map(VersionId::of);
  }

  private void get(Exchange exchange, Key key) throws IOException {
    if (exchange
        .query()
        .get("after")
        .filter(text -> !text.isEmpty() && !text.equals(key.text()))
        .isPresent()) {
      throw KittenException.invalid("In the history of one key, ?after= can only name that key.");
    }
    if (exchange.query().flag(TOTALS_PARAMETER)) {
      sumUp(
          exchange,
          ListScope.of("").withKind(ListScope.Kind.HISTORY).ofKeyBeforeId(key, Long.MAX_VALUE));
      return;
    }
    Optional<VersionId> id = ValueHandler.version(exchange);
    if (id.isEmpty()) {
      ListScope scope =
          ListScope.of("")
              .withKind(ListScope.Kind.HISTORY)
              .ofKeyBeforeId(
                  key, afterVersion(exchange).map(VersionId::value).orElse(Long.MAX_VALUE));
      list(
          exchange,
          most -> new VersionListing(keys, scope, Optional.empty(), Optional.empty(), most),
          () -> null);
      return;
    }
    ClusterKeys cluster = keys.forRequest(exchange.requestId());
    limits
        .forwarding()
        .run(() ->
            new ValueHandler(cluster, control)
                .get(exchange, key, source(exchange, id.get(), control)));
  }

  /**
   * @param gaps supplies the gaps in the history, or null. It is called after the list is read, so
   *     that it includes entries that were removed during the listing
   */
  private void list(
      Exchange exchange, IntFunction<VersionListing> listing, Supplier<List<Gap>> gaps)
      throws IOException {
    int limit = exchange.query().number("limit", DEFAULT_LIMIT, 1, MAX_LIMIT);
    limits
        .lists()
        .run(
            () -> Json.write(exchange, 200, page(exchange, listing.apply(limit + 1), limit, gaps)));
  }

  private HistoryPage page(
      Exchange exchange, VersionListing listing, int limit, Supplier<List<Gap>> gaps) {
    boolean withTokens = control.isAdmin(exchange);
    List<VersionListing.Item> items = listing.stream().limit(limit + 1).toList();
    List<VersionListing.Item> page = items.subList(0, Math.min(limit, items.size()));
    Optional<VersionListing.Item> last =
        items.size() > limit ? Optional.of(page.get(limit - 1)) : Optional.empty();
    Optional<Credential> token = control.tokenOf(exchange);
    List<Optional<VersionDetails>> details =
        page.stream()
            .filter(item -> item.entry().isPresent())
            .map(item ->
                item.details()
                    .map(it ->
                        it.withFields(control.visibleFields(token, item.name()).of(it.fields()))))
            .toList();
    return new HistoryPage(
        page.stream()
            .flatMap(item -> item.entry().stream())
            .map(entry -> control.visibleFields(token, entry.key()).of(entry))
            .map(entry -> withTokens ? entry : entry.withoutTokens())
            .toList(),
        page.stream()
            .filter(item -> item.entry().isEmpty())
            .map(VersionListing.Item::name)
            .toList(),
        last.map(VersionListing.Item::name).orElse(null),
        last.filter(item -> item.name().equals(items.get(limit).name()))
            .flatMap(VersionListing.Item::entry)
            .map(VersionEntry::version)
            .orElse(null),
        gaps.get(),
        exchange.query().flag(KvProtocol.DETAILS_PARAMETER)
                && details.stream().allMatch(Optional::isPresent)
            ? details.stream()
                .map(Optional::orElseThrow)
                .map(it -> withTokens ? it : it.withoutTokens())
                .toList()
            : null);
  }

  /** Locks or destroys one version, as S3 can, for an import that follows its source. */
  private void change(Exchange exchange, Key key) throws IOException {
    Optional<VersionId> id = ValueHandler.version(exchange);
    Optional<ObjectLock> lock =
        exchange.query().get(KvProtocol.LOCK_PARAMETER).map(ObjectLock::parse);
    if (id.isEmpty()
        || lock.isPresent() == exchange.query().flag(KvProtocol.REMOVE_PARAMETER)
        || lock.filter(it -> it.isNone() || it.daysAfter() > 0).isPresent()
        || InternalKeys.isUploadOrWebhookKey(key)) {
      throw KittenException.invalid(
          "Give ?version=, and either ?remove=true or a period or legal hold in ?lock=. Nothing was changed.");
    }
    Conditions.requireNoConditions(exchange);
    ClusterKeys cluster = keys.forRequest(exchange.requestId());
    limits
        .forwarding()
        .run(() -> {
          if (lock.isEmpty()) {
            new ValueHandler(cluster)
                .remove(
                    exchange, key, WriteHeaders.ofChange(exchange), Removal.ofVersion(id.get()));
            return;
          }
          // The owner of a key changes either the period or the legal hold.
          for (ObjectLock part :
              List.of(
                  ObjectLock.NONE.with(lock.get().period()), lock.get().with(Optional.empty()))) {
            if (!part.isNone()) {
              var _ =
                  cluster
                      .lock(key, id, part, false)
                      .filter(version -> !version.isMarker())
                      .orElseThrow(KvResponses::noSuchKeyError);
            }
          }
          exchange.status(204);
        });
  }

  private void put(Exchange exchange, Key key) throws IOException {
    PutOptions options = PutHead.ofRaw(exchange);
    if (options.times().version().isEmpty() || InternalKeys.isUploadOrWebhookKey(key)) {
      throw KittenException.invalid(
          "This route restores an entry of a backup, and needs its ?version=. Nothing was stored.");
    }
    ClusterKeys cluster = keys.forRequest(exchange.requestId());
    limits
        .forwarding()
        .run(() ->
            KvResponses.sendWriteResult(
                exchange, key, cluster.put(key, options, new ClientBody(exchange))));
  }
}
