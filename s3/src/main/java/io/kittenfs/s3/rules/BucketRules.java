package io.kittenfs.s3.rules;

import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.model.BucketSettings;
import io.kittenfs.model.CorsRule;
import io.kittenfs.model.LockRule;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.model.PublicPrefixes;
import io.kittenfs.model.Versioning;
import io.kittenfs.s3.body.CheckedBody;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Signer;
import io.kittenfs.s3.protocol.Tags;
import io.kittenfs.s3.protocol.Target;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads and changes the settings of a bucket. Safe for use by many threads. */
public final class BucketRules {
  private final AccessControl control;
  private final RuleChanges changes;
  private final boolean likeMinio;

  public BucketRules(AccessControl control, RuleChanges changes, boolean likeMinio) {
    this.likeMinio = likeMinio;
    this.control = control;
    this.changes = changes;
  }

  public void policy(Exchange exchange, Signer signer, Target bucket) throws IOException {
    if (exchange.method().equals("GET")) {
      PublicPrefixes open = settings(bucket).open();
      if (open.equals(PublicPrefixes.NONE)) {
        throw new S3Error(404, "NoSuchBucketPolicy", "Nothing in this bucket is public.");
      }
      Json.write(exchange, 200, BucketPolicy.of(bucket.bucket(), open));
      return;
    }
    PublicPrefixes open =
        exchange.method().equals("PUT")
            ? BucketPolicy.parse(bucket.bucket(), CheckedBody.document(exchange, signer), likeMinio)
            : PublicPrefixes.NONE;
    change(exchange, signer, new PrefixRules.Change(bucket.text(), open, null), 204);
  }

  public void lifecycle(Exchange exchange, Signer signer, Target bucket) throws IOException {
    if (exchange.method().equals("GET")) {
      List<PrefixRules.Expiry> rules = settings(bucket).expiries();
      if (rules.isEmpty()) {
        throw new S3Error(
            404, "NoSuchLifecycleConfiguration", "This bucket has no lifecycle rules.");
      }
      new Lifecycle(rules).xml(bucket).write(exchange, 200);
      return;
    }
    boolean isPut = exchange.method().equals("PUT");
    List<PrefixRules.Expiry> rules =
        isPut ? Lifecycle.parse(bucket, CheckedBody.document(exchange, signer)).rules() : List.of();
    change(exchange, signer, new PrefixRules.Change(bucket.text(), null, rules), isPut ? 200 : 204);
  }

  public void cors(Exchange exchange, Signer signer, Target bucket) throws IOException {
    if (exchange.method().equals("GET")) {
      List<CorsRule> rules = settings(bucket).cors();
      if (rules.isEmpty()) {
        throw new S3Error(404, "NoSuchCORSConfiguration", "This bucket has no rules for CORS.");
      }
      CorsConfiguration.xml(rules).write(exchange, 200);
      return;
    }
    boolean isPut = exchange.method().equals("PUT");
    List<CorsRule> rules =
        isPut ? CorsConfiguration.parse(CheckedBody.document(exchange, signer)) : List.of();
    change(exchange, signer, PrefixRules.Change.ofCors(bucket.bucket(), rules), isPut ? 200 : 204);
  }

  public void tags(Exchange exchange, Signer signer, Target bucket) throws IOException {
    if (exchange.method().equals("GET")) {
      Map<String, String> tags = settings(bucket).tags();
      if (tags.isEmpty()) {
        throw new S3Error(404, "NoSuchTagSet", "This bucket has no tags.");
      }
      new Tags(new TreeMap<>(tags)).xml().write(exchange, 200);
      return;
    }
    boolean isPut = exchange.method().equals("PUT");
    Map<String, String> tags =
        isPut ? Tags.ofBucket(CheckedBody.document(exchange, signer)).values() : Map.of();
    change(exchange, signer, PrefixRules.Change.ofTags(bucket.bucket(), tags), isPut ? 200 : 204);
  }

  public void lock(Exchange exchange, Signer signer, Target bucket) throws IOException {
    BucketSettings now = settings(bucket);
    if (exchange.method().equals("GET")) {
      if (!now.lock().enabled()) {
        throw new S3Error(
            404, "ObjectLockConfigurationNotFoundError", "This bucket has no object lock.");
      }
      LockConfiguration.xml(now.lock()).write(exchange, 200);
      return;
    }
    LockRule rule = LockConfiguration.parse(CheckedBody.document(exchange, signer), now.lock());
    if (now.versioning() != Versioning.ENABLED) {
      throw new S3Error(
          409, "InvalidBucketState", "Object lock needs versioning. Enable that first.");
    }
    change(exchange, signer, PrefixRules.Change.ofLock(bucket.bucket(), rule), 200);
  }

  private BucketSettings settings(Target bucket) {
    return control.rules().ofBucket(bucket.bucket());
  }

  private void change(Exchange exchange, Signer signer, PrefixRules.Change change, int status) {
    changes.apply(change);
    exchange.status(status);
    signer.token().ifPresent(token -> control.log(exchange, token, status));
  }
}
