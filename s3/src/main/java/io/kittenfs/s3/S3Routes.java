package io.kittenfs.s3;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.access.Access;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.http.server.HostNames;
import io.kittenfs.http.server.Routes;
import io.kittenfs.http.server.S3Settings;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.model.Key;
import io.kittenfs.s3.operations.BucketList;
import io.kittenfs.s3.operations.Buckets;
import io.kittenfs.s3.operations.Deletions;
import io.kittenfs.s3.operations.Descriptions;
import io.kittenfs.s3.operations.Downloads;
import io.kittenfs.s3.operations.Encryption;
import io.kittenfs.s3.operations.FixedSettings;
import io.kittenfs.s3.operations.Listings;
import io.kittenfs.s3.operations.ObjectLocks;
import io.kittenfs.s3.operations.ObjectNames;
import io.kittenfs.s3.operations.ObjectRoutes;
import io.kittenfs.s3.operations.Operation;
import io.kittenfs.s3.operations.Permissions;
import io.kittenfs.s3.operations.Unsupported;
import io.kittenfs.s3.operations.VersionList;
import io.kittenfs.s3.protocol.Parameters;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Signer;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.rules.BucketRules;
import io.kittenfs.s3.rules.Expirations;
import io.kittenfs.s3.signature.Signatures;
import io.kittenfs.s3.uploads.FormUploads;
import io.kittenfs.s3.uploads.MultipartUploads;
import io.kittenfs.s3.uploads.UploadList;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;

/** Answers the requests of S3 clients. Safe for use by many threads. */
public final class S3Routes {
  private static final Target UNKNOWN = new Target("", "", false);

  private final AccessControl control;
  private final HostNames names;
  private final ObjectNames objectNames;
  private final Permissions permissions;
  private final BucketRules rules;
  private final Cors cors;
  private final Signatures signatures;
  private final Downloads downloads;
  private final ObjectRoutes objects;
  private final ObjectLocks locks;
  private final Encryption encryption;
  private final Deletions deletions;
  private final Buckets buckets;
  private final BucketList bucketList;
  private final Listings listings;
  private final VersionList versions;
  private final MultipartUploads uploads;
  private final UploadList uploadList;
  private final FormUploads forms;
  private final Descriptions descriptions;
  private final Bulkhead forwarding;
  private final Bulkhead lists;

  private S3Routes(
      Routes routes,
      ClusterKeys keys,
      RuleChanges changes,
      Bulkheads limits,
      S3Settings settings,
      InstantSource clock,
      Scheduler scheduler,
      RandomGenerator random) {
    this.control = routes.control();
    this.names = routes.hostNames();
    this.objectNames = new ObjectNames(keys, settings);
    this.permissions = new Permissions(control, settings);
    this.rules = new BucketRules(control, changes, settings.likeMinio());
    this.signatures = new Signatures(control, clock);
    this.cors = new Cors(control, names);
    BucketDirectory directory =
        new BucketDirectory(keys, settings.buckets(), control::rules, changes);
    this.buckets = new Buckets(directory, settings, names);
    this.downloads = new Downloads(keys, buckets, settings, new Expirations(control));
    this.objects = new ObjectRoutes(keys, objectNames, buckets, control, clock, scheduler);

    this.locks = new ObjectLocks(keys, control, settings, clock);
    this.encryption = new Encryption(keys);
    this.deletions = new Deletions(keys, objectNames, control, scheduler);
    this.bucketList = new BucketList(directory);
    this.uploadList = new UploadList(keys);
    this.listings = new Listings(keys);
    this.versions = new VersionList(keys);
    this.uploads =
        new MultipartUploads(directory, objects, random, clock, scheduler, limits.cleanup());
    this.descriptions = new Descriptions(keys, buckets, settings);
    this.forms =
        new FormUploads(
            objects, locks, encryption, objectNames, buckets, signatures, control, clock);
    this.forwarding = limits.forwarding();
    this.lists = limits.lists();
  }

  /**
   * Adds the routes of a node.
   *
   * @param limits shared with the other protocols
   * @param random must be unpredictable
   */
  public static void addTo(
      Routes routes,
      ClusterKeys keys,
      RuleChanges rules,
      Bulkheads limits,
      S3Settings settings,
      InstantSource clock,
      Scheduler scheduler,
      RandomGenerator random) {
    S3Routes s3 = new S3Routes(routes, keys, rules, limits, settings, clock, scheduler, random);
    routes.openTo(Access.EVERYBODY).aws(s3::tryAnswer, s3::answer);
    new ConsoleUploads(s3.uploads, s3.control, s3.permissions, s3.forwarding).addTo(routes);
  }

  /**
   * Answers most requests that read an object or store a small one; see {@link NonBlockingRoute}.
   */
  private CompletableFuture<Boolean> tryAnswer(AsyncExchange exchange, Key unused, byte[] body)
      throws IOException {
    boolean isPut = exchange.method().equals("PUT");
    Admitted admitted;
    Target target = UNKNOWN;
    try {
      Parameters parameters = Parameters.of(exchange);
      if (!parameters.arePlain()
          || (isPut
              ? ObjectRoutes.isCopy(exchange) || buckets.mustExist(exchange)
              : body.length > 0)) {
        return NonBlockingRoute.NEEDS_THREAD;
      }
      begin(exchange);
      target = Target.of(exchange, names);
      if (objectNames.isAmbiguous(target)) {
        return NonBlockingRoute.NEEDS_THREAD;
      }
      admitted = admit(exchange, parameters, target);
      requireSupported(exchange, parameters, admitted);
    } catch (S3Error | KittenException e) {
      return S3Error.ofEither(e).about(target).answerNow(exchange);
    }
    if (!admitted.target().isObject()) {
      return NonBlockingRoute.NEEDS_THREAD;
    }
    Key key = admitted.target().key();
    try {
      CompletableFuture<Boolean> answer =
          isPut
              ? objects.tryPut(exchange, admitted.signer(), key)
              : downloads.tryGet(exchange, target);
      return answer.exceptionallyCompose(
          failure -> afterFailure(exchange, admitted.target(), failure));
    } catch (S3Error e) {
      return e.about(target).answerNow(exchange);
    } catch (KittenException e) {
      return afterFailure(exchange, admitted.target(), e);
    }
  }

  /** Answers with a refusal, unless another attempt on a thread may succeed. */
  private static CompletableFuture<Boolean> afterFailure(
      AsyncExchange exchange, Target target, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof KittenException refusal && refusal.code() != ErrorCode.UNAVAILABLE
        ? S3Error.of(refusal).about(target).answerNow(exchange)
        : CompletableFuture.failedFuture(cause);
  }

  /** A request that its sender may send. */
  private record Admitted(Signer signer, Operation operation, Target target) {}

  private void begin(Exchange exchange) {
    exchange.header(S3Error.REQUEST_ID, exchange.requestId());
    cors.admit(exchange);
  }

  private Admitted admit(Exchange exchange, Parameters parameters, Target named) {
    Unsupported.refuseAdministration(exchange, named);
    Signer signer = signatures.of(exchange, parameters, named);
    Target target;
    try (Bulkhead.Place place = forwarding.place()) {
      if (objectNames.isAmbiguous(named)) {
        place.take();
      }
      target = objectNames.resolve(named);
    }
    Operation operation = Operation.of(exchange, parameters, target);
    exchange.notes().about(operation.name(), target.bucket().isEmpty() ? "" : target.text());
    permissions.require(exchange, signer, operation, target, parameters);
    return new Admitted(signer, operation, target);
  }

  private void requireSupported(Exchange exchange, Parameters parameters, Admitted request) {
    Unsupported.refuse(exchange, parameters, request.operation(), request.target());
    if (request.target().isObject()) {
      encryption.admit(exchange);
    }
    if (request.operation().describesObject()) {
      locks.requirePossible(exchange, request.target());
    }
  }

  private void answer(Exchange exchange) throws IOException {
    Target target = UNKNOWN;
    try {
      begin(exchange);
      if (exchange.method().equals("OPTIONS")) {
        cors.answerPreflight(exchange);
        return;
      }
      target = Target.of(exchange, names);
      if (FormUploads.isForm(exchange, target)) {
        Target bucket = target;
        forwarding.run(() -> forms.store(exchange, bucket));
      } else {
        Parameters parameters = Parameters.of(exchange);
        Admitted request = admit(exchange, parameters, target);
        target = request.target();
        (request.operation().isList() ? lists : forwarding)
            .run(() -> answer(exchange, parameters, request));
      }
    } catch (S3Error | KittenException e) {
      S3Error.ofEither(e).about(target).answer(exchange);
    }
  }

  private void answer(Exchange exchange, Parameters parameters, Admitted request)
      throws IOException {
    Signer signer = request.signer();
    Target target = request.target();
    Operation operation = request.operation();
    // Any token gets this far with an unsupported request, and must not learn of other buckets.
    boolean mayKnow =
        signer
            .token()
            .map(token -> Permissions.isVisible(token, target.bucket() + "/"))
            .orElse(true);
    if ((mayKnow || operation != Operation.UNSUPPORTED)
        && !target.bucket().isEmpty()
        && operation != Operation.CREATE_BUCKET
        && operation != Operation.GET_OBJECT) {
      buckets.require(exchange, target);
    }
    requireSupported(exchange, parameters, request);
    String upload = parameters.text("uploadId");
    switch (operation) {
      case LIST_BUCKETS -> bucketList.list(exchange, signer);
      case HEAD_BUCKET -> exchange.status(200);
      case CREATE_BUCKET -> buckets.create(exchange, signer, target, control);
      case DELETE_BUCKET -> buckets.delete(exchange, signer, target);
      case GET_LOCATION -> Xml.of("LocationConstraint").write(exchange, 200);
      case VERSIONING -> buckets.versioning(exchange, signer, target, control);
      case FIXED_SETTING -> FixedSettings.answer(exchange, signer);
      case POLICY -> rules.policy(exchange, signer, target);
      case LIFECYCLE -> rules.lifecycle(exchange, signer, target);
      case CORS -> rules.cors(exchange, signer, target);
      case BUCKET_TAGS -> rules.tags(exchange, signer, target);
      case BUCKET_LOCK -> rules.lock(exchange, signer, target);
      case ENCRYPTION -> encryption.ofBucket(exchange, signer);
      case RETENTION -> locks.retention(exchange, signer, target);
      case LEGAL_HOLD -> locks.legalHold(exchange, signer, target);
      case LIST_OBJECTS -> listings.objects(exchange, target);
      case LIST_VERSIONS -> versions.list(exchange, target);
      case LIST_UPLOADS -> uploadList.list(exchange, target);
      case DELETE_OBJECTS -> deletions.deleteListed(exchange, signer, target);
      case ACL -> descriptions.acl(exchange, signer, target);
      case GET_ATTRIBUTES -> descriptions.attributes(exchange, target);
      case TAGS -> objects.tags(exchange, signer, target);
      case GET_OBJECT -> downloads.get(exchange, target);
      case PUT_OBJECT -> objects.put(exchange, signer, target.key());
      case COPY_OBJECT -> objects.copy(exchange, signer, target);
      case DELETE_OBJECT -> deletions.delete(exchange, signer, target);
      case BEGIN_UPLOAD -> uploads.begin(exchange, signer, target);
      case PUT_PART -> uploads.put(exchange, signer, target, upload);
      case LIST_PARTS -> uploads.list(exchange, target, upload);
      case COMPLETE_UPLOAD -> uploads.complete(exchange, signer, target, upload);
      case ABORT_UPLOAD -> uploads.abort(exchange, target, upload);
      case UNSUPPORTED -> throw S3Error.notImplemented("this " + exchange.method());
    }
  }
}
