package io.kittenfs.master.registry.settings;

import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.registry.TokenRow;
import java.time.LocalDate;
import java.util.Map;

/**
 * Saves the last days on which tokens were used. Answers whether anything was new.
 *
 * @param days the last day of use, by the id of the token; unknown tokens are ignored
 * @param today later days are capped at this one, so that a wrong clock cannot hide later uses
 */
public record RecordTokenUses(Map<String, LocalDate> days, LocalDate today)
    implements RegistryCommand<Boolean> {

  /**
   * Whether this command would change the registry. When several nodes report the same day for a
   * token, only the first report does.
   */
  public boolean changes(RegistrySnapshot snapshot) {
    return applyTo(snapshot).answer();
  }

  @Override
  public Applied<Boolean> applyTo(RegistrySnapshot snapshot) {
    TokenRow after = snapshot.tokens().withLastUses(days, today);
    return snapshot.with(after).answer(!after.equals(snapshot.tokens()));
  }
}
