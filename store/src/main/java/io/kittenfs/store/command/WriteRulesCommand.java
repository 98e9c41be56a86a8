package io.kittenfs.store.command;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.store.record.BucketRows;
import io.kittenfs.store.record.EventRows;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replaces the {@link WriteRules} of a store, unless it has this version or a later one.
 *
 * @param buckets the row of each bucket that has rules, as in {@link BucketRows}
 * @param events the row of each bucket that has filters for events, as in {@link EventRows}
 */
public record WriteRulesCommand(
    long version, Map<String, byte[]> buckets, Map<String, byte[]> events)
    implements StoreCommand<Void> {
  /** The command for these rules. */
  public static WriteRulesCommand of(WriteRules rules) {
    return new WriteRulesCommand(
        rules.version(),
        Maps.toMap(rules.buckets(), bucket -> BucketRows.encode(rules, bucket)),
        ImmutableMap.copyOf(Maps.transformValues(rules.events(), EventRows::encode)));
  }

  @Override
  public Void apply(StoreTransaction transaction) {
    if (version > transaction.view().rulesVersion()) {
      transaction.putRules(
          BucketRows.rules(version, new TreeMap<>(buckets))
              .withEvents(
                  version, new TreeMap<>(Maps.transformValues(events, EventRows::filters))));
    }
    return null;
  }
}
