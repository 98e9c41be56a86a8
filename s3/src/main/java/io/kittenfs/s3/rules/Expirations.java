package io.kittenfs.s3.rules;

import io.kittenfs.access.http.AccessControl;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.keys.DueRemovals;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.text.PercentEncoding;
import java.time.Instant;

/** Reports to clients, in a response header, when a lifecycle rule will delete an object. */
public record Expirations(AccessControl control) {
  /**
   * Sets {@code x-amz-expiration} by {@link DueRemovals#firstRuleToDelete}.
   *
   * @param arrival when the value came to its key
   * @param size negative if it is unknown
   */
  public void setHeader(
      Exchange exchange, Key key, Instant arrival, RepresentationFields fields, long size) {
    DueRemovals.firstRuleToDelete(control.rules(), key, arrival, fields, size)
        .ifPresent(rule ->
            exchange.header(
                "x-amz-expiration",
                "expiry-date=\"%s\", rule-id=\"%s\""
                    .formatted(
                        Conditions.httpDate(rule.expiryOfValue(arrival)),
                        PercentEncoding.encode(rule.id()))));
  }
}
