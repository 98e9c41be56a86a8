package io.kittenfs.master.registry;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.access.Account;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.Credential;
import io.kittenfs.master.registry.settings.ChangeAccounts;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Shared links have limits of their own, and leave tokens and keys their room. */
class RoomForLinksTest {
  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

  private final Random random = new Random(1);
  private final Credential ann = Credential.withoutRights("ann", NOW, random);
  private RegistrySnapshot registry = new RegistryFixture().snapshot();

  private Credential link(Instant time) {
    return Credential.ofLink(Optional.of(ann), "GET", "a", time, time.plusSeconds(60), random);
  }

  private void fill(int links, Instant time) {
    registry =
        registry.with(
            registry
                .tokens()
                .mergedWith(
                    Stream.concat(Stream.of(ann), Stream.generate(() -> link(time)).limit(links))
                        .toList()));
  }

  private void add(Credential token, boolean byUser) {
    registry =
        new ChangeAccounts(AccountChange.of(token).withByUser(byUser), NOW)
            .applyTo(registry)
            .state();
  }

  private void addKeyOfUser() {
    add(Credential.withoutRights("key", NOW, random).with(Account.NONE.withParent(ann.id())), true);
  }

  @Test
  void aUserHasFewerThanTheStore() {
    fill(199, NOW);
    add(link(NOW), true);

    assertThatThrownBy(() -> add(link(NOW), true)).hasMessageContaining("You have 200");
    fill(TokenRow.MAX_LINKS - 201, NOW);
    add(link(NOW), false);
    assertThatThrownBy(() -> add(link(NOW), false)).hasMessageContaining("The store has 1000");
    addKeyOfUser();
  }

  @Test
  void linksThatHaveEndedLeaveRowsForTokens() {
    fill(4_998, NOW.minusSeconds(3600));
    add(link(NOW), true);

    assertThatThrownBy(() -> add(link(NOW), false)).hasMessageContaining("ended lately");
    addKeyOfUser();
  }
}
