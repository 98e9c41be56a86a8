package io.kittenfs.access.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.ClusterSecret;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Session;
import io.kittenfs.access.policy.TokenResolver;
import io.kittenfs.model.bucket.ClusterSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A session opens only as it was sealed, and lasts no longer than its parent. */
class SessionsTest {
  private static final Credential PARENT =
      Credential.of(
          Credential.hashOf("parent"),
          "parent",
          List.of(Credential.Right.READ),
          List.of(),
          Instant.EPOCH,
          Optional.of(Instant.ofEpochSecond(2_000)));

  private static Sessions node(ClusterSecret secret, Credential... tokens) {
    return new Sessions(secret, new TokenResolver(Stream.of(tokens), ClusterSettings.NONE));
  }

  private static Credential until(long end) {
    return node(GuardedRoutes.CLUSTER, PARENT)
        .begin(
            Session.Owner.of(PARENT), null, Instant.EPOCH, Duration.ofSeconds(end), new Random(1));
  }

  @Test
  void itEndsWithTheEarlierOfBoth() {
    assertThat(until(1_000).expiresAt()).isEqualTo(Instant.ofEpochSecond(1_000));
    assertThat(until(3_000).expiresAt()).isEqualTo(PARENT.expiresAt());
    assertThat(node(GuardedRoutes.CLUSTER).open(until(1_000).session().token())).isEmpty();
  }

  @Test
  void noChangedOneHasItsSecretKey() {
    Credential made = until(1_000);
    String token = made.session().token();
    Sessions other = node(GuardedRoutes.CLUSTER, PARENT);

    assertThat(other.open(token)).contains(made);
    assertThat(node(GuardedRoutes.CLUSTER.forPurpose("other"), PARENT).open(token)).isEmpty();
    for (int i = 0; i < token.length(); i++) {
      for (String changed :
          List.of(
              token.substring(0, i),
              token.substring(0, i) + (char) (token.charAt(i) ^ 1) + token.substring(i + 1))) {
        assertThat(other.open(changed).map(Credential::secretKey))
            .isNotEqualTo(Optional.of(made.secretKey()));
      }
    }
  }
}
