package io.kittenfs.store.command;

import io.kittenfs.model.Key;
import io.kittenfs.model.Quota;
import io.kittenfs.model.WriteRules;
import io.kittenfs.store.record.BucketRows;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Replaces the {@link WriteRules} of a store, unless it has this version or a later one.
 *
 * @param buckets the names of all that have a quota
 * @param quotas their rows, in the same order
 */
public record WriteRulesCommand(long version, List<Key> buckets, List<byte[]> quotas)
    implements StoreCommand<Void> {
  /** The command for these rules. */
  public static WriteRulesCommand of(WriteRules rules) {
    return new WriteRulesCommand(
        rules.version(),
        rules.quotas().keySet().stream().map(Key::of).toList(),
        rules.quotas().values().stream().map(BucketRows::encode).toList());
  }

  @Override
  public Void apply(StoreTransaction transaction) {
    if (version > transaction.view().writeVersion()) {
      SortedMap<String, Quota> byBucket = new TreeMap<>();
      for (int i = 0; i < buckets.size(); i++) {
        byBucket.put(buckets.get(i).text(), BucketRows.quota(quotas.get(i)));
      }
      transaction.putRules(new WriteRules(version, byBucket));
    }
    return null;
  }
}
