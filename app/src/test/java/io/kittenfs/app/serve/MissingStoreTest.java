package io.kittenfs.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.app.disks.ReplaceDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A server that remembers a store does not start without it. */
class MissingStoreTest {
  private final Map<String, String> variables = new HashMap<>();
  @TempDir private Path root;
  private Path idFile;

  /** As after an upgrade, the store is older than the file. */
  @BeforeEach
  void rememberAStore() throws Exception {
    idFile = root.resolve("elsewhere/store");
    variables.put("KITTEN_REMEMBER_STORE", idFile.toString());
    createStore("disk");
    assertThat(isNew("disk")).isFalse();
  }

  private void createStore(String name) throws Exception {
    KittenServer.start(ServerSettings.of(root.resolve(name))).close();
  }

  /** Plans a start with these directories, and returns whether it would begin a store. */
  private boolean isNew(String names) throws Exception {
    CommandLine line = Serve.commandLine(variables);
    line.parseArgs(
        Stream.of(names.split(" ", -1))
            .map(it -> root.resolve(it).toString())
            .toArray(String[]::new));
    return line.<Serve>getCommand().plan().before().isNew();
  }

  @ParameterizedTest
  @ValueSource(strings = {"empty", "missing", "empty missing", "empty missing third"})
  void directoriesWithoutItAreRefusedAndStayEmpty(String names) throws Exception {
    Path empty = Files.createDirectory(root.resolve("empty"));
    variables.putAll(Map.of("KITTEN_ROOT_USER", "root", "KITTEN_ROOT_PASSWORD", "a-password"));

    assertThatThrownBy(() -> isNew(names))
        .hasMessageContainingAll("finds none in " + empty.getParent(), "delete " + idFile);
    assertThat(empty).isEmptyDirectory();
    assertThat(root.resolve("missing")).doesNotExist();

    Files.delete(idFile);
    assertThat(isNew(names)).isTrue();
  }

  @Test
  void aStoreBelowTheMountPointIsNotTheStore() throws Exception {
    createStore("hidden");
    variables.put("KITTEN_IN_IMAGE", "true");

    assertThatThrownBy(() -> isNew("hidden"))
        .hasMessageContainingAll("finds another one", "remove this container");
    assertThat(isNew("disk")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk/worker", "disk/master", "other disk/worker"})
  void noStoreBeginsInsideAnother(String names) {
    variables.clear();

    assertThatThrownBy(() -> isNew(names))
        .hasMessageContainingAll("the directory above it", "No store was created");
  }

  @Test
  void noStoreBeginsInTheDirectoryOfOneByDefault() {
    variables.clear();

    assertThatThrownBy(() -> isNew("disk/kittenfs-data"))
        .hasMessageContainingAll(
            root.resolve("disk") + " is the directory", "No store was created");
    assertThat(root.resolve("disk/kittenfs-data")).doesNotExist();
  }

  @Test
  void oneDiskAtAnyPathIsEnough() throws Exception {
    Files.move(root.resolve("disk"), root.resolve("moved"));

    assertThat(isNew("empty moved")).isFalse();
  }

  @Test
  void replaceDiskMustNameEveryDirectory() throws Exception {
    Path fresh = Files.createDirectory(root.resolve("fresh"));
    assertThat(new CommandLine(new ReplaceDisk()).execute(fresh.toString())).isZero();

    assertThatThrownBy(() -> isNew("fresh empty")).hasMessageContaining("Mount its disk");
    assertThat(isNew("fresh")).isTrue();
  }

  @Test
  void aFileOnTheDiskItselfIsRefused() {
    variables.put("KITTEN_REMEMBER_STORE", root.resolve("disk/id").toString());

    assertThatThrownBy(() -> isNew("disk")).hasMessageContaining("Name a file outside");
  }
}
