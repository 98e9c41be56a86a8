package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.client.KittenClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands and the Java client show the history of keys, and go back in it. */
class VersionCommandsTest {
  @TempDir private Path data;

  private static String run(OneMachine machine, String... arguments) {
    assertThat(machine.run(arguments)).as(machine::messages).isZero();
    return machine.out();
  }

  private static KittenClient client(OneMachine machine) {
    return KittenClient.at("http://localhost:" + machine.port()).build();
  }

  private static List<VersionEntry> history(OneMachine machine) {
    try (KittenClient client = client(machine)) {
      return ImmutableList.copyOf(client.listVersions("box/"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--dry-run=false", "--exclude=*.tmp"})
  void aFolderIsListedCopiedAndPutBackAsItWas(String flag) throws IOException {
    try (OneMachine machine = new OneMachine(data.resolve("store"))) {
      machine.put("box/from-before", "older than the setting");
      run(machine, "bucket", "set", "box", "--versions");
      machine.put("box/dir/large", "l".repeat(100_000));
      machine.put("box/same", "stays");
      String tuesday = Owner.now();
      for (String key : List.of("box/from-before", "box/dir/large", "box/dir/large", "box/new")) {
        machine.put(key, "garbage");
      }
      run(machine, "rm", "kv:box/dir/large");
      String wednesday = Owner.now();

      assertThat(run(machine, "ls", "-r", "--at", tuesday, "kv:box/"))
          .contains("from-before", "dir/large", "same")
          .doesNotContain("new");
      run(machine, "cp", "--at", tuesday, "kv:box/", data.resolve("copy").toString());
      assertThat(data.resolve("copy/dir/large")).hasSize(100_000);
      run(machine, "cp", "--at", tuesday, "kv:box/", "kv:other/");
      assertThat(machine.get("other/from-before")).isEqualTo("older than the setting");

      run(machine, "undo", flag, "--at", tuesday, "kv:box/");
      assertThat(machine.messages()).contains("Restored 2 objects, and deleted 1");
      assertThat(machine.get("box/dir/large")).hasSize(100_000);
      assertThat(machine.run("stat", "kv:box/new")).isEqualTo(3);

      run(machine, "undo", flag, "--at", wednesday, "kv:box/");
      assertThat(machine.get("box/new")).isEqualTo("garbage");
      assertThat(machine.run("stat", "kv:box/dir/large")).isEqualTo(3);
    }
  }

  @Test
  void aValueThatIsNoLongerKeptIsNoSuccess() throws IOException {
    try (OneMachine machine = new OneMachine(data)) {
      machine.put("box/a", "first");
      String then = Owner.now();
      machine.put("box/a", "second");
      machine.put("box/a", "third");

      assertThat(machine.run("undo", "--at", then, "kv:box/")).isEqualTo(1);
      assertThat(machine.get("box/a")).isEqualTo("third");
      assertThat(machine.run("ls", "--at", then, "kv:box/")).isEqualTo(1);
    }
  }

  @Test
  void oneVersionIsReadAndRestored() throws IOException {
    try (OneMachine machine = new OneMachine(data);
        KittenClient client = client(machine)) {
      run(machine, "bucket", "create", "box", "--keep-versions", "30d");
      List.of("first", "second", "third").forEach(text -> machine.put("box/a", text));
      String first = history(machine).get(2).version();

      assertThat(run(machine, "ls", "--versions", "kv:box/")).contains(first + "  old");
      assertThat(client.getVersion("box/a", first).orElseThrow().text()).isEqualTo("first");
      run(machine, "undo", "--version-id", first, "kv:box/a");
      assertThat(machine.get("box/a")).isEqualTo("first");
      assertThat(history(machine)).hasSize(4);

      run(machine, "rm", "kv:box/a");
      assertThat(machine.run("bucket", "rm", "box")).isEqualTo(1);
      run(machine, "rm", "--forever", "--yes", "kv:box/");
      assertThat(client.getVersion("box/a", first)).isEmpty();
      run(machine, "bucket", "rm", "box");
    }
  }

  @Test
  void aBackupHasTheVersionsWithTheirIds() throws IOException {
    String full = data.resolve("full.tar").toString();
    String later = data.resolve("later.tar").toString();
    List<VersionEntry> saved;
    try (OneMachine machine = new OneMachine(data.resolve("first"))) {
      machine.put("box/a", "null");
      run(machine, "bucket", "set", "box", "--versions");
      machine.put("box/a", "l".repeat(100_000));
      machine.put("box/gone", "first");
      run(machine, "backup", full);
      run(machine, "mv", "kv:box/gone", "kv:box/a");
      run(machine, "backup", "--since", full, later);
      saved = history(machine);
    }
    try (OneMachine machine = new OneMachine(data.resolve("second"))) {
      for (int round = 0; round < 2; round++) {
        run(machine, "restore", full, later);

        assertThat(history(machine))
            .usingRecursiveFieldByFieldElementComparatorIgnoringFields("value.etag")
            .hasSize(5)
            .containsExactlyElementsOf(saved);
      }
      assertThat(run(machine, "bucket", "info", "box")).contains("enabled");
    }
  }

  @Test
  void onlyAnAdminSeesTokensAndReadsWhatUndoKeeps() throws IOException {
    try (OneMachine machine = new OneMachine(data, Optional.of(GuardedRoutes.SECRET))) {
      String app =
          GuardedRoutes.bearer(
              machine
                  .send("POST", "/tokens", "{\"name\": \"app\", \"rights\": [\"read\", \"write\"]}")
                  .json()
                  .path("token")
                  .asText());
      machine.send("PUT", "/kv:public?prefix=box/&list=true", "");
      machine.put("box/a", "salaries");
      machine.client().send("DELETE", "/kv/box/a", app);

      JsonNode kept = machine.send("GET", "/kv:versions/box/a", "").json().at("/versions/0");
      String target = "/kv:versions/box/a?version=" + kept.path("version").asText();
      assertThat(kept.path("ended_by").asText()).startsWith("app");
      assertThat(machine.send("GET", target, "").text()).isEqualTo("salaries");
      assertThat(machine.client().send("GET", "/kv:versions/box/a", app).text())
          .contains("\"undo\"")
          .doesNotContain("_by");
      assertThat(machine.client().send("GET", target, app).status()).isEqualTo(404);
      assertThat(
              machine
                  .client()
                  .send("PUT", "/kv:buckets/box/versions?versioning=enabled", app)
                  .status())
          .isEqualTo(403);

      machine.send("PUT", "/kv:buckets/box/versions?versioning=enabled", "");
      machine.put("box/b", "salaries");
      machine.put("box/b", "public");
      String old =
          machine.send("GET", "/kv:versions/box/b", "").json().at("/versions/1/version").asText();
      for (String open :
          List.of(
              "/kv:versions/box/b?version=",
              "/kv/box/b?version=",
              "/box/b?versionId=",
              "/box?versions&x=")) {
        assertThat(machine.client().send("GET", open + old).text())
            .as(open)
            .doesNotContain("salaries", "<Version>");
      }
    }
  }
}
