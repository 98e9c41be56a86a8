package io.kittenfs.e2e.dev;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.access.http.GuardedRoutes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;

/**
 * A cluster that all test classes of a process share if they do not stop, disconnect or change its
 * nodes. The first of them starts it, and it ends with the process. Each test must use its own
 * keys. A class declares it as a static field with {@code @RegisterExtension}.
 */
public final class SharedCluster implements BeforeAllCallback {
  private static final Namespace CLUSTERS = Namespace.create(SharedCluster.class);

  private final String name;
  private final Function<Path, DevCluster> starter;
  private Running running;

  private SharedCluster(String name, Function<Path, DevCluster> starter) {
    this.name = name;
    this.starter = starter;
  }

  /** Two workers, and one copy of each value. */
  public static SharedCluster withOneCopy() {
    return new SharedCluster(
        "one copy", directory -> DevCluster.startServers(directory, Optional.empty()));
  }

  /** Two workers, one copy of each value, and a secret. */
  public static SharedCluster guarded() {
    return new SharedCluster(
        "guarded",
        directory -> DevCluster.startServers(directory, Optional.of(GuardedRoutes.CLUSTER)));
  }

  /** The running cluster and its directory, which JUnit closes after the last test. */
  private record Running(Path directory, DevCluster cluster) implements AutoCloseable {
    static Running start(Function<Path, DevCluster> starter) {
      try {
        Path directory = Files.createTempDirectory("kittenfs-shared-");
        return new Running(directory, starter.apply(directory));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() throws IOException {
      cluster.close();
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    running =
        context
            .getStore(StoreScope.LAUNCHER_SESSION, CLUSTERS)
            .computeIfAbsent(name, absent -> Running.start(starter), Running.class);
  }

  /** The cluster. Available when the tests of a class start. */
  public DevCluster get() {
    return running.cluster();
  }

  /** The directory with the data of the nodes. */
  public Path directory() {
    return running.directory();
  }
}
