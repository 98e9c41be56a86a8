package io.kittenfs.app.model;

import io.kittenfs.fixture.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import okhttp3.ConnectionPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands keep the {@link FourRules} in generated histories with faults. */
class CommandsModelTest {
  @Test
  void noHistoryBreaksARule(@TempDir Path directory) throws IOException {
    ConnectionPool pool = new ConnectionPool();
    try (Cluster first = new Cluster(directory.resolve("first"));
        Cluster second = new Cluster(directory.resolve("second"))) {
      Seeds.each(
          20,
          choices -> {
            first.reset();
            second.reset();
            LocalFiles.Rules rules = choices.of(LocalFiles.Rules.values());
            try (LocalFiles files = new LocalFiles(rules)) {
              World world = new World(first, second, files, pool);
              try {
                new History(world, choices).run();
              } catch (AssertionError e) {
                throw new AssertionError(
                    "%s%nOn %s, after:%n%s"
                        .formatted(e.getMessage(), rules, String.join("\n", world.log())),
                    e);
              }
            }
          });
    } finally {
      pool.evictAll();
    }
  }
}
