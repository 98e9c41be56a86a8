package io.kittenfs.store.maintenance;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandLog;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.store.command.WriteRulesCommand;
import io.kittenfs.store.record.BucketRows;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.StoreOptions;

/**
 * Submits new {@link WriteRules} to the log of a store, on its leader. The rules come from the
 * worker's view of the cluster, or arrive with a slot from a store that had newer rules.
 * Thread-safe.
 */
public record RuleUpdates(Database database, CommandLog log, StoreOptions options) {
  /** The rules that this copy obeys. */
  public WriteRules rules() {
    return BucketRows.rules(database.residentRows());
  }

  private long version() {
    return new StoreView(database::get).rulesVersion();
  }

  /**
   * Adopts the rules of the worker's view if they are newer, and returns the version of the store's
   * rules.
   */
  @CanIgnoreReturnValue
  public long catchUp() {
    ClusterSettings known = options.buckets().rules().get();
    if (known.writeRulesVersionForStores() > version()) {
      applyRules(known.writeRulesForStores());
    }
    return version();
  }

  /** Adopts these rules, unless the store has newer ones. */
  public void applyRules(WriteRules rules) {
    log.submitAndWait(WriteRulesCommand.of(rules));
  }
}
