package io.kittenfs.store.command;

import io.kittenfs.model.Key;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.event.EventFilter;
import io.kittenfs.store.record.EventRows;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Replaces the store's write rules, including the filters that select webhook events. Wraps a
 * {@link WriteRulesCommand}, which carries all rules except those filters.
 *
 * @param buckets the names of all buckets that have filters
 * @param rows their filters, in the same order
 * @param others a {@link WriteRulesCommand} with the other rules
 */
public record EventRulesCommand(List<Key> buckets, List<byte[]> rows, StoreCommand<Void> others)
    implements StoreCommand<Void> {
  /** The command for these rules. */
  public static EventRulesCommand of(WriteRules rules) {
    return new EventRulesCommand(
        rules.events().keySet().stream().map(Key::of).toList(),
        rules.events().values().stream().map(EventRows::encode).toList(),
        WriteRulesCommand.of(rules));
  }

  @Override
  public Void apply(StoreTransaction transaction) {
    SortedMap<String, List<EventFilter>> filters = new TreeMap<>();
    for (int i = 0; i < buckets.size(); i++) {
      filters.put(buckets.get(i).text(), EventRows.filters(rows.get(i)));
    }
    ((WriteRulesCommand) others).apply(transaction, filters);
    return null;
  }
}
