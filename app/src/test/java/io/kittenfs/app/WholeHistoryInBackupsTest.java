package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore brings the whole history, or stops before its first write. */
class WholeHistoryInBackupsTest {
  @TempDir private static Path files;
  private static String full;
  private static String chain;

  @BeforeAll
  static void backUp() throws IOException {
    full = files.resolve("full.tar").toString();
    chain = full + " " + files.resolve("later.tar");
    try (Owner owner = new Owner(files.resolve("store"))) {
      owner.run("bucket create box --versions");
      String editor = owner.token("editor", "write");
      List.of("first", "second").forEach(text -> owner.send(editor, "PUT", "/kv/box/a", text));
      owner.run("bucket set box --lock 1d");
      owner.run("backup " + full);
      owner.run("bucket set box --lock 30d");
      owner.run("bucket lock box");
      owner.run("backup --since " + chain);
    }
  }

  private static void assertWhole(Owner owner) {
    JsonNode history = owner.history("box/a");
    assertThat(history.findValuesAsText("stored_by"))
        .hasSize(2)
        .allMatch(name -> name.startsWith("editor"));
    assertThat(history.at("/0/lock/days_after").asInt()).isEqualTo(30);
  }

  @Test
  void aLaterBackupBringsItsLocksToVersionsThatAreThere(@TempDir Path data) throws IOException {
    try (Owner owner = new Owner(data)) {
      owner.run("restore " + full);

      owner.run("restore " + chain);

      assertWhole(owner);
    }
  }

  @Test
  void aStoreInUseNeedsTheSettings(@TempDir Path data) throws IOException {
    try (Owner owner = new Owner(data)) {
      owner.machine.put("other/a", "a");

      assertThat(owner.run(1, "restore --only kv:box/ " + chain))
          .contains("Nothing was restored", "--settings");
      assertThat(owner.history("box/a")).isEmpty();

      owner.run("restore --only kv:box/ --settings " + chain);
      assertWhole(owner);
    }
  }

  @Test
  void aWriterGetsOnlyThePresentObjectsAndOnlyOnRequest(@TempDir Path data) throws IOException {
    try (Owner owner = new Owner(data)) {
      owner.commands.environment.put("KITTEN_TOKEN", owner.token("writer", "write"));

      assertThat(owner.run(1, "restore " + chain)).contains("admin right", "--no-versions");
      assertThat(owner.history("box/a")).isEmpty();

      assertThat(owner.run("restore --no-versions --no-settings " + chain))
          .contains("Not included: old versions", "who stored each object");
      assertThat(owner.machine.get("box/a")).isEqualTo("second");
    }
  }

  @Test
  void objectsWithoutVersionsKeepTheirAuthors(@TempDir Path data) throws IOException {
    Path first = data.resolve("first.tar");
    String both = first + " " + data.resolve("second.tar");
    String author;
    try (Owner owner = new Owner(data.resolve("source"))) {
      owner.send(owner.token("editor", "write"), "PUT", "/kv/plain/a", "a");
      author = owner.history("plain/a").at("/0/stored_by").asText();
      owner.run("backup " + first);
      owner.run("backup --since " + both);
      owner.commands.environment.put("KITTEN_TOKEN", owner.token("reader", "read"));
      owner.run("backup " + data.resolve("nameless.tar"));
    }
    try (Owner owner = new Owner(data.resolve("other"))) {
      owner.run("restore " + data.resolve("nameless.tar"));
      assertThat(owner.history("plain/a").findValuesAsText("stored_by")).isEmpty();
    }
    try (Owner owner = new Owner(data.resolve("target"))) {
      String before = Owner.now();

      owner.run("restore --settings " + both);

      assertThat(author).startsWith("editor");
      assertThat(owner.history("plain/a").findValuesAsText("stored_by")).containsExactly(author);
      // The saved token has done nothing here; the restore has.
      var _ = owner.commands.run("undo", "--yes", "--by", "editor", "--since", before, "kv:plain/");
      assertThat(owner.machine.get("plain/a")).isEqualTo("a");
      assertThat(owner.run("undo --dry-run --by owner --since " + before + " kv:plain/"))
          .contains("plain/a");
    }
  }

  @Test
  void oldVersionsStayHeld(@TempDir Path data) throws IOException {
    Path file = data.resolve("held.tar");
    try (Owner owner = new Owner(data.resolve("source"))) {
      owner.run("bucket create box --versions");
      owner.machine.put("box/a", "first");
      owner.machine.put("box/a", "second");
      owner.machine.put("box/new", "new");
      owner.send(owner.token("editor", "safe_write"), "DELETE", "/kv/box/new", "");
      assertThat(owner.history("box/new").at("/1/held").asBoolean()).isTrue();
      owner.run("backup " + file);
    }
    try (Owner owner = new Owner(data.resolve("target"))) {
      assertThat(owner.run("restore " + file)).doesNotContain("holds");

      assertThat(owner.history("box/new").at("/1/held").asBoolean()).isTrue();
      assertThat(owner.history("box/a").at("/1/held").asBoolean()).isFalse();
    }
  }

  @Test
  void aLockedVersionInTheWayStopsIt(@TempDir Path data) throws IOException {
    try (Owner owner = new Owner(data)) {
      owner.run("bucket create box --lock 1d");
      owner.machine.send("PUT", "/kv:versions/box/a?version=0000018bcfe56800", "older");
      owner.run("bucket lock box");

      assertThat(owner.run(1, "restore " + chain)).contains("kv:box/a has an older version");
      assertThat(owner.history("box/a")).hasSize(1);

      owner.run("restore --no-settings --exclude /box/a " + chain);
    }
  }

  @Test
  void aBackupSaysWhichVersionsAPatternLeavesOut(@TempDir Path data) throws IOException {
    try (Owner owner = new Owner(data.resolve("store"))) {
      owner.run("restore " + chain);
      owner.machine.put("other/b", "b");

      assertThat(owner.run("backup --exclude a " + data.resolve("backup.tar")))
          .contains("leaves out 1 object (kv:box/a), and 1 earlier version (kv:box/a).");
    }
  }
}
