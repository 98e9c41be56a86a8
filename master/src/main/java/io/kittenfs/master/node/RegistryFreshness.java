package io.kittenfs.master.node;

import io.kittenfs.master.membership.MemberDirectory;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.master.membership.Registrar;
import io.kittenfs.master.registry.Registry;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.standby.Election;
import java.util.List;
import java.util.Optional;

/** Finds out whether workers or other masters may have a newer state than this master. */
record RegistryFreshness(
    Registry registry,
    Registrar registrar,
    MemberDirectory directory,
    MasterDirectory files,
    Election election) {
  /**
   * Whether this master may soon receive a newer registry state. A master with an empty registry
   * may be about to copy that of another master. A master without a registry group may have been
   * restored from a backup, which it finds out only when its workers have reported.
   */
  boolean mayReceiveNewerState() {
    RegistrySnapshot now = registry.snapshot();
    return now.isEmpty()
        ? registrar.timeSinceLastJoin().isEmpty()
        : isActingWithoutRegistryGroup(now)
            && directory.facts().members().values().stream().anyMatch(MemberFacts::isPending);
  }

  /** Why a master that has lost its registry has not heard enough workers yet; else empty. */
  Optional<String> whyOutdated() {
    RegistrySnapshot now = registry.snapshot();
    if (files.hasLostCluster(now)) {
      return Optional.of(
          "This server has lost its catalog. Start it with a disk of its store first.");
    }
    List<Integer> silent = now.unreportedWorkers();
    return isActingWithoutRegistryGroup(now)
            && !silent.isEmpty()
            && 2 * silent.size() >= now.workers().size()
        ? Optional.of(
            ("This server has rebuilt its catalog from too few disks, so it may lack the"
                    + " latest tokens and settings. Start the disks %s, or remove those that are"
                    + " gone for good with `kittenfs cluster rm INDEX`.")
                .formatted(silent))
        : Optional.empty();
  }

  private boolean isActingWithoutRegistryGroup(RegistrySnapshot snapshot) {
    return snapshot.registryGroup().isEmpty() && election.isActing();
  }
}
