package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The undo of a private folder asks before it publishes an object in a subfolder. */
class UndoIntoPublicSubfolderTest {
  private static final AtomicInteger BUCKET_COUNT = new AtomicInteger();

  @AutoClose private static Owner owner;
  private final String folder = "box" + BUCKET_COUNT.incrementAndGet() + "/";
  private String beforeDeletion;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    owner = new Owner(data);
    owner.commands.isAtTerminal = true;
  }

  @BeforeEach
  void fill() {
    owner.commands.input = "";
    owner.machine.put(folder + "private", "meow");
    owner.machine.put(folder + "www/a", "meow");
    beforeDeletion = Owner.now();
  }

  private void publishAndDelete() {
    owner.run("public kv:" + folder + "www/");
    owner.run("rm --yes kv:" + folder);
  }

  private boolean isRestored() {
    return owner.machine.get(folder + "www/a").equals("meow");
  }

  @ParameterizedTest
  @ValueSource(strings = {"undo", "undo --exclude=x", "undo --at=%s", "undo --by=owner --since=%s"})
  void eachKindOfUndoAsks(String command) {
    publishAndDelete();
    String line = command.replace("%s", beforeDeletion) + " kv:" + folder;

    assertThat(owner.run(line + " --dry-run")).contains("www/a is public").doesNotContain("[y/N]");
    assertThat(owner.run(1, line)).containsSubsequence("www/a is public", "Continue?");
    assertThat(isRestored()).isFalse();

    owner.commands.input = "y\n";
    owner.run(line);
    assertThat(isRestored()).isTrue();
  }

  @Test
  void aLinkIsFoundAfterManyPrivateObjects() {
    owner.machine.send(
        "POST",
        "/kv:batch",
        IntStream.range(0, 600)
            .mapToObj(number -> "{\"put\":\"%s%d\",\"value\":\"\"}\n".formatted(folder, number))
            .collect(Collectors.joining()));
    owner.run("share kv:" + folder + "www/a");
    owner.run("rm --yes kv:" + folder);

    assertThat(owner.run(1, "undo kv:" + folder)).contains("www/a is shared");
    assertThat(owner.run("undo --yes kv:" + folder)).contains("Restored 602 objects");
  }

  @Test
  void onlyObjectsThatComeBackCount() {
    publishAndDelete();

    assertThat(owner.run("undo --exclude=www kv:" + folder)).doesNotContain("public");
  }
}
