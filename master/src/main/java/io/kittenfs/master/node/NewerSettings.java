package io.kittenfs.master.node;

import com.google.common.collect.Sets;
import io.kittenfs.access.policy.UserPolicy;
import io.kittenfs.master.registry.RegistrySnapshot;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the changes of settings and accounts that an earlier release would misread. */
final class NewerSettings {
  private NewerSettings() {}

  /** Whether a change of the registry must wait for the end of a rolling upgrade. */
  static boolean areAdded(RegistrySnapshot before, RegistrySnapshot after) {
    return (!before.rules().needFormat8() && after.rules().needFormat8())
        || Sets.difference(policiesOf(after), policiesOf(before)).stream()
            .anyMatch(UserPolicy::needsFormat8);
  }

  private static Set<String> policiesOf(RegistrySnapshot snapshot) {
    return Stream.concat(
            snapshot.rules().policies().values().stream(),
            snapshot.tokens().tokens().stream().map(token -> token.account().policy()))
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }
}
