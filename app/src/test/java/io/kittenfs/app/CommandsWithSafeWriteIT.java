package io.kittenfs.app;

import static io.kittenfs.access.http.GuardedRoutes.SECRET;
import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ObjectArrays;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mv} and {@code mirror} work with safe_write, and {@code rm} knows what that holds. */
class CommandsWithSafeWriteIT {
  private static final String OLD = "?modified_at=2001-01-01T00:00:00Z";
  private static final String THEFT = "--since=2002-01-01T00:00:00Z";

  @AutoClose private static OneMachine cluster;
  private static String token;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    cluster = new OneMachine(directory, Optional.of(SECRET));
    token =
        cluster
            .send("POST", "/tokens", "{\"name\": \"job\", \"rights\": [\"read\", \"safe_write\"]}")
            .json()
            .path("token")
            .asText();
  }

  @BeforeEach
  void clear() {
    cluster.clear();
  }

  private static void putAsJob(String key, String value) {
    assertThat(cluster.client().sendText("PUT", "/kv/" + key, value, bearer(token)).status())
        .isBetween(200, 201);
  }

  private static int asAdmin(String... arguments) {
    return cluster.run(Map.of("KITTEN_TOKEN", SECRET), arguments);
  }

  private static int mirror(String... flags) {
    String url = "http://localhost:" + cluster.client().port();
    return cluster.run(
        Map.of("KITTEN_TOKEN", SECRET, "KITTEN_TO_URL", url, "KITTEN_TO_TOKEN", token),
        ObjectArrays.concat(new String[] {"mirror", "kv:from/", "kv:to/"}, flags, String.class));
  }

  private static JsonNode entry(String key) {
    return cluster.send("GET", "/kv?prefix=" + key, "").json().path("keys").path(0);
  }

  @Test
  void aMovedValueKeepsItsExpiryButIsNotDatedBack() {
    cluster.send("PUT", "/kv/dump.part" + OLD + "&expires_at=2999-01-01T00:00:00Z", "dump");
    assertThat(cluster.run(Map.of("KITTEN_TOKEN", token), "mv", "kv:dump.part", "kv:dump.sql"))
        .as(cluster::messages)
        .isZero();
    assertThat(entry("dump.part").isMissingNode()).isTrue();
    assertThat(entry("dump.sql").path("expires_at").asText()).startsWith("2999");
    assertThat(entry("dump.sql").path("modified_at").asText()).doesNotStartWith("2001");
  }

  @Test
  void aMirrorRunsAgainAndAgain() {
    cluster.send("PUT", "/kv/from/old" + OLD + "&ttl=1d", "old");
    for (int run = 0; run < 4; run++) {
      cluster.put("from/" + run, "value");
      assertThat(mirror()).as(cluster::messages).isZero();
      assertThat(cluster.get("to/" + run)).isEqualTo("value");
    }
    cluster.put("from/0", "changed");
    cluster.send("DELETE", "/kv/from/1", "");
    assertThat(mirror("--delete")).as(cluster::messages).isZero();
    assertThat(cluster.messages()).startsWith("1 copied, 1 deleted");
    assertThat(mirror("--delete", "--reset")).as(cluster::messages).isZero();
    assertThat(cluster.messages()).startsWith("0 copied, 0 deleted");
  }

  @Test
  void aMirrorCopiesEachChangeOfAKey() {
    for (String value : new String[] {"one", "two", "three"}) {
      cluster.put("from/key", value);
      assertThat(mirror()).as(cluster::messages).isZero();
      assertThat(cluster.get("to/key")).isEqualTo(value);
    }
  }

  @Test
  void aValueBesideAHeldOneComesBack() {
    putAsJob("b/key", "one");
    putAsJob("b/key", "two");
    assertThat(asAdmin("rm", THEFT, "--yes", "kv:b/")).isZero();
    assertThat(asAdmin("undo", "kv:b/")).isZero();
    assertThat(cluster.get("b/key")).isEqualTo("two");
  }

  @Test
  void shareTellsHowLongAUrlReallyWorks() {
    cluster.put("open/key", "value");
    String brief =
        cluster
            .send(
                "POST", "/tokens", "{\"name\": \"brief\", \"rights\": [\"read\"], \"ttl\": \"1h\"}")
            .json()
            .path("token")
            .asText();
    assertThat(cluster.run(Map.of("KITTEN_TOKEN", brief), "share", "--for=30d", "kv:open/key"))
        .isZero();
    assertThat(cluster.messages()).contains("when your token expires");
    assertThat(asAdmin("public", "kv:open/")).isZero();
    assertThat(cluster.run("share", "kv:open/key")).as(cluster::messages).isZero();
    assertThat(cluster.messages()).startsWith("This object is public");
  }

  @Test
  void onlyHeldValuesAreCountedAsHeld() {
    cluster.put("b/kept", "one");
    cluster.put("b/kept", "two");
    assertThat(asAdmin("rm", "--held", "kv:b/")).isEqualTo(3);
    assertThat(cluster.messages()).contains("Nothing is held");
    putAsJob("b/held", "three");
    putAsJob("b/held", "four");
    assertThat(cluster.send("DELETE", "/kv?prefix=b/&held&dry_run", "").json())
        .hasToString("{\"keys\":1,\"bytes\":5}");
  }

  @Test
  void deletingWhatIsNewLeavesTheHeldValueFromBefore() {
    cluster.send("PUT", "/kv/b/old" + OLD, "original");
    putAsJob("b/old", "junk");
    putAsJob("b/new", "junk");
    putAsJob("b/new", "more junk");
    assertThat(asAdmin("rm", THEFT, "--forever", "--yes", "kv:b/")).isZero();
    assertThat(asAdmin("undo", "kv:b/")).isZero();
    assertThat(cluster.messages()).startsWith("Restored 1 object.");
    assertThat(cluster.get("b/old")).isEqualTo("original");
  }
}
