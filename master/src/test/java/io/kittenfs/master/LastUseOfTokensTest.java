package io.kittenfs.master;

import static io.kittenfs.access.http.GuardedRoutes.SECRET;
import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.cluster.TokenUses;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The master keeps the last day on which any node has seen a token. */
class LastUseOfTokensTest {
  @TempDir private Path data;
  private final FakeClock clock = new FakeClock();

  @RegisterExtension
  final MasterFixture master = new MasterFixture(() -> data, clock, Duration.ZERO).guarded();

  private JsonNode token;

  @BeforeEach
  void createToken() {
    token = create("used");
  }

  private JsonNode create(String name) {
    String wanted = "{\"name\": \"" + name + "\", \"rights\": [\"read\"]}";
    return master.client().sendText("POST", "/tokens", wanted, bearer(SECRET)).json();
  }

  private String lastUse() {
    return master
        .client()
        .send("GET", "/tokens", bearer(SECRET))
        .json()
        .findPath("last_used_on")
        .asText();
  }

  private void report(String day) {
    String body =
        "{\"days\": {\"%s\": \"%s\", \"unknown\": \"2026-05-06\"}}"
            .formatted(token.path("id").asText(), day);
    String node = "Authorization: " + GuardedRoutes.CLUSTER.nodeCredentials();
    assertThat(master.client().sendText("POST", TokenUses.REPORT.path(), body, node).status())
        .isEqualTo(204);
  }

  @Test
  void itSurvivesOtherChangesAndARestart() {
    assertThat(lastUse()).isEmpty();

    master.client().send("GET", "/", bearer(token.path("token").asText()));

    await().untilAsserted(() -> assertThat(lastUse()).isEqualTo("2026-05-06"));
    JsonNode other = create("other");
    master.client().send("DELETE", "/tokens/" + other.path("id").asText(), bearer(SECRET));
    master.restart(data);
    assertThat(lastUse()).isEqualTo("2026-05-06");
  }

  @Test
  void aLateReportChangesNothing() {
    report("2026-05-05");
    report("2026-05-01");

    assertThat(lastUse()).isEqualTo("2026-05-05");
  }

  @Test
  void aWrongClockHidesNoLaterUse() {
    report("2036-01-01");
    assertThat(lastUse()).isEqualTo("2026-05-06");

    clock.move(Duration.ofDays(365));
    report("2027-05-06");
    clock.move(Duration.ofDays(-364));
    report("2026-05-07");

    assertThat(lastUse()).isEqualTo("2026-05-07");
  }
}
