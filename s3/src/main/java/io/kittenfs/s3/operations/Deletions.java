package io.kittenfs.s3.operations;

import com.google.common.collect.Streams;
import io.kittenfs.access.Action;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.http.RequestHeaders;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.VersionTag;
import io.kittenfs.model.history.Removal;
import io.kittenfs.s3.body.CheckedBody;
import io.kittenfs.s3.body.Checks;
import io.kittenfs.s3.protocol.KeepAliveResponse;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Deletes objects, one or many. One that does not exist is no error. Safe for use by many threads.
 */
public final class Deletions {

  private static final int MAX_OBJECTS_PER_REQUEST = 1_000;

  /** The header with which MinIO deletes everything below a key. It is refused here. */
  private static final String FORCE_DELETE_HEADER = "x-minio-force-delete";

  private final ClusterKeys keys;
  private final ObjectNames names;
  private final ImplicitBuckets buckets;
  private final AccessControl control;
  private final Scheduler scheduler;

  /**
   * An object to delete.
   *
   * @param size the size that it must have
   * @param modified the Last-Modified that it must have
   */
  private record ObjectToDelete(
      Key key,
      Optional<VersionId> version,
      boolean bypassesGovernance,
      ChangeOptions change,
      Optional<String> size,
      Optional<String> modified) {
    KeyCall call(ChangeOptions options) {
      return new KeyCall.Delete(
          key,
          options,
          version
              .map(id -> Removal.ofVersion(id).bypassingGovernance(bypassesGovernance))
              .orElse(Removal.WITH_DELETE_MARKER));
    }

    Optional<ValueInfo> read(KeyOperations keys) {
      return keys.head(key, ReadOptions.NONE.withSource(Versions.source(version)));
    }

    /**
     * Whether the deletion has conditions that the owner of the key cannot check, so that the
     * object must be read first.
     */
    boolean needsRead() {
      return size.isPresent() || modified.isPresent();
    }

    /** As at AWS, a missing object is an error with If-Match, but not with a size or a time. */
    boolean mustExist() {
      return !change.condition().holds(Optional.empty());
    }
  }

  public Deletions(
      ClusterKeys keys,
      ObjectNames names,
      ImplicitBuckets buckets,
      AccessControl control,
      Scheduler scheduler) {
    this.buckets = buckets;
    this.keys = keys;
    this.names = names;
    this.control = control;
    this.scheduler = scheduler;
  }

  /** Answers DeleteObject. */
  public void delete(S3Request request, Target target) {
    if (request.header(FORCE_DELETE_HEADER).filter("true"::equalsIgnoreCase).isPresent()) {
      throw S3Error.notImplemented(FORCE_DELETE_HEADER + ". Delete the objects one by one");
    }
    ClusterKeys cluster = keys.forRequest(request.requestId());
    Optional<VersionId> named = Versions.requestedVersion(request);
    Optional<VersionId> version = ObjectRights.versionToRemove(request.signer(), target, named);
    ObjectToDelete wanted =
        new ObjectToDelete(
            target.key(),
            version,
            bypassesGovernance(request, target),
            changeOptions(request, version, ObjectFields.conditions(request)),
            request.header("x-amz-if-match-size"),
            request.header("x-amz-if-match-last-modified-time"));
    buckets.keepIfExists(target.bucket());
    Optional<VersionTag> removed =
        call(wanted, () -> wanted.read(cluster))
            .map(call -> KeyOutcome.attempt(() -> call.runOn(cluster)))
            .flatMap(outcome -> versionRemoved(wanted, outcome));
    Versions.setVersionHeaders(
        request, removed.or(() -> named.map(id -> new VersionTag(id, false))));
    request.status(204);
  }

  /**
   * Whether a deletion bypasses governance. Some programs always ask for the bypass, so it is
   * ignored in a bucket without locks.
   */
  private boolean bypassesGovernance(S3Request request, Target target) {
    return control.rules().ofBucket(target.bucket()).lock().enabled()
        && LockFields.bypassesGovernance(request, target, control);
  }

  /**
   * The options of a deletion. The removal of a version by its id gets no idempotency key: one
   * request may name several versions of a key, and such a removal is safe to repeat anyway.
   */
  private static ChangeOptions changeOptions(
      S3Request request, Optional<VersionId> version, RequestHeaders conditions) {
    Optional<IdempotencyKey> once =
        ObjectFields.idempotencyKey(request)
            .filter(any -> version.map(VersionId::isNull).orElse(true))
            .map(key -> version.isPresent() ? key.forBatchLine(0) : key);
    return new ChangeOptions(
        Conditions.ofChange(conditions),
        once,
        request.signer().mustHoldOldValues(),
        request.signer().author());
  }

  /**
   * Returns the call that performs a deletion. If the deletion has a condition on the size or the
   * time, the object is read first, and a missing one needs no call.
   */
  private static Optional<KeyCall> call(
      ObjectToDelete object, Supplier<Optional<ValueInfo>> readValue) {
    if (!object.needsRead()) {
      return Optional.of(object.call(object.change()));
    }
    Optional<ValueInfo> value = readValue.get();
    if (value.isEmpty() && object.mustExist()) {
      throw S3Error.noSuchKey();
    }
    return value.map(present -> callFor(object, present));
  }

  private static KeyCall callFor(ObjectToDelete object, ValueInfo value) {
    if (object.change().condition() instanceof Precondition.Matches matches
        && matches.etags().stream().noneMatch(value::matchesEtag)) {
      throw new PreconditionFailedException(Optional.of(value.etag()));
    }
    String modified = Conditions.httpDate(value.modified());
    if (object.size().filter(it -> !it.equals(Long.toString(value.size()))).isPresent()
        || object.modified().filter(it -> !it.equals(modified)).isPresent()) {
      throw new S3Error(412, "PreconditionFailed", "The object has another size or time.");
    }
    ChangeOptions asRead =
        new ChangeOptions(
            Precondition.matching(value.etag()),
            Optional.empty(),
            object.change().holds(),
            object.change().author());
    return object.call(asRead);
  }

  private static Optional<VersionTag> versionRemoved(ObjectToDelete object, KeyOutcome outcome) {
    try {
      return outcome.orThrow() instanceof KeyOutcome.Removed removed
          ? removed.version()
          : Optional.empty();
    } catch (PreconditionFailedException e) {
      if (e.currentEtag().isPresent() || object.mustExist()) {
        throw e;
      }
      // Another request deleted the object after it was read.
      return Optional.empty();
    }
  }

  /** Deletes the objects that the body lists. */
  public void deleteListed(S3Request request, Target bucket) throws IOException {
    XmlBody.Element document =
        XmlBody.tree(CheckedBody.readListDocument(request, Checks.ofValue(request)));
    boolean isQuiet = Boolean.parseBoolean(document.text("Quiet").orElse("").strip());
    List<ListedDeletion> objects =
        document
            .list(
                "Object",
                List.of("Key", "VersionId", "ETag", "Size", "LastModifiedTime"),
                MAX_OBJECTS_PER_REQUEST)
            .stream()
            .map(elements -> new ListedDeletion(bucket.withObject(elements.get("Key")), elements))
            .toList();
    KeepAliveResponse slow = new KeepAliveResponse(request, scheduler);
    Xml answer =
        slow.await(() -> {
          deleteAll(request, objects);
          return resultXml(objects, isQuiet);
        });
    slow.end(answer);
  }

  /**
   * The progress of one object in a DeleteObjects request. After a refusal, its further steps are
   * skipped.
   */
  private static final class ListedDeletion {

    private final Target requestedTarget;
    private final Map<String, String> xmlElements;
    private ObjectToDelete toDelete;
    private IntConsumer logStatus;
    private Optional<KeyCall> call = Optional.empty();
    private Optional<VersionTag> removedVersion = Optional.empty();
    private Optional<S3Error> refusal = Optional.empty();

    ListedDeletion(Target requestedTarget, Map<String, String> xmlElements) {
      this.requestedTarget = requestedTarget;
      this.xmlElements = xmlElements;
    }

    void attempt(Runnable step) {
      try {
        if (refusal.isEmpty()) {
          step.run();
        }
      } catch (S3Error | KittenException e) {
        refusal = Optional.of(S3Error.ofS3OrKittenException(e));
      }
    }
  }

  private void deleteAll(S3Request request, List<ListedDeletion> objects) {
    ClusterKeys cluster = keys.forRequest(request.requestId());
    Function<Target, Target> resolved =
        names.resolveAll(objects.stream().map(object -> object.requestedTarget).toList());
    for (ListedDeletion object : objects) {
      object.attempt(() -> object.toDelete = admit(request, object, resolved));
      String key =
          object.toDelete == null ? object.requestedTarget.text() : object.toDelete.key().text();
      object.logStatus =
          request
              .notes()
              .noteListedKey("DELETE", key, object.xmlElements.getOrDefault("VersionId", ""));
    }
    Map<Key, KeyOutcome> present =
        cluster.headAll(
            objects.stream()
                .filter(object ->
                    object.refusal.isEmpty()
                        && object.toDelete.needsRead()
                        && object.toDelete.version().isEmpty())
                .map(object -> object.toDelete.key())
                .toList());
    for (ListedDeletion object : objects) {
      object.attempt(() ->
          object.call =
              call(
                  object.toDelete,
                  () ->
                      object.toDelete.version().isPresent()
                          ? object.toDelete.read(cluster)
                          : present.get(object.toDelete.key()).foundInfo()));
    }
    List<ListedDeletion> deleted =
        objects.stream().filter(object -> object.call.isPresent()).toList();
    deleted.stream().findAny().ifPresent(any -> buckets.keepIfExists(any.requestedTarget.bucket()));
    List<KeyOutcome> outcomes =
        cluster.runAll(deleted.stream().map(object -> object.call.orElseThrow()).toList());
    Streams.forEachPair(
        deleted.stream(),
        outcomes.stream(),
        (object, outcome) ->
            object.attempt(() -> object.removedVersion = versionRemoved(object.toDelete, outcome)));
    objects.stream()
        .flatMap(object -> object.refusal.stream())
        .findFirst()
        .ifPresent(first -> first.noteIn(request));
    objects.forEach(
        object -> object.logStatus.accept(object.refusal.map(S3Error::status).orElse(204)));
  }

  private ObjectToDelete admit(
      S3Request request, ListedDeletion object, Function<Target, Target> resolveTarget) {
    String id = object.xmlElements.getOrDefault("VersionId", "");
    Target target = resolveTarget.apply(object.requestedTarget);
    new ObjectRights(control, names.settings())
        .require(request.signer(), Action.DELETE_OBJECT, target, id);
    Optional<VersionId> version =
        ObjectRights.versionToRemove(request.signer(), target, names.version(target, id));
    List<String> etags = Stream.ofNullable(object.xmlElements.get("ETag")).toList();
    return new ObjectToDelete(
        target.key(),
        version,
        bypassesGovernance(request, target),
        changeOptions(
            request,
            version,
            ObjectFields.conditions(name -> name.equals("If-Match") ? etags : List.of())),
        Optional.ofNullable(object.xmlElements.get("Size")),
        Optional.ofNullable(object.xmlElements.get("LastModifiedTime")));
  }

  private static Xml resultXml(List<ListedDeletion> objects, boolean isQuiet) {
    Xml answer = Xml.of("DeleteResult");
    for (ListedDeletion object : objects) {
      String key = object.xmlElements.get("Key");
      Optional<String> version =
          Optional.ofNullable(object.xmlElements.get("VersionId")).filter(id -> !id.isEmpty());
      if (object.refusal.isPresent()) {
        answer.begin("Error").add("Key", key);
        version.ifPresent(id -> answer.add("VersionId", id));
        answer
            .add("Code", object.refusal.get().code())
            .add("Message", object.refusal.get().getMessage())
            .end("Error");
      } else if (!isQuiet) {
        answer.begin("Deleted").add("Key", key);
        version.ifPresent(id -> answer.add("VersionId", id));
        object
            .removedVersion
            .filter(VersionTag::isMarker)
            .ifPresent(marker ->
                answer.add("DeleteMarker", true).add("DeleteMarkerVersionId", marker.id()));
        answer.end("Deleted");
      }
    }
    return answer;
  }
}
