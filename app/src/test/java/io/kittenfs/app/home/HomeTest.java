package io.kittenfs.app.home;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code kittenfs serve} finds the nodes of a directory, including those started by the scripts.
 */
class HomeTest {
  @TempDir private Path directory;

  @Test
  void aNewDirectoryGetsAMasterAndAWorker() throws IOException {
    Home home = new Home(directory.resolve("new"));

    assertThat(home.masters(3000))
        .containsExactly(new Home.Node(directory.resolve("new/master"), 3000));
    assertThat(home.workers(0)).containsExactly(new Home.Node(directory.resolve("new/worker"), 0));
  }

  @Test
  void nodesOfTheScriptsKeepTheirPorts() throws IOException {
    for (String node : List.of("worker-3002", "worker-3001", "master-3000", "demo-clone-3003")) {
      Files.createDirectories(directory.resolve("data").resolve(node));
    }
    Home home = new Home(directory);

    assertThat(home.masters(4000).stream().map(Home.Node::port)).containsExactly(3000);
    assertThat(home.workers(0).stream().map(Home.Node::port)).containsExactly(3001, 3002);
  }

  /** A master without data could otherwise assign slots that workers elsewhere have. */
  @Test
  void aClusterIsNewOnlyWhereNothingIsLeftOfOne() throws IOException {
    assertThat(new Home(directory.resolve("none")).isNew()).isTrue();
    assertThat(new Home(Files.createDirectory(directory.resolve("empty"))).isNew()).isTrue();

    Home withWorker = new Home(directory.resolve("lost"));
    Files.createDirectories(directory.resolve("lost/worker"));
    assertThat(withWorker.isNew()).isFalse();

    Home withSecret = new Home(Files.createDirectory(directory.resolve("kept")));
    Files.writeString(withSecret.secret(), "secret");
    assertThat(withSecret.isNew()).isFalse();
  }
}
