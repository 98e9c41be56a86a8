package io.kittenfs.master.registry.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.Credential;
import io.kittenfs.master.registry.RegistryRows;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.bucket.ClusterSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** No backup brings back a token that the cluster or a later backup knows as deleted. */
class RestoreSettingsTest {
  private static final RegistrySnapshot EMPTY =
      new RegistryRows().read(new TreeMap<>(Arrays::compareUnsigned));
  private static final Instant SAVED = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant A_YEAR_LATER = SAVED.plus(Duration.ofDays(365));
  private static final Credential KEPT = token("kept", SAVED);
  private static final Credential STOLEN = token("stolen", SAVED);

  private static Credential token(String name, Instant time) {
    return Credential.of(
        Credential.hashOf(name),
        name,
        List.of(Credential.Right.READ),
        List.of(),
        time,
        Optional.empty());
  }

  private static RegistrySnapshot restored(
      RegistrySnapshot now, Instant time, Credential... tokens) {
    RestoreSettings.SavedTokens saved =
        new RestoreSettings.SavedTokens(new UUID(1, 2), SAVED, List.of(tokens));
    return new RestoreSettings(saved, ClusterSettings.NONE, true, true, time).applyTo(now).state();
  }

  private static List<String> valid(RegistrySnapshot now) {
    return now.tokens().tokens().stream()
        .filter(token -> !token.wasDeleted())
        .map(Credential::name)
        .toList();
  }

  @Test
  void evenIfItsTombstoneIsGone() {
    RegistrySnapshot now = restored(EMPTY, SAVED, KEPT, STOLEN);
    now = new DeleteToken(STOLEN.id(), SAVED).applyTo(now).state();
    now = new CreateToken(token("new", A_YEAR_LATER)).applyTo(now).state();
    assertThat(now.tokens().tokens()).hasSize(2);

    assertThat(valid(restored(now, A_YEAR_LATER, KEPT, STOLEN))).containsExactly("kept", "new");
    assertThat(valid(restored(EMPTY, A_YEAR_LATER, KEPT, STOLEN))).hasSize(2);
  }

  @Test
  void inWhicheverOrderBackupsAreRestored() {
    Credential deleted = STOLEN.tombstone(A_YEAR_LATER);
    assertThat(valid(restored(restored(EMPTY, SAVED, STOLEN), SAVED, deleted))).isEmpty();
    assertThat(valid(restored(restored(EMPTY, SAVED, deleted), SAVED, STOLEN))).isEmpty();
  }
}
