package io.kittenfs.master;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.server.LoggedRoutes;
import io.kittenfs.master.node.MasterSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The access log of a master has a line for each request to any of its routes. */
class RoutesOfAMasterAreLoggedTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachRequestAppearsOnce(boolean hasSecret, @TempDir Path directory) throws IOException {
    Path log = directory.resolve("access.log");
    MasterSettings settings =
        Main.settings(
            hasSecret ? Map.of("KITTEN_CLUSTER_SECRET", GuardedRoutes.SECRET) : Map.of(),
            "--port=0",
            "--data=" + directory.resolve("data"),
            "--new-cluster",
            "--access-log=" + log);
    MasterServer master = MasterServer.start(settings, InstantSource.system());
    // Without a worker, a request for keys that is not refused waits for seconds.
    List<String> routes =
        master.routes().stream()
            .filter(route -> hasSecret || !(route.contains(" /kv") || route.endsWith("/{key}")))
            .toList();

    LoggedRoutes.check(routes, URI.create(master.url()).getPort(), master, log, hasSecret);
  }
}
