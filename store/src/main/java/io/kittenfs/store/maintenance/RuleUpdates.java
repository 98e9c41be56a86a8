package io.kittenfs.store.maintenance;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandLog;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.model.WriteRules;
import io.kittenfs.store.command.EventRulesCommand;
import io.kittenfs.store.command.WriteRulesCommand;
import io.kittenfs.store.record.BucketRows;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.wire.Releases;

/**
 * Brings the {@link WriteRules} into the log of a store that leads. They come from its worker's
 * view, or with a slot from a store that had later ones. Thread-safe.
 */
public record RuleUpdates(Database database, CommandLog log, StoreOptions options) {
  /** The rules that this copy obeys. */
  public WriteRules rules() {
    return BucketRows.rules(database.residentRows());
  }

  private long version() {
    return new StoreView(database::get).writeVersion();
  }

  /** Takes the rules of the view if they are later ones, and returns the store's version. */
  @CanIgnoreReturnValue
  public long catchUp() {
    PrefixRules known = options.buckets().rules().get();
    boolean queuesEvents = options.commonFormat().getAsInt() >= Releases.FORMAT;
    if (known.storeVersion(queuesEvents) > version()) {
      obey(known.forStores(queuesEvents));
    }
    return version();
  }

  /** Takes these rules, unless the store has later ones. */
  public void obey(WriteRules rules) {
    log.submitAndWait(
        rules.events().isEmpty() ? WriteRulesCommand.of(rules) : EventRulesCommand.of(rules));
  }
}
