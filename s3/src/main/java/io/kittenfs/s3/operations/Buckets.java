package io.kittenfs.s3.operations;

import com.google.common.collect.ImmutableBiMap;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.http.settings.HostNames;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.s3.body.CheckedBody;
import io.kittenfs.s3.body.Checks;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Tags;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Creates and deletes buckets. Safe for use by many threads. */
public final class Buckets {
  private static final ImmutableBiMap<Versioning, String> VERSIONING_STATUS_NAMES =
      ImmutableBiMap.of(Versioning.ENABLED, "Enabled", Versioning.SUSPENDED, "Suspended");

  private static final String OBJECT_LOCK_HEADER = "x-amz-bucket-object-lock-enabled";

  private final BucketDirectory directory;
  private final AccessControl control;
  private final S3Settings settings;
  private final HostNames names;
  private final ImplicitBuckets implicit;

  public Buckets(
      BucketDirectory directory,
      AccessControl control,
      S3Settings settings,
      HostNames names,
      Scheduler scheduler) {
    this.implicit = new ImplicitBuckets(directory, scheduler);
    this.control = control;
    this.directory = directory;
    this.settings = settings;
    this.names = names;
  }

  /**
   * Whether a request is refused if its bucket does not exist. That is so with {@code
   * --strict-buckets}. It is also so if an unknown host name may contain the bucket's name, because
   * the first folder in the path would then be mistaken for the bucket.
   */
  public boolean mustExist(S3Request request) {
    return settings.strictBuckets() || mayNameBucketInHost(request);
  }

  private boolean mayNameBucketInHost(S3Request request) {
    return request.header("Host").filter(names::looksLikeBucketHost).isPresent();
  }

  /** Refuses a request whose bucket must exist, and does not. */
  public void requireExists(S3Request request, Target target) {
    if (mustExist(request) && !directory.exists(target.bucket())) {
      throw noSuchBucket(request);
    }
  }

  /**
   * Refuses an empty list of a bucket that does not exist. A program that synchronizes would
   * otherwise delete all its files.
   */
  public void requireExistsIfEmpty(S3Request request, Target bucket, Collection<?> listed) {
    if (listed.isEmpty() && !mustExist(request) && !directory.exists(bucket.bucket())) {
      throw S3Error.noSuchBucket(
          ". Check its name, or create it with `kittenfs bucket create " + bucket.bucket() + "`.");
    }
  }

  /** The buckets that uploads create. */
  public ImplicitBuckets implicit() {
    return implicit;
  }

  private S3Error noSuchBucket(S3Request request) {
    return S3Error.noSuchBucket(
        mayNameBucketInHost(request)
            ? ". Is the bucket in the host name? " + Target.USE_PATH_STYLE
            : "");
  }

  /** Creates a bucket, or leaves it as it is. */
  public void create(S3Request request, Target bucket) throws IOException {
    bucket.requireValidNameForNewBucket();
    Map<String, String> tags = tagsIn(configuration(request));
    if (!tags.isEmpty()
        && request
            .signer()
            .token()
            .filter(it ->
                !it.isAllowedForAllKeys(Action.PUT_BUCKET_TAGGING, bucket.text())
                    || !it.mayDestroy())
            .isPresent()) {
      throw S3Error.denied("The tags of a bucket need the write right for all of it.");
    }
    boolean exists = directory.existsAsOrdinaryBucket(bucket.bucket());
    Optional<Credential> token = request.signer().token();
    boolean mayCreate = token.map(it -> mayCreate(request, it, bucket)).orElse(true);
    if (!mayCreate && !(exists && mayConfirm(request, token.orElseThrow(), bucket))) {
      throw S3Error.denied(
          "Creating a bucket needs the write right for all of it, or s3:CreateBucket in a policy, and no Deny of that action.");
    }
    boolean addsLock =
        request.fields().header(OBJECT_LOCK_HEADER).filter("true"::equalsIgnoreCase).isPresent()
            && !directory.settings(bucket.bucket()).lock().enabled();
    if (addsLock) {
      token.ifPresent(it -> control.requireAdmin(request, it));
    }
    if (!exists) {
      directory.endEarlierBucket(bucket.bucket(), control.history().hasLinksInto(bucket.bucket()));
    }
    if (addsLock) {
      // The lock is set first, so that the bucket never exists without it.
      directory.changes().apply(SettingsChange.of(bucket.bucket()).lock(LockRule.ON));
    }
    if (!tags.isEmpty()) {
      Map<String, String> all =
          new TreeMap<>(directory.settings(bucket.bucket()).get(Setting.TAGS));
      all.putAll(tags);
      directory
          .changes()
          .apply(
              SettingsChange.of(bucket.bucket())
                  .set(Setting.TAGS, all)
                  .requestedBy(request.signer().token()));
    }
    if (mayCreate) {
      directory.forRequest(request.requestId()).mark(bucket.bucket());
    }
    request.header("Location", "/" + bucket.bucket());
    request.status(200);
  }

  /**
   * Reads the body of CreateBucket, and refuses any other body. If the bucket is in a host name
   * that this node does not know, the upload of an object looks like CreateBucket.
   */
  private static byte[] configuration(S3Request request) throws IOException {
    byte[] body =
        CheckedBody.hasBody(request)
            ? CheckedBody.readListDocument(request, Checks.ofValue(request))
            : new byte[0];
    if (ObjectRoutes.isCopy(request)
        || request.parameters().text("x-id").equals("PutObject")
        || (body.length > 0
            && XmlBody.parse(body)
                .filter(root -> root.name().equals("CreateBucketConfiguration"))
                .isEmpty())) {
      throw new S3Error(
          400,
          "MalformedXML",
          "This request has an object, but the path of a bucket. " + Target.USE_PATH_STYLE);
    }
    return body;
  }

  /** The tags in the body of CreateBucket. Any region is accepted, as in signatures. */
  private static Map<String, String> tagsIn(byte[] configuration) {
    if (configuration.length == 0) {
      return Map.of();
    }
    XmlBody.Element root = XmlBody.tree(configuration, "CreateBucketConfiguration");
    root.refuseUnknownChildren("a bucket", "LocationConstraint", "Tags");
    return root.child("Tags").map(tags -> Tags.ofBucket(tags).values()).orElseGet(TreeMap::new);
  }

  /** Answers HeadBucket. Many programs ask in order to create a missing bucket. */
  public void head(S3Request request, Target bucket) {
    requireExistsIfEmpty(request, bucket, List.of());
    request.status(200);
  }

  /**
   * Whether a token may create a bucket. The right to upload into a part of it is enough where that
   * upload would create the bucket too, unless a policy decides.
   */
  private boolean mayCreate(S3Request request, Credential token, Target bucket) {
    return token.isAllowedForAllKeys(Action.CREATE_BUCKET, bucket.text())
        || (!mustExist(request)
            && !token.followsPolicies()
            && token.grants().allowAny(Action.PUT_OBJECT::equals, bucket.text()));
  }

  /**
   * Whether CreateBucket of an existing bucket succeeds for a token that may not create it. Many
   * programs send that request before they use their bucket. Like MinIO, strict buckets refuse it
   * if a policy lacks the action.
   */
  private boolean mayConfirm(S3Request request, Credential token, Target bucket) {
    return token.mayUseAnyKeyUnder(bucket.text())
        && !(mustExist(request) && token.followsPolicies());
  }

  /** Whether the bucket of a target keeps versions, or has done so. */
  public boolean hasVersions(Target target) {
    return directory.settings(target.bucket()).versioning() != Versioning.OFF;
  }

  /**
   * The error for a key or version that the owner has not found. In a bucket without versions, the
   * id {@code null} means the object itself. Requests to the owner still carry that id, since this
   * node's setting may be outdated.
   */
  S3Error noSuchKeyOrVersion(Target target, Optional<VersionId> id) {
    return Versions.noSuchKeyOrVersion(id.filter(named -> !named.isNull() || hasVersions(target)));
  }

  /** Reads or sets the versioning of a bucket. Only an admin changes it. */
  public void versioning(S3Request request, Target bucket) throws IOException {
    String root = "VersioningConfiguration";
    Versioning now = directory.settings(bucket.bucket()).versioning();
    if (request.method().equals("GET")) {
      Xml answer = Xml.of(root);
      Optional.ofNullable(VERSIONING_STATUS_NAMES.get(now))
          .ifPresent(status -> answer.add("Status", status));
      answer.write(request, 200);
      return;
    }
    XmlBody.Element document = XmlBody.tree(CheckedBody.readDocument(request), root);
    document.refuseUnknownChildren("versioning", "Status");
    Versioning wanted =
        VERSIONING_STATUS_NAMES.inverse().get(document.text("Status").orElse("").strip());
    if (wanted == null) {
      throw new S3Error(400, "MalformedXML", "The Status of versioning is Enabled or Suspended.");
    }
    if (wanted != Versioning.ENABLED && directory.settings(bucket.bucket()).lock().enabled()) {
      // The message is the same as that of AWS, because Terraform recognises this case by its
      // text.
      throw new S3Error(
          409,
          "InvalidBucketState",
          "An Object Lock configuration is present on this bucket, so the versioning state cannot be changed.");
    }
    // Programs set versioning at each start, even with a token that only writes, so only a real
    // change needs an admin.
    Optional<Credential> lesser = request.signer().token().filter(token -> !token.has(Right.ADMIN));
    if ((wanted == Versioning.ENABLED) != (now == Versioning.ENABLED)) {
      lesser.ifPresent(token -> control.require(token, Right.ADMIN));
    }
    if (lesser.isEmpty() || wanted == Versioning.ENABLED) {
      request.notes().markAsAdministrative();
      directory.changes().apply(SettingsChange.of(bucket.bucket()).set(Setting.VERSIONING, wanted));
    }
    request.status(200);
  }

  /** Deletes an empty bucket. */
  public void delete(S3Request request, Target bucket) {
    if (!directory.canBeDeleted(bucket.bucket())) {
      throw noSuchBucket(request);
    }
    request.notes().markAsAdministrative();
    Optional<BucketDirectory.DeletionObstacle> obstacle =
        directory.forRequest(request.requestId()).delete(bucket.bucket(), request.signer().token());
    if (obstacle.isPresent()) {
      throw new S3Error(
          409,
          obstacle.get() != BucketDirectory.DeletionObstacle.FLAGGED
              ? "BucketNotEmpty"
              : "InvalidBucketState",
          obstacle.get().message(bucket.bucket()));
    }
    request.status(204);
  }
}
