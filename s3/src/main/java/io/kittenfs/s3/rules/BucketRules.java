package io.kittenfs.s3.rules;

import com.fasterxml.jackson.databind.util.RawValue;
import com.google.common.collect.Maps;
import io.kittenfs.access.Credential;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Json;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.CorsRule;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.PublicAccessBlock;
import io.kittenfs.model.bucket.PublicPolicy;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.event.EventRule;
import io.kittenfs.s3.body.CheckedBody;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Tags;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads and changes the settings of a bucket. Safe for use by many threads. */
public final class BucketRules {
  /**
   * The header with the minimum object size for transitions. KittenFS has no transitions, but
   * Terraform waits until it reads AWS's default here.
   */
  private static final String MINIMUM_SIZE = "x-amz-transition-default-minimum-object-size";

  private static final String DEFAULT_MINIMUM = "all_storage_classes_128K";

  private final AccessControl control;
  private final RuleChanges changes;
  private final boolean likeMinio;

  public BucketRules(AccessControl control, RuleChanges changes, boolean likeMinio) {
    this.likeMinio = likeMinio;
    this.control = control;
    this.changes = changes;
  }

  public void policy(S3Request request, Target bucket) throws IOException {
    if (request.method().equals("GET")) {
      BucketSettings now = settings(bucket);
      if (!now.has(Setting.POLICY) && !now.has(Setting.PUBLIC_FOLDERS)) {
        throw new S3Error(404, "NoSuchBucketPolicy", "Nothing in this bucket is public.");
      }
      Json.write(
          request,
          200,
          now.has(Setting.POLICY)
              ? new RawValue(now.publicPolicy().document())
              : FoldersAsPolicy.of(bucket.bucket(), now.publicPrefixes()));
      return;
    }
    BucketSettings next =
        request.method().equals("PUT")
            ? BucketPolicy.parse(bucket.bucket(), CheckedBody.readDocument(request), likeMinio)
            : BucketSettings.NONE;
    if (next.publicPolicy().denial() == PublicPolicy.Denial.EVERYBODY
        && control.allowsAllRequests()) {
      throw S3Error.notImplemented(
          "a Deny in a store without tokens. Start it with --minio or --plain-http");
    }
    if (next.dependsOnPolicy()) {
      changes.upgrade().require();
    }
    change(
        request,
        SettingsChange.of(bucket.bucket())
            .set(Setting.PUBLIC_FOLDERS, next.publicPrefixes())
            .set(Setting.POLICY, next.publicPolicy()),
        204);
  }

  public void lifecycle(S3Request request, Target bucket) throws IOException {
    if (!request.fields().nonEmpty(MINIMUM_SIZE).orElse(DEFAULT_MINIMUM).equals(DEFAULT_MINIMUM)) {
      throw S3Error.notImplemented("transitions, and so no other " + MINIMUM_SIZE);
    }
    request.header(MINIMUM_SIZE, DEFAULT_MINIMUM);
    if (request.method().equals("GET")) {
      List<LifecycleRule> rules = settings(bucket).lifecycleRules();
      if (rules.isEmpty()) {
        throw new S3Error(
            404, "NoSuchLifecycleConfiguration", "This bucket has no lifecycle rules.");
      }
      new Lifecycle(rules).xml(bucket).write(request, 200);
      return;
    }
    boolean isPut = request.method().equals("PUT");
    List<LifecycleRule> rules =
        isPut ? Lifecycle.parse(bucket, CheckedBody.readDocument(request)).rules() : List.of();
    change(
        request,
        SettingsChange.of(bucket.bucket()).set(Setting.LIFECYCLE, rules),
        isPut ? 200 : 204);
  }

  public void cors(S3Request request, Target bucket) throws IOException {
    if (request.method().equals("GET")) {
      List<CorsRule> rules = settings(bucket).get(Setting.CORS);
      if (rules.isEmpty()) {
        throw new S3Error(404, "NoSuchCORSConfiguration", "This bucket has no rules for CORS.");
      }
      CorsConfiguration.xml(rules).write(request, 200);
      return;
    }
    boolean isPut = request.method().equals("PUT");
    List<CorsRule> rules =
        isPut ? CorsConfiguration.parse(CheckedBody.readDocument(request)) : List.of();
    change(request, SettingsChange.of(bucket.bucket()).set(Setting.CORS, rules), isPut ? 200 : 204);
  }

  public void tags(S3Request request, Target bucket) throws IOException {
    if (request.method().equals("GET")) {
      Map<String, String> tags = settings(bucket).get(Setting.TAGS);
      if (tags.isEmpty()) {
        throw new S3Error(404, "NoSuchTagSet", "This bucket has no tags.");
      }
      new Tags(new TreeMap<>(tags)).xml().write(request, 200);
      return;
    }
    boolean isPut = request.method().equals("PUT");
    Map<String, String> tags =
        isPut ? Tags.ofBucket(CheckedBody.readDocument(request)).values() : Map.of();
    change(request, SettingsChange.of(bucket.bucket()).set(Setting.TAGS, tags), isPut ? 200 : 204);
  }

  public void events(S3Request request, Target bucket) throws IOException {
    List<EventRule> now = settings(bucket).events();
    if (request.method().equals("GET")) {
      NotificationConfiguration.xml(now).write(request, 200);
      return;
    }
    List<EventRule> rules = NotificationConfiguration.parse(CheckedBody.readDocument(request));
    if (rules.isEmpty() && now.isEmpty()) {
      request.status(200);
      return;
    }
    if (request.signer().mustHoldOldValues()) {
      throw S3Error.denied(
          "The right safe_write changes no settings, because that cannot be undone.");
    }
    try {
      change(request, SettingsChange.of(bucket.bucket()).set(Setting.EVENTS, rules), 200);
    } catch (KittenException e) {
      throw e.code() == ErrorCode.INVALID_REQUEST ? S3Error.invalid(e.getMessage()) : e;
    }
  }

  public void lock(S3Request request, Target bucket) throws IOException {
    BucketSettings now = settings(bucket);
    if (request.method().equals("GET")) {
      if (!now.lock().enabled()) {
        throw new S3Error(
            404, "ObjectLockConfigurationNotFoundError", "This bucket has no object lock.");
      }
      LockConfiguration.xml(now.lock()).write(request, 200);
      return;
    }
    LockRule rule = LockConfiguration.parse(CheckedBody.readDocument(request), now.lock());
    if (now.versioning() != Versioning.ENABLED) {
      throw new S3Error(
          409, "InvalidBucketState", "Object lock needs versioning. Enable that first.");
    }
    change(request, SettingsChange.of(bucket.bucket()).lock(rule), 200);
  }

  public void publicAccessBlock(S3Request request, Target bucket) throws IOException {
    String root = "PublicAccessBlockConfiguration";
    Map<String, Boolean> switches = settings(bucket).get(Setting.PUBLIC_ACCESS_BLOCK).switches();
    SettingsChange change = SettingsChange.of(bucket.bucket());
    if (request.method().equals("PUT")) {
      XmlBody.Element document = XmlBody.tree(CheckedBody.readDocument(request), root);
      document.refuseUnknownChildren(
          "a public access block", PublicAccessBlock.SWITCH_NAMES.toArray(String[]::new));
      change(
          request,
          change.set(
              Setting.PUBLIC_ACCESS_BLOCK,
              new PublicAccessBlock(Maps.toMap(PublicAccessBlock.SWITCH_NAMES, document::flag))),
          200);
    } else if (request.method().equals("GET")) {
      if (switches.isEmpty()) {
        throw new S3Error(404, "NoSuch" + root, "This bucket has no public access block.");
      }
      Xml answer = Xml.of(root);
      switches.forEach(answer::add);
      answer.write(request, 200);
    } else if (switches.isEmpty()) {
      request.status(204);
    } else {
      request.signer().token().ifPresent(token -> control.require(token, Credential.Right.ADMIN));
      change(request, change.set(Setting.PUBLIC_ACCESS_BLOCK, PublicAccessBlock.NONE), 204);
    }
  }

  private BucketSettings settings(Target bucket) {
    return control.rules().ofBucket(bucket.bucket());
  }

  private void change(S3Request request, SettingsChange change, int status) {
    request.notes().markAsAdministrative();
    changes.apply(change.requestedBy(request.signer().token()));
    request.status(status);
  }
}
