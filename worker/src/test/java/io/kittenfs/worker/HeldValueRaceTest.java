package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.SideBySide;
import io.kittenfs.http.Reply;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code PUT /kv:held} tells its outcome, even if another request changes the key meanwhile. */
class HeldValueRaceTest extends OnSharedWorkers {
  private static final int ROUNDS = 40;

  @ParameterizedTest
  @ValueSource(strings = {"PUT", "DELETE"})
  void theValueIsHeldOnlyAfterASuccess(String rival) {
    for (int round = 0; round < ROUNDS; round++) {
      String key = rival + round;
      SideBySide.forEach(
          List.<Runnable>of(() -> hold(key), () -> change(rival, key)), Runnable::run);
    }
  }

  private void hold(String key) {
    Reply reply = client.sendText("PUT", "/kv:held/" + key, "held");
    assertThat(reply.status()).as(reply.text()).isIn(204, 409, 412);
    assertThat(client.send("GET", "/kv:held/" + key).status())
        .isEqualTo(reply.status() == 204 ? 200 : 404);
  }

  private void change(String method, String key) {
    for (int i = 0; i < 3; i++) {
      Reply reply = client.sendText(method, "/kv/" + key, method.equals("PUT") ? "other" : "");
      assertThat(reply.status()).isIn(200, 201, 204, 404);
    }
  }
}
