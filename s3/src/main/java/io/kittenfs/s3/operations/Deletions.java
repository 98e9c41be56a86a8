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
  private final AccessControl control;
  private final Scheduler scheduler;

  /**
   * An object to delete.
   *
   * @param size the size that it must have
   * @param modified the Last-Modified that it must have
   */
  private record Wanted(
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
              .map(id -> Removal.ofVersion(id).bypassing(bypassesGovernance))
              .orElse(Removal.MARK));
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
  }

  public Deletions(
      ClusterKeys keys, ObjectNames names, AccessControl control, Scheduler scheduler) {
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
    Wanted wanted =
        new Wanted(
            target.key(),
            version,
            bypasses(request, target),
            change(request, version, ObjectFields.conditions(request)),
            request.header("x-amz-if-match-size"),
            request.header("x-amz-if-match-last-modified-time"));
    Optional<VersionTag> removed =
        removedBy(call(wanted, () -> wanted.read(cluster)).runOn(cluster));
    Versions.setVersionHeaders(
        request, removed.or(() -> named.map(id -> new VersionTag(id, false))));
    request.status(204);
  }

  /**
   * Whether a deletion bypasses governance. Some programs always ask for the bypass, so it is
   * ignored in a bucket without locks.
   */
  private boolean bypasses(S3Request request, Target target) {
    return control.rules().ofBucket(target.bucket()).lock().enabled()
        && LockFields.bypassesGovernance(request);
  }

  /**
   * The options of a deletion. The removal of a version by its id gets no idempotency key: one
   * request may name several versions of a key, and such a removal is safe to repeat anyway.
   */
  private static ChangeOptions change(
      S3Request request, Optional<VersionId> version, RequestHeaders conditions) {
    Optional<IdempotencyKey> once =
        ObjectFields.idempotencyKey(request)
            .filter(any -> version.map(VersionId::isNull).orElse(true))
            .map(key -> version.isPresent() ? key.forLine(0) : key);
    return new ChangeOptions(
        Conditions.ofChange(conditions),
        once,
        request.signer().mustHoldOldValues(),
        request.signer().author());
  }

  /**
   * Returns the call that performs a deletion. If the deletion has a condition on the size or the
   * time, the object is read first, and a missing one fails with NoSuchKey.
   */
  private static KeyCall call(Wanted wanted, Supplier<Optional<ValueInfo>> present) {
    return wanted.needsRead()
        ? callFor(wanted, present.get().orElseThrow(S3Error::noSuchKey))
        : wanted.call(wanted.change());
  }

  private static KeyCall callFor(Wanted wanted, ValueInfo value) {
    if (wanted.change().condition() instanceof Precondition.Matches matches
        && matches.etags().stream().noneMatch(value::matchesEtag)) {
      throw new PreconditionFailedException(Optional.of(value.etag()));
    }
    String modified = Conditions.httpDate(value.modified());
    if (wanted.size().filter(it -> !it.equals(Long.toString(value.size()))).isPresent()
        || wanted.modified().filter(it -> !it.equals(modified)).isPresent()) {
      throw new S3Error(412, "PreconditionFailed", "The object has another size or time.");
    }
    ChangeOptions asRead =
        new ChangeOptions(
            Precondition.matching(value.etag()),
            Optional.empty(),
            wanted.change().holds(),
            wanted.change().author());
    return wanted.call(asRead);
  }

  private static Optional<VersionTag> removedBy(KeyOutcome outcome) {
    return outcome.orThrow() instanceof KeyOutcome.Removed removed
        ? removed.version()
        : Optional.empty();
  }

  /** Deletes the objects that the body lists. */
  public void deleteListed(S3Request request, Target bucket) throws IOException {
    byte[] document = CheckedBody.list(request, Checks.ofValue(request));
    boolean isQuiet = XmlBody.isTrue(document, "Quiet");
    List<Listed> objects =
        XmlBody.read(
                document,
                "Object",
                List.of("Key", "VersionId", "ETag", "Size", "LastModifiedTime"),
                MAX_OBJECTS_PER_REQUEST)
            .stream()
            .map(elements -> new Listed(bucket.withObject(elements.get("Key")), elements))
            .toList();
    KeepAliveResponse slow = new KeepAliveResponse(request, scheduler);
    Xml answer =
        slow.await(
            () -> {
              deleteAll(request, objects);
              return result(objects, isQuiet);
            });
    slow.end(answer);
  }

  /**
   * The progress of one object in a DeleteObjects request. After a refusal, its further steps are
   * skipped.
   */
  private static final class Listed {

    private final Target named;
    private final Map<String, String> elements;
    private Wanted wanted;
    private IntConsumer logged;
    private Optional<KeyCall> call = Optional.empty();
    private Optional<VersionTag> removed = Optional.empty();
    private Optional<S3Error> refusal = Optional.empty();

    Listed(Target named, Map<String, String> elements) {
      this.named = named;
      this.elements = elements;
    }

    void attempt(Runnable step) {
      try {
        if (refusal.isEmpty()) {
          step.run();
        }
      } catch (S3Error | KittenException e) {
        refusal = Optional.of(S3Error.ofEither(e));
      }
    }
  }

  private void deleteAll(S3Request request, List<Listed> objects) {
    ClusterKeys cluster = keys.forRequest(request.requestId());
    Function<Target, Target> resolved =
        names.resolveAll(objects.stream().map(object -> object.named).toList());
    for (Listed object : objects) {
      object.attempt(() -> object.wanted = admit(request, object, resolved));
      String key = object.wanted == null ? object.named.text() : object.wanted.key().text();
      object.logged =
          request
              .notes()
              .noteListedKey("DELETE", key, object.elements.getOrDefault("VersionId", ""));
    }
    Map<Key, KeyOutcome> present =
        cluster.headAll(
            objects.stream()
                .filter(
                    object ->
                        object.refusal.isEmpty()
                            && object.wanted.needsRead()
                            && object.wanted.version().isEmpty())
                .map(object -> object.wanted.key())
                .toList());
    for (Listed object : objects) {
      object.attempt(
          () ->
              object.call =
                  Optional.of(
                      call(
                          object.wanted,
                          () ->
                              object.wanted.version().isPresent()
                                  ? object.wanted.read(cluster)
                                  : present.get(object.wanted.key()).foundInfo())));
    }
    List<Listed> deleted = objects.stream().filter(object -> object.call.isPresent()).toList();
    List<KeyOutcome> outcomes =
        cluster.runAll(deleted.stream().map(object -> object.call.orElseThrow()).toList());
    Streams.forEachPair(
        deleted.stream(),
        outcomes.stream(),
        (object, outcome) -> object.attempt(() -> object.removed = removedBy(outcome)));
    objects.forEach(
        object -> object.logged.accept(object.refusal.map(S3Error::status).orElse(204)));
  }

  private Wanted admit(S3Request request, Listed object, Function<Target, Target> resolved) {
    String id = object.elements.getOrDefault("VersionId", "");
    Target target = resolved.apply(object.named);
    new ObjectRights(control, names.settings())
        .require(request.signer(), Action.DELETE_OBJECT, target, id);
    Optional<VersionId> version =
        ObjectRights.versionToRemove(request.signer(), target, names.version(target, id));
    List<String> etags = Stream.ofNullable(object.elements.get("ETag")).toList();
    return new Wanted(
        target.key(),
        version,
        bypasses(request, target),
        change(
            request,
            version,
            ObjectFields.conditions(name -> name.equals("If-Match") ? etags : List.of())),
        Optional.ofNullable(object.elements.get("Size")),
        Optional.ofNullable(object.elements.get("LastModifiedTime")));
  }

  private static Xml result(List<Listed> objects, boolean isQuiet) {
    Xml answer = Xml.of("DeleteResult");
    for (Listed object : objects) {
      String key = object.elements.get("Key");
      Optional<String> version =
          Optional.ofNullable(object.elements.get("VersionId")).filter(id -> !id.isEmpty());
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
            .removed
            .filter(VersionTag::isMarker)
            .ifPresent(
                marker ->
                    answer.add("DeleteMarker", true).add("DeleteMarkerVersionId", marker.id()));
        answer.end("Deleted");
      }
    }
    return answer;
  }
}
