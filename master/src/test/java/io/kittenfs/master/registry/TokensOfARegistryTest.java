package io.kittenfs.master.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.access.Session;
import io.kittenfs.error.Refusal;
import io.kittenfs.fixture.Effort;
import io.kittenfs.master.registry.settings.CreateToken;
import io.kittenfs.master.registry.settings.DeleteToken;
import io.kittenfs.wire.cluster.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TokensOfARegistryTest {
  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

  private final RegistryFixture master = new RegistryFixture();
  private final FakeMember worker = new FakeMember("http://a:1");

  private static Credential token(int number, Instant made, Optional<Duration> ttl) {
    return Credential.of(
        Hashing.sha256().hashInt(number),
        "token-" + number,
        List.of(Right.READ),
        List.of(),
        made,
        ttl.map(made::plus));
  }

  private static Credential token(int number) {
    return token(number, NOW, Optional.empty());
  }

  private List<String> names() {
    return master.view().tokens().stream()
        .filter(token -> !token.wasDeleted())
        .map(Credential::name)
        .toList();
  }

  private static Credential logout(int number, Instant time) {
    Session.Keys keys =
        new Session.Keys(
            Session.Kind.TOKEN, Session.ACCESS_KEY_PREFIX + number, "secret", "token", false);
    return token(1, time, Optional.of(Session.MAX_DURATION))
        .forSession(keys)
        .tombstoneOfSession(time);
  }

  @Test
  void logoutsAreLimitedAndForgottenSoonAfterTheirSessions() {
    TokenRow row =
        new TokenRow(
                IntStream.range(0, TokenRow.MAX_ENDED_SESSIONS)
                    .mapToObj(i -> logout(i, NOW))
                    .toList(),
                Map.of())
            .with(token(1));
    Credential soon = logout(-1, NOW.plus(Duration.ofDays(1)));
    Credential later = logout(-2, NOW.plus(Duration.ofDays(2)));

    assertThatThrownBy(() -> row.withEndedSession(soon)).hasMessageContaining("too many logouts");
    assertThat(row.withEndedSession(later).tokens()).containsExactly(token(1), later);
  }

  @Test
  void workersLearnOfATokenByTheVersionOfTheirView() {
    worker.register(master);
    long before = master.view().version();
    master.apply(new CreateToken(token(1)));
    assertThat(master.view().version()).isGreaterThan(before);
    worker.register(master);
    assertThat(worker.view.tokens()).containsExactly(token(1));
    assertThat(worker.isKnownTo(master)).isTrue();
  }

  @Test
  void aTokenThatSomebodyKnowsAsDeletedStaysDeleted() {
    master.apply(new CreateToken(token(1)));
    master.apply(new CreateToken(token(2)));
    worker.register(master);
    ClusterView old = worker.view;
    master.apply(new DeleteToken(token(1).id(), NOW));
    FakeMember other = new FakeMember("http://b:2");
    other.register(master);

    worker.view = old;
    worker.register(master);
    assertThat(names()).containsExactly("token-2");

    master.loseDisk();
    worker.view = old;
    worker.register(master);
    assertThat(names()).containsExactlyInAnyOrder("token-1", "token-2");
    other.register(master);
    assertThat(names()).containsExactly("token-2");
  }

  /**
   * Tokens come and go for years, while workers keep views of any age. Whichever of them report
   * first to a master that has lost its disk, it ends with the tokens of the newest view.
   */
  @Test
  void noViewBringsADeletedTokenBack() {
    Random random = new Random(Effort.seed());
    worker.register(master);
    List<ClusterView> views = new ArrayList<>();
    List<Credential> valid = new ArrayList<>();
    Instant today = NOW;
    for (int step = 0; step < Effort.times(150); step++) {
      today = today.plus(Duration.ofDays(random.nextInt(40)));
      // The clock is sometimes wrong by a year.
      Instant clock =
          today.plus(Duration.ofDays(random.nextInt(12) == 0 ? random.nextInt(-400, 400) : 0));
      if (random.nextInt(8) >= valid.size()) {
        valid.add(token(step, clock, Optional.empty()));
        master.apply(new CreateToken(valid.get(valid.size() - 1)));
      } else {
        master.apply(new DeleteToken(valid.remove(random.nextInt(valid.size())).id(), clock));
      }
      views.add(master.view());
      if (random.nextInt(4) == 0) {
        master.loseDisk();
      }
      ClusterView old = views.get(random.nextInt(views.size()));
      for (ClusterView view : List.of(old, old, views.get(views.size() - 1), old)) {
        worker.view = view;
        worker.restart();
        worker.register(master);
      }
      assertThat(names())
          .as("step %d of seed %d", step, Effort.seed())
          .containsExactlyInAnyOrderElementsOf(valid.stream().map(Credential::name).toList());
    }
  }

  @Test
  void aTokenFromAnOutdatedMasterStaysBesideTheNewerOnes() {
    worker.register(master);
    master.apply(new CreateToken(token(1)));
    ClusterView old = master.view();
    master.apply(new DeleteToken(token(1).id(), NOW));
    master.apply(new CreateToken(token(2, NOW.plus(Duration.ofDays(92)), Optional.empty())));
    ClusterView newest = master.view();

    master.loseDisk();
    worker.view = old;
    worker.register(master);
    master.apply(new CreateToken(token(3, NOW.plus(Duration.ofDays(200)), Optional.empty())));
    worker.view = newest;
    worker.register(master);

    assertThat(names()).containsExactly("token-2", "token-3");
  }

  @Test
  void aNodeThatKnowsNoTokensTakesNoneAway() {
    worker.register(master);
    master.apply(new CreateToken(token(1)));
    ClusterView now = master.view();
    worker.view =
        new ClusterView(
            now.cluster(), now.version() + 5, now.nextIndex(), now.members(), now.slots());
    worker.register(master);
    assertThat(names()).containsExactly("token-1");
  }

  @Test
  void thereIsABoundAndExpiredTokensDoNotCount() {
    master.apply(new CreateToken(token(0, NOW, Optional.of(Duration.ofDays(1)))));
    worker.register(master);
    ClusterView now = master.view();
    worker.view =
        new ClusterView(
            now.cluster(),
            now.version(),
            now.nextIndex(),
            now.members(),
            now.slots(),
            now.groups(),
            now.replicas(),
            IntStream.range(1, TokenRow.MAX_TOKENS).mapToObj(number -> token(number)).toList(),
            null,
            null);
    worker.register(master);
    assertThatThrownBy(() -> master.apply(new CreateToken(token(-1)))).isInstanceOf(Refusal.class);

    master.apply(new CreateToken(token(-1, NOW.plus(Duration.ofDays(2)), Optional.empty())));
    assertThat(names()).contains("token-0", "token--1");
    master.apply(new DeleteToken(token(1).id(), NOW));
    master.apply(new CreateToken(token(-2, NOW.plus(Duration.ofDays(40)), Optional.empty())));
    assertThat(names()).doesNotContain("token-0");
  }
}
