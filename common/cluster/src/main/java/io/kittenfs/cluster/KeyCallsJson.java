package io.kittenfs.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.base.Preconditions;
import com.google.common.base.Strings;
import com.google.common.hash.HashCode;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.DigestClaims;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.VersionTag;
import io.kittenfs.model.history.Removal;
import io.kittenfs.transport.NodeStream;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpStatus;

/** The JSON in which {@link KeyCall}s go to another node, and their outcomes come back. */
public final class KeyCallsJson {

  /** The longest request, in bytes. JSON may need six bytes to escape one byte of a key. */
  public static final int MAX_BYTES = 4 << 20;

  private KeyCallsJson() {}

  enum Kind {
    READ,
    PUT,
    DELETE,
    DELETE_FOREVER,
    UNDO,
    FORGET_HELD,
    REMOVE,
    RESTORE,
    LOCK,
    LOCK_WITH_BYPASS,
    TAG,
    TOUCH
  }

  enum Condition {
    NONE,
    ABSENT,
    PRESENT,
    MATCHES,
    AS_SCANNED
  }

  /**
   * The JSON form of a call. Fields that its kind does not use are null.
   *
   * @param what the text of a {@link Removal}, of a lock, or of the id that is restored
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Call(
      Kind kind,
      String key,
      Integer maxBytes,
      Change change,
      Content content,
      String what,
      String version) {
    Call(Kind kind, String key, Integer maxBytes, Change change, Content content, String what) {
      this(kind, key, maxBytes, change, content, what, null);
    }

    Call(Kind kind, String key, String what, Optional<VersionId> id) {
      this(kind, key, null, null, null, what, id.map(VersionId::text).orElse(null));
    }

    Optional<VersionId> id() {
      return Optional.ofNullable(version).map(VersionId::of);
    }
  }

  /** The JSON form of {@link ChangeOptions}. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Change(
      Condition condition,
      List<String> etags,
      Precondition.AsScanned scanned,
      String idempotencyKey,
      String fingerprint,
      boolean holds,
      String author) {}

  /** The JSON form of the header fields, time to live and bytes of a put, and of its digests. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Content(Map<String, String> fields, Long ttlMs, byte[] value, Digests digests) {}

  /** The JSON form of {@link DigestClaims}. */
  record Digests(List<Digest> ofBody, List<Digest> ofValue) {
    /** Null if there are no claims. */
    static Digests of(DigestClaims claims) {
      return claims.equals(DigestClaims.NONE)
          ? null
          : new Digests(
              claims.ofBody().stream().map(Digest::of).toList(),
              claims.ofValue().stream().map(Digest::of).toList());
    }

    DigestClaims claims() {
      return new DigestClaims(
          ofBody.stream().map(Digest::claim).toList(),
          ofValue.stream().map(Digest::claim).toList());
    }
  }

  record Digest(String field, String algorithm, byte[] bytes) {
    static Digest of(DigestClaims.Claim claim) {
      return new Digest(claim.field(), claim.algorithm(), claim.digest().asBytes());
    }

    DigestClaims.Claim claim() {
      return new DigestClaims.Claim(field, algorithm, HashCode.fromBytes(bytes));
    }
  }

  /**
   * The JSON form of an outcome, with the HTTP status that the call would get as a request of its
   * own.
   *
   * @param etag of the value that was written, or of the current value if a condition failed
   * @param fields the header fields of a value that was read, or of a version that was removed
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Outcome(
      int status,
      String reason,
      String detail,
      String etag,
      Map<String, String> fields,
      byte[] value,
      Details details) {
    Outcome(
        int status,
        String reason,
        String detail,
        String etag,
        Map<String, String> fields,
        byte[] value) {
      this(status, reason, detail, etag, fields, value, null);
    }
  }

  /**
   * The remaining fields of a {@link WriteResult}. They are sent only for a single call, and for
   * the puts of different clients.
   */
  record Details(
      String md5,
      long size,
      Instant created,
      Instant modified,
      Instant expires,
      Map<String, String> version) {
    static Details of(WriteResult it) {
      return new Details(
          it.md5().orElse(null),
          it.size(),
          it.created(),
          it.modified(),
          it.expires().orElse(null),
          it.version().map(KeyCallsJson::fields).orElse(null));
    }

    WriteResult with(boolean isNew, String etag) {
      return new WriteResult(
          isNew,
          etag,
          Optional.ofNullable(md5),
          size,
          created,
          modified,
          Optional.ofNullable(expires),
          ValueHeaders.version(headers(version)));
    }
  }

  private static Map<String, String> fields(VersionTag version) {
    Map<String, String> fields = new LinkedHashMap<>();
    ValueHeaders.write(version, fields::put);
    return fields;
  }

  private static HttpFields headers(Map<String, String> fieldsByName) {
    HttpFields.Mutable all = HttpFields.build();
    Optional.ofNullable(fieldsByName).ifPresent(some -> some.forEach(all::put));
    return all;
  }

  /**
   * Estimates the bytes that a call and its outcome take, counting only the parts whose size the
   * client controls.
   */
  static int bytesOf(KeyCall call) {
    Call json = json(call);
    int bytes = call.key().utf8().length + Objects.requireNonNullElse(json.maxBytes(), 0);
    if (json.change() != null && json.change().etags() != null) {
      bytes += json.change().etags().stream().mapToInt(String::length).sum();
    }
    if (json.change() != null && json.change().scanned() != null) {
      bytes += Strings.nullToEmpty(json.change().scanned().tags()).length();
    }
    return call instanceof KeyCall.Put put
        ? bytes + put.fields().totalBytes() + put.value().length
        : bytes;
  }

  static byte[] writeCalls(List<KeyCall> calls) {
    return WireJson.write(calls.stream().map(KeyCallsJson::json).toList());
  }

  private static Call json(KeyCall call) {
    String key = call.key().text();
    if (call instanceof KeyCall.Read read) {
      return new Call(Kind.READ, key, read.maxBytes(), null, null, null);
    }
    if (call instanceof KeyCall.Put put) {
      Long ttlMs = put.ttl().map(Duration::toMillis).orElse(null);
      Content content =
          new Content(put.fields().values(), ttlMs, put.value(), Digests.of(put.digests()));
      return new Call(Kind.PUT, key, null, json(put.change()), content, null);
    }
    if (call instanceof KeyCall.Delete delete) {
      return new Call(
          kindOf(delete.removal()),
          key,
          null,
          json(delete.change()),
          null,
          delete.removal().text());
    }
    if (call instanceof KeyCall.Lock lock) {
      return new Call(
          lock.bypasses() ? Kind.LOCK_WITH_BYPASS : Kind.LOCK,
          key,
          lock.change().text(),
          lock.id());
    }
    if (call instanceof KeyCall.Tag tag) {
      return new Call(Kind.TAG, key, tag.tags(), tag.id());
    }
    if (call instanceof KeyCall.Touch touch) {
      return new Call(
          Kind.TOUCH,
          key,
          null,
          json(touch.change()),
          null,
          touch.ttl().map(Duration::toString).orElse(null));
    }
    KeyCall.Undo undo = (KeyCall.Undo) call;
    return new Call(
        undo.id().isPresent() ? Kind.RESTORE : Kind.UNDO,
        key,
        null,
        json(undo.change()),
        null,
        undo.id().map(VersionId::text).orElse(null));
  }

  private static Kind kindOf(Removal removal) {
    if (removal.equals(Removal.FOREVER) || removal.equals(Removal.OF_HELD_VALUES)) {
      return removal.equals(Removal.OF_HELD_VALUES) ? Kind.FORGET_HELD : Kind.DELETE_FOREVER;
    }
    return removal.isOrdinaryWithoutVersions() ? Kind.DELETE : Kind.REMOVE;
  }

  private static Change json(ChangeOptions options) {
    Condition condition = Condition.NONE;
    List<String> etags = null;
    Precondition.AsScanned scanned = null;
    if (options.condition() instanceof Precondition.Matches matches) {
      condition = Condition.MATCHES;
      etags = matches.etags();
    } else if (options.condition() instanceof Precondition.AsScanned asScanned) {
      condition = Condition.AS_SCANNED;
      scanned = asScanned;
    } else if (options.condition() instanceof Precondition.Absent) {
      condition = Condition.ABSENT;
    } else if (options.condition() instanceof Precondition.Present) {
      condition = Condition.PRESENT;
    }
    return new Change(
        condition,
        etags,
        scanned,
        options.idempotencyKey().map(IdempotencyKey::text).orElse(null),
        options.idempotencyKey().flatMap(IdempotencyKey::fingerprint).orElse(null),
        options.holds(),
        Strings.emptyToNull(options.author()));
  }

  /**
   * Reads the calls of a request.
   *
   * @throws KittenException INVALID_REQUEST when it is malformed
   */
  public static List<KeyCall> readCalls(byte[] body) {
    try {
      return Stream.of(WireJson.read(body, Call[].class)).map(KeyCallsJson::call).toList();
    } catch (IOException | RuntimeException e) {
      throw new KittenException(
          ErrorCode.INVALID_REQUEST,
          "Only KittenFS servers use this route. See POST /kv:batch.",
          e);
    }
  }

  private static KeyCall call(Call json) {
    Key key = Key.of(json.key());
    return switch (json.kind()) {
      case READ -> new KeyCall.Read(key, Math.min(json.maxBytes(), ManyKeys.MAX_CALL_BYTES));
      case PUT ->
          new KeyCall.Put(
              key,
              options(json.change()),
              new RepresentationFields(json.content().fields()),
              Optional.ofNullable(json.content().ttlMs()).map(Duration::ofMillis),
              Optional.ofNullable(json.content().digests())
                  .map(Digests::claims)
                  .orElse(DigestClaims.NONE),
              Objects.requireNonNull(json.content().value()));
      case DELETE, REMOVE ->
          new KeyCall.Delete(
              key,
              options(json.change()),
              json.what() == null ? Removal.OF_PRESENT_VALUE : Removal.parse(json.what()));
      case DELETE_FOREVER -> new KeyCall.Delete(key, options(json.change()), true);
      case UNDO -> new KeyCall.Undo(key, options(json.change()));
      case RESTORE ->
          new KeyCall.Undo(key, options(json.change()), Optional.of(VersionId.of(json.what())));
      case LOCK, LOCK_WITH_BYPASS ->
          new KeyCall.Lock(
              key, json.id(), ObjectLock.parse(json.what()), json.kind() == Kind.LOCK_WITH_BYPASS);
      case TAG -> new KeyCall.Tag(key, json.id(), Objects.requireNonNull(json.what()));
      case TOUCH ->
          new KeyCall.Touch(
              key, options(json.change()), Optional.ofNullable(json.what()).map(Duration::parse));
      case FORGET_HELD ->
          new KeyCall.Delete(
              key,
              json.change() == null ? ChangeOptions.NONE : options(json.change()),
              Removal.OF_HELD_VALUES);
    };
  }

  private static ChangeOptions options(Change json) {
    return new ChangeOptions(
        switch (json.condition()) {
          case NONE -> new Precondition.None();
          case ABSENT -> new Precondition.Absent();
          case PRESENT -> new Precondition.Present();
          case MATCHES -> new Precondition.Matches(json.etags());
          case AS_SCANNED -> Objects.requireNonNull(json.scanned());
        },
        Optional.ofNullable(json.idempotencyKey())
            .map(text -> new IdempotencyKey(text, Optional.ofNullable(json.fingerprint()))),
        json.holds(),
        Strings.nullToEmpty(json.author()));
  }

  /** Encodes outcomes as the body of the response. Only a single write gets its full result. */
  public static byte[] writeOutcomes(List<KeyOutcome> outcomes) {
    return writeOutcomes(outcomes, outcomes.size() == 1);
  }

  /** Encodes outcomes, with or without the full result of each write. */
  public static byte[] writeOutcomes(List<KeyOutcome> outcomes, boolean withDetails) {
    return WireJson.write(outcomes.stream().map(it -> json(it, withDetails)).toList());
  }

  private static Outcome json(KeyOutcome outcome, boolean withDetails) {
    if (outcome instanceof KeyOutcome.Failed failed) {
      KittenException failure = failed.failure();
      return new Outcome(
          failure.code().status(),
          failure.code().reason().orElse(null),
          failure.getMessage(),
          failure instanceof PreconditionFailedException unmet
              ? unmet.currentEtag().orElse(null)
              : null,
          null,
          null);
    }
    if (outcome instanceof KeyOutcome.Found found) {
      Map<String, String> fields = new LinkedHashMap<>();
      ValueHeaders.describe(found.info(), fields::put);
      return new Outcome(HttpStatus.OK_200, null, null, null, fields, found.bytes().orElse(null));
    }
    if (outcome instanceof KeyOutcome.Written written) {
      int status = written.isNew() ? HttpStatus.CREATED_201 : HttpStatus.OK_200;
      return new Outcome(
          status,
          null,
          null,
          written.etag(),
          null,
          null,
          written.ifAlone().filter(any -> withDetails).map(Details::of).orElse(null));
    }
    if (outcome instanceof KeyOutcome.Amended amended) {
      return new Outcome(
          HttpStatus.ACCEPTED_202, null, null, null, fields(amended.version()), null);
    }
    if (outcome instanceof KeyOutcome.Removed removed) {
      return new Outcome(
          HttpStatus.NO_CONTENT_204,
          null,
          null,
          null,
          removed.version().map(KeyCallsJson::fields).orElse(null),
          null);
    }
    return new Outcome(HttpStatus.NOT_FOUND_404, null, null, null, null, null);
  }

  /** Reads the outcomes of this many calls, and closes the response. */
  static List<KeyOutcome> readOutcomes(NodeStream response, int count) {
    if (!HttpStatus.isSuccess(response.status())) {
      throw OwnerResponse.read(response).failure();
    }
    try (response) {
      return readOutcomes(response.body().readAllBytes(), count);
    } catch (IOException e) {
      throw OwnerResponse.unreadableResponseError(e);
    }
  }

  /** Reads the outcomes of this many calls from a response that has arrived completely. */
  static List<KeyOutcome> readOutcomes(OwnerResponse response, int count) {
    if (!HttpStatus.isSuccess(response.status())) {
      throw response.failure();
    }
    return readOutcomes(response.body(), count);
  }

  private static List<KeyOutcome> readOutcomes(byte[] body, int count) {
    try {
      Outcome[] outcomes = WireJson.read(body, Outcome[].class);
      Preconditions.checkArgument(outcomes.length == count, "%s outcomes", outcomes.length);
      return Stream.of(outcomes).map(KeyCallsJson::outcome).toList();
    } catch (IOException | IllegalArgumentException e) {
      throw OwnerResponse.unreadableResponseError(e);
    }
  }

  private static KeyOutcome outcome(Outcome json) {
    HttpFields fields = headers(json.fields());
    boolean isNew = json.status() == HttpStatus.CREATED_201;
    if (json.fields() != null && json.status() == HttpStatus.OK_200) {
      return new KeyOutcome.Found(ValueHeaders.info(fields), Optional.ofNullable(json.value()));
    }
    return switch (json.status()) {
      case HttpStatus.OK_200, HttpStatus.CREATED_201 ->
          new KeyOutcome.Written(
              isNew,
              json.etag(),
              Optional.ofNullable(json.details()).map(it -> it.with(isNew, json.etag())));
      case HttpStatus.ACCEPTED_202 ->
          new KeyOutcome.Amended(
              ValueHeaders.version(fields).orElse(new VersionTag(VersionId.NULL, false)));
      case HttpStatus.NO_CONTENT_204 -> new KeyOutcome.Removed(ValueHeaders.version(fields));
      case HttpStatus.NOT_FOUND_404 -> new KeyOutcome.Missing();
      default ->
          new KeyOutcome.Failed(
              OwnerResponse.failure(
                  json.status(), json.reason(), json.detail(), Optional.ofNullable(json.etag())));
    };
  }
}
