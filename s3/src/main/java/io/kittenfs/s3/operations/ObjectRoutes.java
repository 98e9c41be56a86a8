package io.kittenfs.s3.operations;

import io.kittenfs.access.Action;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.SideActions;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.CopiedValues;
import io.kittenfs.keys.CopySteps;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.ValueTags;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.VersionTag;
import io.kittenfs.model.event.EventType;
import io.kittenfs.s3.body.CheckedBody;
import io.kittenfs.s3.protocol.KeepAliveResponse;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Tags;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.rules.Expirations;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Stores, copies and tags objects. Safe for use by many threads. */
public final class ObjectRoutes {
  static final String COPY_SOURCE_HEADER = "x-amz-copy-source";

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

  private static PutOptions options(S3Request request, Target target, EventType event) {
    return ObjectFields.putOptions(request)
        .withChange(ObjectFields.changeOptionsOfPut(request, target).as(event));
  }

  private static PutOptions withChecksum(PutOptions options, CheckedBody body) {
    return options.withFields(StoredChecksum.addTo(options.fields(), body));
  }

  /**
   * Answers PutObject without blocking the thread, if the body is small and has been received
   * completely; see {@link NonBlockingRoute}.
   */
  public CompletableFuture<Boolean> tryPut(S3Request request, Target target) throws IOException {
    Key key = target.key();
    CheckedBody body = CheckedBody.of(request);
    if (body.isOneShot()) {
      return NonBlockingRoute.NEEDS_THREAD;
    }
    PutOptions options = options(request, target, EventType.PUT);
    return keys.forRequest(request.requestId())
        .tryPut(key, withChecksum(options, body), body.bytes())
        .thenApply(result -> {
          result.ifPresent(stored -> {
            answerStored(request, stored.tags());
            setExpirationHeader(request, key, options.fields(), body.contentLength());
          });
          return result.isPresent();
        });
  }

  public static void answerStored(S3Request request, ValueTags stored) {
    request.header("ETag", ObjectFields.etag(stored));
    Versions.setVersionHeaders(request, stored.version());
    request.status(200);
  }

  /** Answers PutObject: stores the body of the request. */
  public void put(S3Request request, Target target) throws IOException {
    put(request, target, EventType.PUT);
  }

  /** Stores the body of a PUT, and reports it as the given type of event. */
  public void put(S3Request request, Target target, EventType event) throws IOException {
    Key key = target.key();
    PutOptions options = options(request, target, event);
    CheckedBody body = CheckedBody.of(request);
    ValueTags stored =
        keys.forRequest(request.requestId()).put(key, withChecksum(options, body), body).tags();
    keepBucketOf(target);
    answerStored(request, stored);
    setExpirationHeader(request, key, options.fields(), body.contentLength());
  }

  /** Makes a bucket that an upload has created stay until somebody deletes it. */
  public void keepBucketOf(Target target) {
    // The console also uploads keys that are in no bucket.
    if (BucketName.isValid(target.bucket())) {
      buckets.implicit().keep(target.bucket());
    }
  }

  /**
   * Sets {@code x-amz-expiration} for an object that is stored now.
   *
   * @param size negative if it is unknown
   */
  public void setExpirationHeader(
      S3Request request, Key key, RepresentationFields fields, long size) {
    new Expirations(control).setHeader(request, key, clock.instant(), fields, size);
  }

  /** Whether an upload or a copy gives the new object tags from the request. */
  static boolean setsTags(S3Request request) {
    return request.fields().nonEmpty(Tags.HEADER).isPresent();
  }

  public static boolean isCopy(Exchange request) {
    return request.header(COPY_SOURCE_HEADER).isPresent();
  }

  /**
   * The object that a request copies.
   *
   * @throws KittenException FORBIDDEN when the signer may not read it
   */
  public CopySource source(S3Request request) {
    CopySource source =
        names.parseCopySource(request.fields().text(COPY_SOURCE_HEADER).orElseThrow());
    request
        .notes()
        .noteCopySource(source.object().text(), source.version().map(VersionId::text).orElse(""));
    ObjectRights rights = new ObjectRights(control, names.settings());
    rights.require(request.signer(), Action.GET_OBJECT, source.object());
    rights.requireForRead(
        request.signer(), source.object(), source.version(), keys.forRequest(request.requestId()));
    return source;
  }

  /**
   * Answers CopyObject. The value is copied inside the cluster, without passing through the client.
   */
  public void copy(S3Request request, Target target) throws IOException {
    CopySource source = source(request);
    Optional<String> algorithm = StoredChecksum.requestedAlgorithm(request);
    KeepAliveResponse answer = new KeepAliveResponse(request, scheduler);
    try {
      WriteResult copy = copyOnce(request, source, target, answer);
      keepBucketOf(target);
      String etag = ObjectFields.etag(copy);
      Versions.setVersionHeaders(request, copy.version());
      Xml result =
          Xml.of("CopyObjectResult").add("LastModified", clock.instant()).add("ETag", etag);
      algorithm
          .flatMap(any -> StoredChecksum.read(keys, target.key(), copy))
          .ifPresent(sum -> sum.addTo(result));
      answer.end(result);
    } catch (S3Error | KittenException e) {
      answer.refuse(refusalOfCopy(request, e, source).withBucketAndKeyOf(target));
    }
  }

  /**
   * The error for a failed copy. If the source or its bucket is missing, the error names the
   * source.
   */
  public S3Error refusalOfCopy(S3Request request, RuntimeException failure, CopySource from) {
    Target source = from.object();
    S3Error refusal = S3Error.ofS3OrKittenException(failure);
    if (!refusal.code().equals("NoSuchKey")) {
      return refusal;
    }
    try {
      buckets.requireExists(request, source);
      return buckets.noSuchKeyOrVersion(source, from.version()).withBucketAndKeyOf(source);
    } catch (S3Error | KittenException e) {
      return S3Error.ofS3OrKittenException(e).withBucketAndKeyOf(source);
    }
  }

  /**
   * Copies the object, and returns the result. If an earlier attempt of the same request has
   * already made the copy, returns the result of that attempt.
   */
  private WriteResult copyOnce(
      S3Request request, CopySource source, Target target, KeepAliveResponse answer)
      throws IOException {
    ClusterKeys cluster = keys.forRequest(request.requestId());
    ChangeOptions change = ObjectFields.changeOptionsOfCopy(request, source, target);
    try {
      ValueInfo value = source.describe(request, cluster);
      SelfCopies.checkCopy(request, source, target);
      requireRightsForTags(request, source, value.fields(), target);
      PutOptions fields =
          StoredChecksum.computing(
                  StoredChecksum.requestedAlgorithm(request), fieldsOfCopy(request, value.fields()))
              .withTimes(SelfCopies.timesOfCopy(request, source, value, target));
      setExpirationHeader(request, target.key(), fields.fields(), value.size());
      // A copy of an object onto itself must not overwrite an upload that arrives meanwhile.
      boolean needsGuard =
          source.object().key().equals(target.key())
              && change.condition() instanceof Precondition.None
              && meansPresentValue(source, value, cluster);
      PutOptions options =
          fields.withChange(needsGuard ? change.when(Precondition.matching(value.etag())) : change);
      CopiedValues body = source.body(cluster).add(source.object().key(), value);
      // A small copy takes no longer than an upload, and is not worth a second thread.
      return value.size() <= ReplayableBody.SMALL_BYTES
          ? cluster.put(target.key(), options, body)
          : answer.await(() -> cluster.put(target.key(), options, body));
    } catch (KittenException e) {
      return CopySteps.earlierResult(cluster, target.key(), change, e);
    }
  }

  /** Checks what a copy does with the tags of its source: it takes them along, or removes them. */
  private void requireRightsForTags(
      S3Request request, CopySource source, RepresentationFields fields, Target target) {
    if (!request.fields().replaces("tagging")) {
      ObjectRights rights = new ObjectRights(control, names.settings());
      SideActions.requireForInheritedTags(
          fields,
          source.object(),
          target,
          (action, object) -> rights.require(request.signer(), action, object));
    } else if (!setsTags(request)
        && fields.tags().isPresent()
        && source.object().key().equals(target.key())) {
      refuseIfDenied(request, Action.PUT_OBJECT_TAGGING, target);
      refuseIfDenied(request, Action.DELETE_OBJECT_TAGGING, target);
    }
  }

  private static void refuseIfDenied(S3Request request, Action effect, Target target) {
    if (request.signer().isDenied(effect, target.text())) {
      throw SideActions.deniedEffect(request.signer().token().orElseThrow(), effect);
    }
  }

  /**
   * Whether the source of a copy is the present value of its key. Asks the owner of the key, which
   * may have versions before this node knows that versioning is on.
   */
  private boolean meansPresentValue(CopySource source, ValueInfo value, ClusterKeys cluster) {
    return source.version().isEmpty()
        || (!buckets.hasVersions(source.object())
            && cluster
                .head(source.object().key(), ReadOptions.NONE)
                .filter(present -> present.etag().equals(value.etag()))
                .isPresent());
  }

  private static PutOptions fieldsOfCopy(S3Request request, RepresentationFields source) {
    PutOptions options =
        request.fields().replaces("metadata")
            ? keepingMd5OfParts(ObjectFields.putOptions(request), source)
            : PutOptions.of(source);
    String tags =
        request.fields().replaces("tagging") ? Tags.of(request).text() : source.tags().orElse("");
    RepresentationFields fields =
        LockFields.of(request.fields()).addTo(options.fields().withTags(tags));
    return PutOptions.of(StoredChecksum.of(source).map(sum -> sum.addTo(fields)).orElse(fields))
        .withWantsMd5(options.wantsMd5());
  }

  /** Gives the copy of a multipart object its ETag, because an MD5 would need all its bytes. */
  private static PutOptions keepingMd5OfParts(PutOptions options, RepresentationFields source) {
    String ofParts = source.values().get(RepresentationFields.PARTS_MD5);
    return ofParts == null || source.md5().isPresent()
        ? options
        : PutOptions.of(options.fields().with(RepresentationFields.PARTS_MD5, ofParts));
  }

  /** Reads, replaces or removes the tags of an object. */
  public void tags(S3Request request, Target target) throws IOException {
    ClusterKeys cluster = keys.forRequest(request.requestId());
    boolean hasVersions = buckets.hasVersions(target);
    Optional<VersionId> id = Versions.requestedVersion(request);
    if (request.method().equals("GET")) {
      ValueInfo found =
          cluster
              .head(
                  target.key(),
                  ReadOptions.NONE.withSource(
                      hasVersions ? new ReadSource.Version(id, false) : Versions.source(id)))
              .orElseThrow(() -> buckets.noSuchKeyOrVersion(target, id));
      // As at AWS, a delete marker gets a 405 even if the request does not name it.
      ValueInfo value =
          Versions.requireValue(found, id.or(() -> found.version().map(VersionTag::id)));
      Versions.setVersionHeaders(request, value, hasVersions);
      Tags.of(value).xml().write(request, 200);
      return;
    }
    boolean isPut = request.method().equals("PUT");
    String tags = isPut ? Tags.ofXml(CheckedBody.readDocument(request)).text() : "";
    if (tags.isEmpty()) {
      refuseIfDenied(request, Action.DELETE_OBJECT_TAGGING, target);
    }
    if (tags.length() > RepresentationFields.MAX_TOTAL_BYTES) {
      throw Tags.tooLarge();
    }
    // The existence is checked first, because the owner of the key would also tag an expired
    // value. In a bucket without versioning, such a value must count as missing.
    if (id.isPresent()
        && !hasVersions
        && cluster.head(target.key(), ReadOptions.NONE.withSource(Versions.source(id))).isEmpty()) {
      throw buckets.noSuchKeyOrVersion(target, id);
    }
    try {
      VersionTag tagged =
          cluster
              .tag(target.key(), id, tags)
              .orElseThrow(() -> buckets.noSuchKeyOrVersion(target, id));
      if (tagged.isMarker()) {
        throw Versions.deleteMarkerError(tagged, id);
      }
      Versions.setVersionHeaders(
          request, Optional.of(tagged).filter(version -> hasVersions || !version.id().isNull()));
    } catch (KittenException e) {
      throw e.code() == ErrorCode.INVALID_REQUEST ? Tags.tooLarge() : e;
    }
    request.status(isPut ? 200 : 204);
  }
}
