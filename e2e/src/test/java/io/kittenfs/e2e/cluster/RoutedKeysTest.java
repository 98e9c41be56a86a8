package io.kittenfs.e2e.cluster;

import io.kittenfs.cluster.RoutedKeys;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.e2e.dev.OneProcess;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.ClusterKeysContract;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys of a cluster behave alike in the process of their owner and in another one. */
@ParameterizedClass(name = "local: {0}")
@ValueSource(booleans = {true, false})
class RoutedKeysTest extends ClusterKeysContract {
  private static OneProcess cluster;

  private final ClusterKeys keys;

  RoutedKeysTest(boolean isLocal) {
    keys =
        new RoutedKeys(
            cluster.client(cluster.map(), isLocal ? cluster.local() : new LocalWorkers()));
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    cluster = new OneProcess(directory);
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @Override
  protected ClusterKeys keys() {
    return keys;
  }
}
