package io.kittenfs.keys;

import io.kittenfs.access.AccountChange;
import io.kittenfs.model.SettingsChange;
import java.util.Optional;
import java.util.function.Consumer;

/** Changes the rules for prefixes. Safe for use by many threads. */
@FunctionalInterface
public interface RuleChanges {
  /**
   * Returns when all live nodes know the change, and every write obeys a quota in it. Fails as a
   * write of {@link KeyOperations} does.
   */
  void apply(SettingsChange change);

  /** Changes users and policies in the same way. Only masters offer that. */
  default Optional<Consumer<AccountChange>> accounts() {
    return Optional.empty();
  }

  /** Stores a person who signs on, which workers offer, too. */
  default void signOn(AccountChange change) {
    accounts().orElseThrow().accept(change);
  }
}
