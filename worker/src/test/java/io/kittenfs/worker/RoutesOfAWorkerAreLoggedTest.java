package io.kittenfs.worker;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.server.LoggedRoutes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The access log of a worker has a line for each request to any of its routes. */
class RoutesOfAWorkerAreLoggedTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachRequestAppearsOnce(boolean hasSecret, @TempDir Path directory) throws IOException {
    Path log = directory.resolve("access.log");
    WorkerSettings settings =
        Main.settings(
            hasSecret ? Map.of("KITTEN_CLUSTER_SECRET", GuardedRoutes.SECRET) : Map.of(),
            "--port=0",
            "--data=" + directory.resolve("data"),
            "--access-log=" + log);
    WorkerServer worker = WorkerServer.start(settings, InstantSource.system(), reason -> {});

    LoggedRoutes.check(worker.routes(), worker.port(), worker, log, hasSecret);
  }
}
