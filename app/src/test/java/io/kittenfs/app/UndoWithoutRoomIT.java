package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.commands.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a nearly full disk takes the room of undo, commands ask first, and undo names the loss. */
class UndoWithoutRoomIT {
  private static final String MEGABYTE = "x".repeat(1_000_000);

  @TempDir private Path data;

  /** A store with six objects, which leave less than twice {@code --min-free}. */
  private Owner nearlyFull() throws IOException {
    Owner owner = new Owner(data, Map.of("KITTEN_CAPACITY", "100MB", "KITTEN_MIN_FREE", "47MB"));
    IntStream.range(0, 6).forEach(number -> owner.machine.put("box/big/" + number, MEGABYTE));
    await().until(() -> owner.machine.send("GET", "/", "").text().contains("disk-nearly-full"));
    return owner;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--since 1h ", "--replaced ", "--exclude *.tmp "})
  void undoFailsAfterObjectsGaveWay(String flags) throws IOException {
    try (Owner owner = nearlyFull()) {
      assertThat(owner.run("rm --yes kv:box/big/")).contains("nearly full");
      await()
          .until(() -> owner.machine.send("GET", "/kv?deleted", "").json().at("/keys").size() < 6);
      owner.machine.put("box/held", "x");
      owner.send(owner.token("app", "safe_write"), "DELETE", "/kv/box/held", "");
      owner.machine.stop();
      owner.machine.start(TestServer.GUARDED);

      assertThat(owner.run(CommandFailure.FAILED, "undo " + flags + "kv:box/"))
          .contains("Restored ", "kv:box/big/: some objects", "cannot come back");
      owner.run(CommandFailure.NOT_FOUND, "undo " + flags + "kv:box/small/");
    }
  }

  @Test
  void undoFailsAfterAFullDiskHasNotKeptAnObject() throws IOException {
    try (Owner owner =
        new Owner(data, Map.of("KITTEN_CAPACITY", "20MB", "KITTEN_MIN_FREE", "8MB"))) {
      owner.machine.put("box/a", "x");
      int count = 0;
      for (int size = MEGABYTE.length(); size >= 1_000 && count < 2_000; count++) {
        String value = MEGABYTE.substring(0, size);
        if (owner.machine.send("PUT", "/kv/filler/" + count, value).status() == 507) {
          size /= 10;
        }
      }
      owner.run("rm --yes kv:box/a");
      await()
          .until(() -> owner.machine.send("GET", "/kv?deleted", "").json().at("/keys").isEmpty());

      assertThat(owner.run(CommandFailure.FAILED, "undo kv:box/")).contains("cannot come back");
    }
  }

  @Test
  void rmAsksUnlessTheObjectStaysAnyway() throws IOException {
    try (Owner owner = nearlyFull()) {
      assertThat(owner.run(CommandFailure.FAILED, "rm kv:box/big/0"))
          .contains("nearly full", "--yes");
      assertThat(owner.run(CommandFailure.FAILED, "rm kv:box/big/")).contains("nearly full");
      assertThat(owner.machine.get("box/big/0")).hasSameSizeAs(MEGABYTE);

      owner.run("bucket create papers --versions");
      owner.machine.put("papers/a", "x");
      assertThat(owner.run("rm kv:papers/a")).isEmpty();

      CommandRun careful = new CommandRun(owner.machine);
      careful.environment.put("KITTEN_TOKEN", owner.token("app", "safe_write"));
      assertThat(careful.run("rm", "kv:box/big/1")).as(() -> careful.messages).isZero();

      owner.commands.input = "y\n";
      owner.run("rm kv:box/big/0");
    }
  }

  /** The first line is a copy that makes the disk nearly full, the second one that fits. */
  @ParameterizedTest
  @CsvSource({"47MB, 1", "10MB, 0"})
  void cpAsksIfItsFilesTakeTheRoomOfWhatTheyReplace(
      String minFree, int exitCode, @TempDir Path files) throws IOException {
    try (Owner owner =
        new Owner(data, Map.of("KITTEN_CAPACITY", "100MB", "KITTEN_MIN_FREE", minFree))) {
      owner.machine.put("box/a", "old");
      Files.writeString(files.resolve("a"), "new");
      Files.writeString(files.resolve("b"), MEGABYTE.repeat(7));
      await().until(() -> owner.machine.send("GET", "/", "").json().has("undo_room_bytes"));

      String output = owner.run(exitCode, "cp " + files + " kv:box");

      assertThat(output.contains("nearly full")).isEqualTo(exitCode != 0);
      assertThat(owner.machine.get("box/a")).isEqualTo(exitCode == 0 ? "new" : "old");
      assertThat(owner.machine.get("box/b")).hasSize(7_000_000);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cp FILES/box kv:box",
        "cp kv:other kv:box",
        "mv kv:other kv:box",
        "restore FILES/box.tar"
      })
  void noCommandReplacesUnnamedObjectsWithoutConsent(String line, @TempDir Path files)
      throws IOException {
    try (Owner owner = nearlyFull()) {
      owner.machine.put("other/small/a", "new");
      owner.run("cp kv:other " + files.resolve("box"));
      owner.machine.put("box/small/a", "new");
      owner.run("backup kv:box/small/ " + files.resolve("box.tar"));
      owner.machine.put("box/small/a", "old");
      String command = line.replace("FILES", files.toString());

      assertThat(owner.run(CommandFailure.FAILED, command)).contains("nearly full", "--yes");
      assertThat(owner.machine.get("box/small/a")).isEqualTo("old");

      owner.run(command + " --yes");
      assertThat(owner.machine.get("box/small/a")).isEqualTo("new");
    }
  }

  @Test
  void objectsThatWereOverwrittenOftenOrDeletedForGoodAreNoLoss() throws IOException {
    try (Owner owner = new Owner(data)) {
      List.of("1", "2", "3").forEach(value -> owner.machine.put("box/a", value));
      assertThat(owner.run("rm --yes kv:box/")).isEmpty();

      owner.machine.put("box/secret", "x");
      owner.run("rm --forever kv:box/secret");

      assertThat(owner.run("undo kv:box/")).isEqualToIgnoringNewLines("Restored 1 object.");
    }
  }
}
