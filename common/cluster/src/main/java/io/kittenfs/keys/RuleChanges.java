package io.kittenfs.keys;

import io.kittenfs.model.SettingsChange;

/** Changes the rules for prefixes. Safe for use by many threads. */
@FunctionalInterface
public interface RuleChanges {
  /**
   * Returns when all live nodes know the change, and every write obeys a quota in it. Fails as a
   * write of {@link KeyOperations} does.
   */
  void apply(SettingsChange change);
}
