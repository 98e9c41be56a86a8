package io.kittenfs.s3.operations;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.CopiedValues;
import io.kittenfs.keys.CopySteps;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.ValueTags;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.VersionTag;
import io.kittenfs.s3.body.CheckedBody;
import io.kittenfs.s3.protocol.KeepAliveResponse;
import io.kittenfs.s3.protocol.RequestFields;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Signer;
import io.kittenfs.s3.protocol.Tags;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.rules.Expirations;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Stores, copies and tags objects. Safe for use by many threads. */
public final class ObjectRoutes {
  static final String SOURCE = "x-amz-copy-source";

  private final ClusterKeys keys;
  private final ObjectNames names;
  private final Buckets buckets;
  private final AccessControl control;
  private final InstantSource clock;
  private final Scheduler scheduler;

  public ObjectRoutes(
      ClusterKeys keys,
      ObjectNames names,
      Buckets buckets,
      AccessControl control,
      InstantSource clock,
      Scheduler scheduler) {
    this.names = names;
    this.buckets = buckets;
    this.keys = keys;
    this.control = control;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  private static PutOptions options(Exchange exchange, Signer signer) {
    return ObjectFields.stored(exchange).with(ObjectFields.ofPut(exchange, signer));
  }

  private static PutOptions withChecksum(PutOptions options, CheckedBody body) {
    return options.withFields(StoredChecksum.addTo(options.fields(), body));
  }

  /** PUT with a small body that has arrived, without waiting; see {@link NonBlockingRoute}. */
  public CompletableFuture<Boolean> tryPut(Exchange exchange, Signer signer, Key key)
      throws IOException {
    CheckedBody body = CheckedBody.of(exchange, signer);
    if (body.isOneShot()) {
      return NonBlockingRoute.NEEDS_THREAD;
    }
    return keys.forRequest(exchange.requestId())
        .tryPut(key, withChecksum(options(exchange, signer), body), body.bytes())
        .thenApply(
            result -> {
              result.ifPresent(
                  stored -> {
                    answerStored(exchange, stored.tags());
                    announceExpiry(exchange, key);
                  });
              return result.isPresent();
            });
  }

  public static void answerStored(Exchange exchange, ValueTags stored) {
    exchange.header("ETag", ObjectFields.etag(stored));
    Versions.announce(exchange, stored.version());
    exchange.status(200);
  }

  /** PUT with a body. */
  public void put(Exchange exchange, Signer signer, Key key) throws IOException {
    PutOptions options = options(exchange, signer);
    CheckedBody body = CheckedBody.of(exchange, signer);
    answerStored(
        exchange,
        keys.forRequest(exchange.requestId()).put(key, withChecksum(options, body), body).tags());
    announceExpiry(exchange, key);
  }

  /** Says when an object expires that is stored now. */
  public void announceExpiry(Exchange exchange, Key key) {
    new Expirations(control).announce(exchange, key, clock.instant());
  }

  public static boolean isCopy(Exchange exchange) {
    return exchange.header(SOURCE).isPresent();
  }

  /**
   * The object that a request copies.
   *
   * @throws KittenException FORBIDDEN when the signer may not read it
   */
  public CopySource source(Exchange exchange, Signer signer) {
    CopySource source = names.source(new RequestFields(exchange).text(SOURCE).orElseThrow());
    signer.token().ifPresent(token -> control.require(token, "GET", source.object().text()));
    return source;
  }

  /** PUT with a source: the value does not pass the client. */
  public void copy(Exchange exchange, Signer signer, Target target) throws IOException {
    CopySource source = source(exchange, signer);
    announceExpiry(exchange, target.key());
    KeepAliveResponse answer = new KeepAliveResponse(exchange, scheduler);
    try {
      WriteResult copy = copyOnce(exchange, signer, source, target, answer);
      String etag = ObjectFields.etag(copy);
      Versions.announce(exchange, copy.version());
      answer.end(Xml.of("CopyObjectResult").add("LastModified", clock.instant()).add("ETag", etag));
    } catch (S3Error | KittenException e) {
      answer.refuse(refusalOfCopy(exchange, e, source).about(target));
    }
  }

  /** The refusal of a copy, which names its source if that is missing, or its bucket. */
  public S3Error refusalOfCopy(Exchange exchange, RuntimeException failure, CopySource from) {
    Target source = from.object();
    S3Error refusal = S3Error.ofEither(failure);
    if (!refusal.code().equals("NoSuchKey")) {
      return refusal;
    }
    try {
      buckets.require(exchange, source);
      return Versions.missing(buckets.version(source, from.version())).about(source);
    } catch (S3Error | KittenException e) {
      return S3Error.ofEither(e).about(source);
    }
  }

  /** Returns the copy, which an earlier attempt may have made. */
  private WriteResult copyOnce(
      Exchange exchange, Signer signer, CopySource source, Target target, KeepAliveResponse answer)
      throws IOException {
    ClusterKeys cluster = keys.forRequest(exchange.requestId());
    ChangeOptions change = ObjectFields.ofCopy(exchange, signer, source);
    try {
      ValueInfo value = source.describe(exchange, cluster);
      PutOptions fields = fieldsOfCopy(exchange, value.fields());
      // An upload that arrives during a copy onto itself stays.
      boolean needsGuard =
          source.object().key().equals(target.key())
              && (source.version().isEmpty() || !buckets.hasVersions(target))
              && change.condition() instanceof Precondition.None;
      PutOptions options =
          fields.with(needsGuard ? change.when(Precondition.matching(value.etag())) : change);
      CopiedValues body = source.body(cluster).add(source.object().key(), value);
      return answer.await(() -> cluster.put(target.key(), options, body));
    } catch (KittenException e) {
      return CopySteps.earlierResult(cluster, target.key(), change, e);
    }
  }

  private static PutOptions fieldsOfCopy(Exchange exchange, RepresentationFields source) {
    Predicate<String> isReplaced =
        what ->
            new RequestFields(exchange)
                .header("x-amz-" + what + "-directive")
                .filter("REPLACE"::equals)
                .isPresent();
    PutOptions options =
        isReplaced.test("metadata") ? ObjectFields.stored(exchange) : PutOptions.of(source);
    String tags = isReplaced.test("tagging") ? Tags.of(exchange).text() : source.tags().orElse("");
    RepresentationFields fields =
        LockFields.of(new RequestFields(exchange)).addTo(options.fields().withTags(tags));
    return PutOptions.of(StoredChecksum.of(source).map(sum -> sum.addTo(fields)).orElse(fields))
        .withMd5(options.wantsMd5());
  }

  /** Reads, replaces or removes the tags of an object. */
  public void tags(Exchange exchange, Signer signer, Target target) throws IOException {
    ClusterKeys cluster = keys.forRequest(exchange.requestId());
    boolean hasVersions = buckets.hasVersions(target);
    Optional<VersionId> id = buckets.version(target, Versions.named(exchange));
    if (exchange.method().equals("GET")) {
      ValueInfo value =
          Versions.require(
              cluster.head(target.key(), ReadOptions.NONE.from(Versions.source(id))), id);
      Versions.announce(exchange, value, hasVersions);
      Tags.of(value).xml().write(exchange, 200);
      return;
    }
    boolean isPut = exchange.method().equals("PUT");
    String tags = isPut ? Tags.ofXml(CheckedBody.document(exchange, signer)).text() : "";
    if (tags.length() > RepresentationFields.MAX_TOTAL_BYTES) {
      throw Tags.tooLarge();
    }
    try {
      VersionTag tagged =
          cluster.tag(target.key(), id, tags).orElseThrow(() -> Versions.missing(id));
      if (tagged.isMarker()) {
        throw Versions.ofMarker(tagged, id);
      }
      Versions.announce(
          exchange, Optional.of(tagged).filter(version -> hasVersions || !version.id().isNull()));
    } catch (KittenException e) {
      throw e.code() == ErrorCode.INVALID_REQUEST ? Tags.tooLarge() : e;
    }
    exchange.status(isPut ? 200 : 204);
  }
}
