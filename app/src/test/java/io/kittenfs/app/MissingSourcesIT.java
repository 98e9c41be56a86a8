package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.commands.CommandFailure;
import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command whose source does not exist fails, and changes nothing. */
class MissingSourcesIT {
  @AutoClose private static Owner owner;
  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    owner = new Owner(data);
    owner.run("bucket create photos");
    owner.run("bucket create hollow");
    owner.machine.put("photos/2026/cat.jpg", "cat");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ls %s",
        "ls -r %s",
        "ls --json %s",
        "ls --deleted %s",
        "ls --versions %s",
        "ls --at now %s",
        "du %s",
        "diff %s DIR",
        "diff kv:photos/ %s",
        "cat %s",
        "stat %s",
        "share %s",
        "cp %s DIR",
        "cp %s kv:hollow/",
        "mv %s kv:hollow/",
        "rm --yes %s",
        "undo %s",
        "backup %s DIR/backup.tar",
        "mirror %s DIR",
        "mirror --delete --yes %s DIR",
        "mirror --delete --yes --reset %s DIR",
        "mirror --delete --yes --follow %s DIR"
      })
  void aMisspelledBucketOrFolder(String line) throws IOException {
    Path own = Files.writeString(directory.resolve("own.txt"), "mine");

    for (String source : List.of("kv:fotos", "kv:fotos/", "kv:photos/2025/", "kv:Photos/")) {
      owner.run(
          CommandFailure.NOT_FOUND, line.formatted(source).replace("DIR", directory.toString()));
    }

    assertThat(FilesBelow.list(directory)).containsExactly(own);
  }

  @Test
  void theRefusalOfAMissingBucketSaysHowToCreateIt() {
    for (String line : List.of("ls kv:fotos/", "mirror kv:fotos/ " + directory)) {
      assertThat(owner.run(CommandFailure.NOT_FOUND, line)).contains("bucket create fotos");
    }
    assertThat(owner.run(CommandFailure.NOT_FOUND, "ls kv:photos/2025/")).doesNotContain("create");
  }

  @Test
  void aPipeWithoutOutputReplacesNoContent() {
    owner.machine.put("dumps/shop", "rows");

    assertThat(owner.run(1, "cp - kv:dumps/shop")).contains("--yes");
    assertThat(owner.machine.send("GET", "/kv/dumps/shop", "").text()).isEqualTo("rows");

    owner.run("cp --yes - kv:dumps/shop");
    owner.run("cp - kv:dumps/shop");
    owner.run("cp - kv:dumps/marker");
    assertThat(owner.machine.send("GET", "/kv/dumps/shop", "").text()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--bucket photos,hollow", "--grant get:photos,hollow"})
  void noTokenIsMadeForAListOfBuckets(String flag) {
    assertThat(owner.run(2, "token create two " + flag)).contains("Repeat the flag");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ls %s",
        "ls -r %s",
        "ls --versions %s",
        "ls --deleted %s",
        "du %s",
        "diff %s DIR",
        "cat %s",
        "stat %s",
        "share %s",
        "cp %s DIR",
        "cp %s kv:hollow/",
        "mv %s kv:hollow/",
        "undo %s",
        "backup %s DIR/backup.tar",
        "mirror %s DIR",
        "watch %s",
        "trace %s"
      })
  void aStarThatMatchesNothingIsExplained(String line) {
    for (String pattern : List.of("kv:photos/2026/*.jpg", "kv:photos/20*/", "kv:pho*")) {
      assertThat(
              owner.run(
                  CommandFailure.NOT_FOUND,
                  line.formatted(pattern).replace("DIR", directory.toString())))
          .containsOnlyOnce("no wildcard");
    }
  }

  @Test
  void aBucketOrFolderWithOnlyOldVersionsHasTheirSize() {
    owner.run("bucket create hist --versions");
    List.of("1", "22", "333").forEach(text -> owner.machine.put("hist/sub/a", text));
    assertThat(owner.run("du kv:hist/")).contains("2 old versions take 3 B of that");
    owner.run("rm kv:hist/sub/a");

    for (String folder : List.of("kv:", "kv:hist", "kv:hist/", "kv:hist/sub/")) {
      assertThat(owner.run("du " + folder)).contains("3 old versions take 6 B of that");
    }
    assertThat(owner.run("du kv:photos/")).doesNotContain("old version");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rm", "rm -f", "rm -rf", "rm -f kv:photos/gone"})
  void aStarThatDeletesNothingIsNoSuccess(String command) {
    for (String pattern : List.of("photos/2026/*.jpg", "photos/*", "photos/20*/")) {
      assertThat(owner.run(CommandFailure.NOT_FOUND, command + " kv:" + pattern))
          .contains("no wildcard");
    }

    owner.machine.put("photos/*", "a real name");
    owner.run("rm -f kv:photos/*");
    assertThat(owner.machine.get("photos/2026/cat.jpg")).isEqualTo("cat");
  }

  @Test
  void aMisspelledBucketDoesNotBecomePublic() {
    owner.run(CommandFailure.NOT_FOUND, "public kv:fotos/");

    assertThat(owner.run("public")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ls kv:hollow",
        "ls kv:hollow/",
        "ls --versions kv:hollow/",
        "ls --deleted kv:photos/2026/",
        "du kv:hollow/"
      })
  void anEmptyAnswerAboutSomethingThatExists(String line) {
    owner.run(line);
  }

  @Test
  void aCopyOutlivesItsFolderButFollowsAnEmptiedBucket() {
    owner.run("bucket create docs");
    owner.machine.put("docs/tax/2026.pdf", "tax");
    String ofFolder = "mirror --delete kv:docs/tax/ " + directory.resolve("folder");
    String ofBucket = "mirror --delete kv:docs/ " + directory.resolve("bucket");
    String ofDeletedBucket = "mirror --delete kv:docs/ " + directory.resolve("deleted");
    List.of(ofFolder, ofBucket, ofDeletedBucket).forEach(owner::run);

    owner.run("rm --yes kv:docs/");
    owner.run(CommandFailure.NOT_FOUND, ofFolder);
    owner.run(ofBucket);
    owner.run("bucket rm docs");
    owner.run(CommandFailure.NOT_FOUND, ofDeletedBucket);

    assertThat(directory.resolve("folder/2026.pdf")).hasContent("tax");
    assertThat(directory.resolve("bucket/tax/2026.pdf")).doesNotExist();
    assertThat(directory.resolve("deleted/tax/2026.pdf")).hasContent("tax");
  }
}
