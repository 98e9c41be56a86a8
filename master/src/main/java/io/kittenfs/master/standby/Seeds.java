package io.kittenfs.master.standby;

import io.kittenfs.master.registry.RegistrySnapshot;
import java.util.List;

/**
 * The URL of this master, and those of its {@code --join}.
 *
 * @param urls sorted, so that all machines agree on the first
 */
public record Seeds(String self, List<String> urls) {
  /** The master that founds the cluster if there is none; null if this one only joins a cluster. */
  String founder() {
    return urls.contains(self) ? urls.get(0) : null;
  }

  /**
   * Whether this master should be the acting one when the registry lists no masters: it was started
   * without {@code --join}, or it is in its own list and already knows a cluster.
   */
  boolean actsAlone(RegistrySnapshot snapshot) {
    return urls.isEmpty() || (founder() != null && snapshot.view().cluster() != null);
  }

  /** Whether a registry names this master as the acting one, or belongs to it alone. */
  boolean isActingAccordingTo(RegistrySnapshot snapshot) {
    return snapshot
        .masters()
        .map(masters -> masters.acting().equals(self))
        .orElseGet(() -> actsAlone(snapshot));
  }
}
