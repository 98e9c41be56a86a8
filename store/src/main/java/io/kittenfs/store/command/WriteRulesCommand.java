package io.kittenfs.store.command;

import io.kittenfs.model.Key;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.event.EventFilter;
import io.kittenfs.store.record.BucketRows;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Replaces the {@link WriteRules} of a store, unless it has this version or a later one.
 *
 * @param buckets the names of all buckets that have rules
 * @param rows their rules, in the same order
 */
public record WriteRulesCommand(long version, List<Key> buckets, List<byte[]> rows)
    implements StoreCommand<Void> {
  /** The command for these rules, without their filters for events. */
  public static WriteRulesCommand of(WriteRules rules) {
    return new WriteRulesCommand(
        rules.version(),
        rules.buckets().stream().map(Key::of).toList(),
        rules.buckets().stream().map(bucket -> BucketRows.encode(rules, bucket)).toList());
  }

  @Override
  public Void apply(StoreTransaction transaction) {
    apply(transaction, new TreeMap<>());
    return null;
  }

  void apply(StoreTransaction transaction, SortedMap<String, List<EventFilter>> events) {
    if (version > transaction.view().rulesVersion()) {
      SortedMap<String, byte[]> byBucket = new TreeMap<>();
      for (int i = 0; i < buckets.size(); i++) {
        byBucket.put(buckets.get(i).text(), rows.get(i));
      }
      transaction.putRules(BucketRows.rules(version, byBucket).withEvents(version, events));
    }
  }
}
