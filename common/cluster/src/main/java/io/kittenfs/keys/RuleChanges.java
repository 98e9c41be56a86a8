package io.kittenfs.keys;

import io.kittenfs.access.AccountChange;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.wire.UpgradeGate;
import java.util.Optional;
import java.util.function.Consumer;

/** Changes the settings of buckets and prefixes, and accounts. Safe for use by many threads. */
@FunctionalInterface
public interface RuleChanges {
  /**
   * Applies a change of settings. Returns once all live nodes know the change and, if it sets a
   * quota, once every write obeys that quota. Fails as a write of {@link KeyOperations} does.
   */
  void apply(SettingsChange change);

  /** The gate of this node's cluster. It is open for a store on one node. */
  default UpgradeGate upgrade() {
    return UpgradeGate.OPEN;
  }

  /**
   * Applies changes of users and policies, as {@link #apply} does for settings. Present only on
   * masters.
   */
  default Optional<Consumer<AccountChange>> accounts() {
    return Optional.empty();
  }

  /**
   * Stores the account of a person who signs on. Unlike {@link #accounts}, this also works on
   * workers.
   */
  default void signOn(AccountChange change) {
    accounts().orElseThrow().accept(change);
  }
}
