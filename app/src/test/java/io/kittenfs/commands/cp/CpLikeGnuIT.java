package io.kittenfs.commands.cp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import io.kittenfs.app.OneMachine;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.PartFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code cp} treats modes, links, pipes and names that collide as GNU cp does. */
@DisabledOnOs(OS.WINDOWS)
class CpLikeGnuIT {
  @TempDir private static Path data;
  @AutoClose private static OneMachine cluster;
  @TempDir private Path directory;

  @BeforeAll
  static void start() throws IOException {
    cluster = new OneMachine(data);
    cluster.put("one", "1", "Content-Encoding: gzip");
  }

  private static int cp(Object... places) {
    return cluster.run(
        Stream.concat(Stream.of("cp"), Stream.of(places).map(Object::toString))
            .toArray(String[]::new));
  }

  private Path write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  @Test
  void aFinalSlashMeansAFolder() {
    assertThat(cp("kv:one", directory + "/new/")).isZero();
    assertThat(directory.resolve("new/one")).hasContent("1");
  }

  @Test
  void aFileKeepsItsMode() throws IOException {
    Set<PosixFilePermission> mode = PosixFilePermissions.fromString("rwxr-----");
    Path file = Files.setPosixFilePermissions(write("key", "old"), mode);
    assertThat(cp("kv:one", file)).isZero();
    assertThat(file).hasContent("1");
    assertThat(Files.getPosixFilePermissions(file)).isEqualTo(mode);
  }

  @Test
  void linksAreWrittenThrough() throws IOException {
    Path soft = write("soft", "old");
    Path hard = write("hard", "old");
    assertThat(cp("kv:one", Files.createSymbolicLink(directory.resolve("a"), soft))).isZero();
    assertThat(cp("kv:one", Files.createLink(directory.resolve("b"), hard))).isZero();
    assertThat(cp("kv:one", Files.createSymbolicLink(directory.resolve("c"), Path.of("none"))))
        .isEqualTo(CommandFailure.FAILED);
    assertThat(soft).hasContent("1");
    assertThat(hard).hasContent("1");
    assertThat(directory).isDirectoryNotContaining(PartFile::isPartFile);
  }

  @Test
  void aPipeIsWrittenIntoAndReadFrom() throws Exception {
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    CompletableFuture<Integer> writer = CompletableFuture.supplyAsync(() -> cp("kv:one", pipe));
    assertThat(cp(pipe, "kv:piped")).isZero();
    assertThat(writer.join()).isZero();
    assertThat(cluster.get("piped")).isEqualTo("1");
    assertThat(Files.isRegularFile(pipe)).isFalse();
  }

  @Test
  void theSecondOfTwoWithOneNameIsRefused() throws IOException {
    assertThat(cp(write("a/r", "first"), write("b/r", "second"), "kv:twice/"))
        .isEqualTo(CommandFailure.FAILED);
    assertThat(cluster.messages()).contains("will not overwrite kv:twice/r");
    assertThat(cluster.get("twice/r")).isEqualTo("first");

    cluster.put("same", "first");
    cluster.put("same/same", "second");
    assertThat(cp("kv:same", directory)).isEqualTo(CommandFailure.FAILED);
    assertThat(directory.resolve("same")).hasContent("first");
  }

  @Test
  void anEmptyArgumentIsNotTheCurrentFolder() {
    assertThat(cp("", "kv:empty")).isEqualTo(CommandFailure.USAGE);
    assertThat(cp("kv:one", "")).isEqualTo(CommandFailure.USAGE);
  }

  @Test
  void aNamedLinkToAFolderIsFollowed() throws IOException {
    write("real/.kittenfs-" + "0".repeat(64) + ".part", "of a killed download");
    Path link =
        Files.createSymbolicLink(directory.resolve("link"), write("real/f", "x").getParent());
    assertThat(cp(link + "/", "kv:linked")).isZero();
    assertThat(cluster.client().send("GET", "/kv?prefix=linked").json().findValuesAsText("key"))
        .containsExactly("linked/f");
  }

  @Test
  void anEqualValueLosesItsExpiry() throws IOException {
    cluster.client().sendText("PUT", "/kv/brief?ttl=1h", "x");
    assertThat(cp(write("f", "x"), "kv:brief")).isZero();
    assertThat(cluster.client().send("GET", "/kv/brief").header("Expires")).isNull();
  }

  @Test
  void theFolderMarksOfS3BecomeFolders() {
    cluster.put("marked/", "");
    assertThat(cp("kv:marked/", directory.resolve("alone"))).isZero();
    assertThat(directory.resolve("alone")).isEmptyDirectory();
    cluster.put("marked/sub/", "");
    assertThat(cp("kv:marked", directory.resolve("both"))).isZero();
    assertThat(directory.resolve("both/sub")).isEmptyDirectory();
  }

  @Test
  void aFailedDownloadChangesNothing() throws IOException {
    Path old = write("old", "old");
    for (Path file : List.of(old, directory.resolve("new"))) {
      assertThatThrownBy(() ->
              TargetFile.write(
                  file,
                  out -> {
                    out.write('x');
                    throw new CommandFailure("broke off");
                  }))
          .hasMessage("broke off");
    }
    assertThat(MoreFiles.listFiles(directory)).containsExactly(old);
    assertThat(old).hasContent("old");
  }
}
