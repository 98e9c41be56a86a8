package io.kittenfs.app.serve;

import static org.awaitility.Awaitility.await;

import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.worker.WorkerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A second machine in this process: a worker and a standby master. */
final class JoiningServer {
  private JoiningServer() {}

  /** Returns when its master forwards requests to that of the first. */
  static KittenServer start(KittenServer first, Path directory, Map<String, String> variables)
      throws IOException {
    // The first master's own URL. A change to it would abort the requests that are being forwarded.
    String url = first.address().toString().replace("localhost", "127.0.0.1");
    MasterSettings master =
        io.kittenfs.master.Main.settings(
            variables, "--port=0", "--data=" + directory.resolve("master"), "--join=" + url);
    WorkerSettings worker =
        io.kittenfs.worker.Main.settings(
            variables, "--port=0", "--data=" + directory.resolve("worker"), "--master=" + url);
    KittenServer server =
        KittenServer.start(
            new ServerSettings(
                ServerSettings.StartOrder.WORKERS_FIRST, Optional.of(master), List.of(worker)));
    await().until(() -> server.role().orElseThrow().target() != null);
    return server;
  }
}
