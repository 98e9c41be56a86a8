package io.kittenfs.s3.rules;

import io.kittenfs.access.http.AccessControl;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.model.Key;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.text.PercentEncoding;
import java.time.Instant;
import java.util.Comparator;

/** Tells clients when a lifecycle rule deletes an object. */
public record Expirations(AccessControl control) {
  /** Sets {@code x-amz-expiration} by the rule that comes first, if any applies. */
  public void setHeader(Exchange exchange, Key key, Instant modified) {
    control.rules().of(key.text()).expiries().stream()
        .filter(rule -> rule.enabled() && rule.days() > 0 && key.text().startsWith(rule.prefix()))
        .min(Comparator.comparingInt(LifecycleRule::days))
        .ifPresent(
            rule ->
                exchange.header(
                    "x-amz-expiration",
                    "expiry-date=\"%s\", rule-id=\"%s\""
                        .formatted(
                            Conditions.httpDate(rule.dueFor(modified)),
                            PercentEncoding.encode(rule.id()))));
  }
}
