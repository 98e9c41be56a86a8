package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.command.Twins;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Going back needs no room, and fails where the past is unknown. Each test has a bucket of its own.
 */
class GoingBackTest {
  private static Owner owner;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    owner = new Owner(data);
  }

  @AfterAll
  static void stop() throws IOException {
    owner.close();
  }

  @Test
  void thirtyPhotosComeBackIntoAFullBucket() {
    owner.run("bucket create small --quota 2MB --quota-objects 30 --versions");
    IntStream.range(0, 30)
        .forEach(i -> owner.machine.put("small/" + i, "p".repeat(40_000 + 1_000 * i)));
    JsonNode before = owner.usage("small");
    owner.run("rm --yes kv:small/");

    assertThat(owner.run("undo kv:small/")).contains("Restored 30 objects");
    for (String figure : List.of("objects", "bytes", "versions", "version_bytes")) {
      assertThat(owner.usage("small").required(figure)).isEqualTo(before.get(figure));
    }
    assertThat(owner.machine.get("small/29")).hasSize(69_000);
  }

  @Test
  void aTokenThatRepeatsItMeetsTheQuotaAndLeavesOthersTheirUndo() {
    owner.run("bucket create again --quota 10B --versions");
    owner.machine.put("again/a", "0123456789");
    String thief = owner.token("repeater", "write");
    for (int round = 0; round <= Twins.MAX_FREE_RESTORES; round++) {
      owner.send(thief, "DELETE", "/kv/again/a", "");
      assertThat(owner.send(thief, "POST", "/kv:undo/again/a", "").status())
          .isEqualTo(round < Twins.MAX_FREE_RESTORES ? 200 : 507);
    }

    owner.run("undo kv:again/a");
    assertThat(owner.usage("again").path("bytes").asInt()).isEqualTo(10);
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "exclude=x"})
  void aPastThatWasRemovedDeletesNothing(String flag, @TempDir Path copy) {
    String box = "gone" + flag.length();
    owner.run("bucket create --versions " + box);
    List.of("/a", "/b", "/c").forEach(name -> owner.machine.put(box + name, "first"));
    String then = Owner.now();
    owner.run("rm kv:%1$s/a kv:%1$s/b".formatted(box));
    owner.machine.put(box + "/b", "present");
    owner.run("rm --old-versions --yes kv:" + box + "/");

    assertThat(owner.run(1, "undo --%s --at %s kv:%s/".formatted(flag, then, box)))
        .contains("kv:" + box + "/b: it is unknown", "history is incomplete");
    assertThat(owner.machine.get(box + "/b")).isEqualTo("present");
    owner.run(1, "cp --at %s kv:%s/ %s".formatted(then, box, copy));
    assertThat(copy.resolve("c")).hasContent("first");
    owner.run(1, "ls --at %s kv:%s/".formatted(then, box));
    owner.run(1, "cp --at %s kv:%s/a -".formatted(then, box));
    owner.run("cp --at %s kv:%s/c %s".formatted(then, box, copy.resolve("alone")));
    String complete =
        owner.run("bucket info " + box).replaceAll("(?s).*complete since (\\S+).*", "$1");
    owner.run("ls --at %s kv:%s/".formatted(complete, box));
  }

  @Test
  void aMovedFolderGoesBack() {
    owner.machine.put("moved/old/a", "a");
    String then = Owner.now();
    owner.run("mv kv:moved/old/ kv:moved/new/");

    owner.run("undo --at " + then + " kv:moved/");

    assertThat(owner.run("ls -r kv:moved/")).contains("old/a").doesNotContain("new/a");
  }

  @Test
  void aTimeBeforeTheStoreIsUnknown() {
    owner.machine.put("young/a", "a");

    owner.run(1, "undo --at 2d kv:young/");

    assertThat(owner.machine.get("young/a")).isEqualTo("a");
  }

  @Test
  void aPersonIsAskedBeforeKeysAreDeleted() {
    String then = Owner.now();
    owner.machine.put("asked/a", "a");
    CommandRun person = new CommandRun(owner.machine);
    person.environment.putAll(owner.commands.environment);
    person.isAtTerminal = true;

    assertThat(person.run("undo", "--at", then, "kv:asked/")).isOne();
    assertThat(person.messages).contains("Delete 1 object ");
    assertThat(owner.machine.get("asked/a")).isEqualTo("a");
    person.input = "y\n";
    assertThat(person.run("undo", "--at", then, "kv:asked/")).isZero();
    owner.run(3, "stat kv:asked/a");
  }

  @Test
  void anAdminCannotWriteIntoALockedPast() {
    owner.run("bucket create vault --lock 30d");
    owner.machine.put("vault/a", "good");
    owner.machine.put("vault/b", "good");
    String above =
        "?version="
            + new VersionId(
                VersionId.of(owner.history("vault/a").at("/0/version").asText()).value() + 1);
    String then = Owner.now();
    String thief = owner.token("thief", "admin");
    owner.send(thief, "DELETE", "/kv/vault/a", "");
    owner.send(thief, "PATCH", "/kv/vault/b?ttl=40d", "");
    assertThat(owner.send(thief, "PUT", "/kv:versions/vault/a" + above, "junk").status())
        .isEqualTo(403);
    assertThat(
            owner.send(thief, "PUT", "/kv:versions/vault/a" + above + "&kind=marker", "").status())
        .isEqualTo(403);
    assertThat(owner.send(thief, "PUT", "/kv:versions/vault/new" + above, "junk").status())
        .isEqualTo(201);
    owner.run("bucket set vault --lock none");

    assertThat(owner.run("undo --at " + then + " kv:vault/"))
        .contains("not put back: object lock", "Tokens created since then: thief");
    assertThat(owner.machine.get("vault/a")).isEqualTo("good");
    assertThat(owner.history("vault/a").at("/0/lock/days_after").asInt()).isEqualTo(30);
    assertThat(owner.run("ls -l kv:vault/")).doesNotContain("expires", "vault/new");
  }

  @Test
  void theQuestionBeforeAFinalDeletionNamesHeldVersions() {
    owner.machine.put("attacked/a", "original");
    owner.machine.put("attacked/b", "original");
    owner.send(owner.token("attacker", "safe_write"), "PUT", "/kv/attacked/a", "junk");

    assertThat(owner.run(1, "rm --forever kv:attacked/"))
        .containsSubsequence("held versions of 1 object", "Delete 2 objects");
    assertThat(owner.run(1, "rm --forever --exclude a kv:attacked/")).doesNotContain("held");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv:held/k", "kv:held/", "kv:held/ --exclude=x"})
  void anUndoThatPassesOverAHeldValueSaysSo(String place) {
    owner.run("rm -f --forever kv:held/");
    owner.machine.put("held/k", "original");
    String theft = Owner.now();
    owner.send(owner.token("safe", "safe_write"), "PUT", "/kv/held/k", "junk");

    assertThat(owner.machine.send("DELETE", "/kv?prefix=held/&since=" + theft, "").text())
        .contains("\"not_kept\":1");
    assertThat(owner.run("undo " + place)).contains("an older version", "--at");
    assertThat(owner.run("ls -r --versions kv:held/")).contains("held  ");
    owner.run("undo --at " + theft + " kv:held/");
    assertThat(owner.machine.get("held/k")).isEqualTo("original");
  }
}
