package io.kittenfs.s3.rules;

import io.kittenfs.access.http.AccessControl;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.keys.DueRemovals;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.Key;
import io.kittenfs.text.PercentEncoding;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** Reports to clients, in a response header, when a lifecycle rule will delete an object. */
public record Expirations(AccessControl control) {
  /**
   * Sets {@code x-amz-expiration} by the rule that comes first, if any applies.
   *
   * @param arrival when the value came to its key
   * @param value empty if it is unknown, so that rules by tags or size are left out
   */
  public void setHeader(Exchange exchange, Key key, Instant arrival, Optional<ValueInfo> value) {
    control.rules().of(key.text()).lifecycleRules().stream()
        .filter(
            rule -> rule.isActive() && rule.deletesKeys() && key.text().startsWith(rule.prefix()))
        .filter(
            rule ->
                !rule.filtersByTagsOrSize()
                    || value
                        .filter(
                            it ->
                                rule.appliesToSize(it.size())
                                    && DueRemovals.hasTags(rule, it.fields().tags()))
                        .isPresent())
        .min(Comparator.comparing(rule -> rule.expiryOfValue(arrival)))
        .ifPresent(
            rule ->
                exchange.header(
                    "x-amz-expiration",
                    "expiry-date=\"%s\", rule-id=\"%s\""
                        .formatted(
                            Conditions.httpDate(rule.expiryOfValue(arrival)),
                            PercentEncoding.encode(rule.id()))));
  }
}
