package io.kittenfs.master.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.access.Account;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Person;
import io.kittenfs.master.registry.settings.ChangeAccounts;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** People who sign on leave room for an admin's tokens, and idle ones make room for others. */
class RoomForPeopleTest {
  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
  private static final Instant LATER = NOW.plus(Duration.ofDays(10));

  private final Random random = new Random(1);
  private RegistrySnapshot registry = new RegistryFixture().snapshot();

  private Credential person(String name, Instant time) {
    return Credential.ofPerson(
        name,
        new Person("provider", name, "policy", List.of(), time.getEpochSecond()),
        time,
        random);
  }

  private void signOn(String name, Instant time) {
    registry =
        new ChangeAccounts(AccountChange.of(person(name, time)).withByUser(true), time)
            .applyTo(registry)
            .state();
  }

  @Test
  void onlyAPersonWithoutKeysAndRecentUseIsForgotten() {
    Credential withKey = person("with key", NOW);
    Credential active = person("active", NOW);
    Credential disabled = person("disabled", NOW);
    List<Credential> all =
        new ArrayList<>(
            List.of(
                withKey,
                active,
                person("idle", NOW),
                disabled.with(disabled.account().withStatus(true, true)),
                Credential.withoutRights("key", NOW, random)
                    .with(Account.NONE.withParent(withKey.id()))));
    while (all.size() < TokenRow.MAX_TOKENS / 4 * 3) {
      all.add(Credential.withoutRights("token", NOW, random));
    }
    LocalDate today = LocalDate.ofInstant(LATER, ZoneOffset.UTC);
    registry =
        registry.with(
            registry
                .tokens()
                .mergedWith(all)
                .withLastUses(Map.of(active.id(), today.minusDays(7)), today));

    assertThatThrownBy(() -> signOn("early", NOW)).hasMessageContaining("too many");
    signOn("new", LATER);
    assertThatThrownBy(() -> signOn("another", LATER)).hasMessageContaining("too many");
    assertThat(registry.tokens().tokens())
        .filteredOn(Credential::wasDeleted)
        .map(Credential::name)
        .containsExactly("idle");
  }
}
