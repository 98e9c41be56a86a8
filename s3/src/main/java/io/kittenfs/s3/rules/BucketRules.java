package io.kittenfs.s3.rules;

import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.model.AccessToken.Right;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.model.PublicPrefixes;
import io.kittenfs.s3.body.CheckedBody;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Signer;
import io.kittenfs.s3.protocol.Target;
import java.io.IOException;
import java.util.List;

/**
 * Reads and changes the policy and the lifecycle of a bucket, which are rules of the cluster. Safe
 * for use by many threads.
 */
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
      PublicPrefixes open = control.rules().open().within(bucket.text());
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
      List<PrefixRules.Expiry> rules = control.rules().expiriesWithin(bucket.text());
      if (rules.isEmpty()) {
        throw new S3Error(
            404, "NoSuchLifecycleConfiguration", "This bucket has no lifecycle rules.");
      }
      Lifecycle.of(rules).xml(bucket).write(exchange, 200);
      return;
    }
    boolean isPut = exchange.method().equals("PUT");
    List<PrefixRules.Expiry> rules =
        isPut
            ? Lifecycle.parse(bucket, CheckedBody.document(exchange, signer)).onlyExpirations()
            : List.of();
    change(exchange, signer, new PrefixRules.Change(bucket.text(), null, rules), isPut ? 200 : 204);
  }

  private void change(Exchange exchange, Signer signer, PrefixRules.Change change, int status) {
    changes.apply(change);
    exchange.status(status);
    signer.token().ifPresent(token -> control.log(exchange, token, status));
  }

  /** Removes the rules of a bucket, if it has any. That needs the admin right. */
  public void removeAll(Signer signer, Target bucket) {
    PrefixRules now = control.rules();
    if (now.open().hasAnyWithin(bucket.text()) || !now.expiriesWithin(bucket.text()).isEmpty()) {
      signer.token().ifPresent(token -> control.require(token, Right.ADMIN));
      changes.apply(new PrefixRules.Change(bucket.text(), PublicPrefixes.NONE, List.of()));
    }
  }
}
