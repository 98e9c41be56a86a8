package io.kittenfs.master.node;

import com.google.common.collect.Sets;
import io.kittenfs.access.policy.PolicyStatement;
import io.kittenfs.legacy.Misread;
import io.kittenfs.master.registry.RegistrySnapshot;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the changes of settings and accounts that only upgraded nodes obey. */
final class NewerSettings {
  private NewerSettings() {}

  /** Whether a change of the registry must wait for the end of a rolling upgrade. */
  static boolean areAdded(RegistrySnapshot before, RegistrySnapshot after) {
    return (!Misread.settings(before.rules()) && Misread.settings(after.rules()))
        || Sets.difference(policiesOf(after), policiesOf(before)).stream()
            .map(document -> PolicyStatement.read(document.getBytes(StandardCharsets.UTF_8)))
            .anyMatch(Misread::policy);
  }

  private static Set<String> policiesOf(RegistrySnapshot snapshot) {
    return Stream.concat(
            snapshot.rules().policies().values().stream(),
            snapshot.tokens().tokens().stream().map(token -> token.account().policy()))
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }
}
