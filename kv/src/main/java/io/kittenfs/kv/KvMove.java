package io.kittenfs.kv;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.access.Action;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.KeyActions;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.Query;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.keys.folders.MoveRequest;
import io.kittenfs.keys.folders.MoveStep;
import io.kittenfs.keys.folders.Readers;
import io.kittenfs.kv.move.KeyMove;
import io.kittenfs.kv.move.KeyMover;
import io.kittenfs.kv.move.KeyReaders;
import io.kittenfs.kv.move.MovePlan;
import io.kittenfs.kv.request.ListStream;
import io.kittenfs.kv.request.WriteHeaders;
import io.kittenfs.model.Key;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.UpgradeGate;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Moves one object, or plans a move: {@code POST /kv:move}. Safe for use by many threads. */
record KvMove(
    BucketDirectory buckets,
    AccessControl control,
    Bulkheads limits,
    UpgradeGate upgrade,
    InstantSource clock) {
  private static final int MAX_BODY_BYTES = 4 << 20;
  private static final Pattern ETAG = Pattern.compile("\"[0-9a-f]{1,31}\"");
  private static final String FORMAT =
      "Send at most 4 MiB such as {\"moves\": [{\"key\": \"a\", \"to\": \"b\"}, {\"prefix\": \"c/\", \"to\": \"d/\"}]}. Nothing was changed.";

  /** The body of a dry run: a {@link MoveRequest} or a {@link Readers.Request}. */
  private record Question(
      List<MoveRequest.Pair> moves, Boolean copy, Boolean buckets, List<String> readers) {
    boolean hasMove() {
      return moves != null || copy != null || buckets != null;
    }

    MoveRequest toMoveRequest() {
      return new MoveRequest(
          Objects.requireNonNullElse(moves, List.of()),
          Objects.requireNonNullElse(copy, false),
          Objects.requireNonNullElse(buckets, false));
    }
  }

  void addTo(Routes routes) {
    routes
        .openTo(Access.KNOWN)
        .post(
            KvProtocol.MOVE_ROUTE,
            this::answer,
            Stream.concat(
                    KeyMove.PARAMETERS.stream(),
                    Stream.of(
                        "key",
                        PrefixOperations.DRY_RUN_PARAMETER,
                        PrefixOperations.STEPS_PARAMETER))
                .toArray(String[]::new));
  }

  /** Reads a move from the parameters of a request, or from the members of a line of a batch. */
  static KeyMove parse(
      Key from,
      Optional<String> ifMatch,
      Function<String, Optional<String>> texts,
      Predicate<String> flags) {
    Key to =
        texts
            .apply("to")
            .map(Key::of)
            .filter(key -> !key.equals(from))
            .orElseThrow(() -> invalid("A move needs another key as \"to\"."));
    Optional<String> replaced = texts.apply("replace");
    if (!replaced.stream().allMatch(ETAG.asMatchPredicate().or(KeyMove.ANY::equals))) {
      throw invalid("\"replace\" is the ETag of the target with its quotes, or a star.");
    }
    return new KeyMove(
        from,
        to,
        ifMatch
            .filter(ETAG.asMatchPredicate())
            .orElseThrow(() -> invalid("A move needs one ETag of its source as a condition.")),
        replaced,
        texts
            .apply(KvProtocol.MODIFIED_AT_PARAMETER)
            .map(text -> TimeParameters.parse(KvProtocol.MODIFIED_AT_PARAMETER, text)),
        flags.test("back"),
        flags.test("restore"));
  }

  private void answer(Exchange exchange) throws IOException {
    WriteHeaders.refuseS3Headers(exchange);
    Query query = exchange.query();
    boolean namesMove =
        Stream.concat(Stream.of("key"), KeyMove.PARAMETERS.stream())
            .anyMatch(name -> query.get(name).isPresent());
    boolean isDryRun = query.flag(PrefixOperations.DRY_RUN_PARAMETER);
    if (isDryRun && !namesMove) {
      plan(exchange);
    } else if (!isDryRun
        && query.get("key").isPresent()
        && !query.flag(PrefixOperations.STEPS_PARAMETER)
        && exchange.contentLength() <= 0
        && exchange.header("If-None-Match").isEmpty()) {
      move(exchange, Key.of(query.get("key").get()));
    } else {
      throw invalid(
          "Give either ?key=, ?to= and If-Match, or ?dry_run=true and a body. Nothing was changed.");
    }
  }

  private void move(Exchange exchange, Key from) throws IOException {
    Query query = exchange.query();
    KeyMove move = parse(from, exchange.header("If-Match"), query::get, query::flag);
    KeyMover mover =
        new KeyMover(exchange, buckets.keys().forRequest(exchange.requestId()), control, upgrade);
    IntConsumer status = exchange.notes().noteListedKey("DELETE", from.text(), "");
    try {
      limits
          .forwarding()
          .run(() -> {
            KeyMover.Moved moved = mover.prepare(move, WriteHeaders.idempotencyKey(exchange)).get();
            status.accept(204);
            Json.write(exchange, moved.status(), moved);
          });
    } catch (KittenException e) {
      status.accept(e.code().status());
      throw e;
    }
  }

  private void plan(Exchange exchange) throws IOException {
    Conditions.requireNoConditions(exchange);
    Question question =
        JsonBodies.parseStrictly(
            JsonBodies.body(exchange, MAX_BODY_BYTES, FORMAT),
            Question.class,
            Set.of("moves", "copy", "buckets", "readers"),
            FORMAT);
    if (question.readers() != null) {
      tellReaders(exchange, question);
      return;
    }
    MoveRequest request = question.toMoveRequest();
    if (request.moves().isEmpty() || !request.moves().stream().allMatch(KvMove::isValid)) {
      throw invalid(FORMAT);
    }
    for (MoveRequest.Pair pair : request.moves()) {
      control.requireForKey(
          exchange, KeyActions.forAll(Action.LIST_BUCKET), Key.of(pair.from()).text());
      control.history().refusePastBucket(pair.to());
      if (!request.copy()) {
        control.history().refusePastBucket(pair.from());
      }
    }
    MovePlan plan =
        new MovePlan(request, buckets, control, control.tokenOf(exchange), clock.instant());
    if (!exchange.query().flag(PrefixOperations.STEPS_PARAMETER)) {
      limits
          .lists()
          .run(() -> {
            plan.steps(buckets.keys()).forEachRemaining(step -> {});
            Json.write(exchange, 200, plan.totals());
          });
      return;
    }
    ListStream.answer(
        exchange,
        buckets.keys(),
        limits,
        control,
        stream -> {
          Iterator<MoveStep> steps = plan.steps(stream);
          exchange.begin(200, KvList.NDJSON_TYPE);
          return () -> {
            boolean isStep = steps.hasNext();
            FolderRun.writeLine(stream.output(), isStep ? steps.next() : plan.totals());
            return isStep;
          };
        });
  }

  private void tellReaders(Exchange exchange, Question question) throws IOException {
    List<String> names = question.readers();
    if (question.hasMove()
        || names.stream().anyMatch(Objects::isNull)
        || exchange.query().flag(PrefixOperations.STEPS_PARAMETER)) {
      throw invalid("Send only keys such as {\"readers\": [\"a\", \"b\"]}, without ?steps=.");
    }
    List<Key> keys = names.stream().map(Key::of).toList();
    Json.write(
        exchange, 200, KeyReaders.of(keys, control, control.tokenOf(exchange), clock.instant()));
  }

  private static boolean isValid(MoveRequest.Pair pair) {
    if (pair == null || pair.to() == null || (pair.key() == null) == (pair.prefix() == null)) {
      return false;
    }
    if (!pair.to().isEmpty()) {
      var _ = Key.of(pair.to());
    }
    return pair.key() == null
        ? pair.prefix().endsWith("/") && (pair.to().isEmpty() || pair.to().endsWith("/"))
        : !pair.to().isEmpty();
  }
}
