package io.kittenfs.app;

import com.google.common.collect.ObjectArrays;
import com.google.common.io.Closer;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.home.Protection;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** Starts the servers of a {@link TrainingRun} in this process. They stop with it. */
final class TrainingServers {
  private final Path directory;
  private final Executor threads;
  private final String secret = UUID.randomUUID().toString();

  TrainingServers(Path directory, Executor threads) {
    this.directory = directory;
    this.threads = threads;
  }

  /** Starts a store with one copy, without TLS. */
  TrainingStore startOneMachine() throws IOException {
    int port = freePorts(1).getFirst();
    serve(port).join();
    return new TrainingStore(List.of("http://127.0.0.1:" + port), secret, null);
  }

  /** Starts a store with three copies and TLS. */
  TrainingStore startThreeMachines() throws IOException, GeneralSecurityException {
    List<Integer> ports = freePorts(3);
    String all = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    for (int port : ports) {
      // On loopback, only a machine that has a certificate uses TLS.
      Home home = new Home(Files.createDirectory(home(port)));
      Protection.saveSecret(home, secret);
      var _ = NodeFlags.forOtherMachines(home, "127.0.0.1", "127.0.0.1", List.of());
    }
    List<CompletableFuture<Void>> starts =
        ports.stream().map(port -> serve(port, "--join=" + all)).toList();
    starts.forEach(CompletableFuture::join);
    return new TrainingStore(
        ports.stream().map(port -> "https://127.0.0.1:" + port).toList(),
        secret,
        new Home(home(ports.getFirst())).tlsDirectory().resolve("ca.pem").toString());
  }

  private static List<Integer> freePorts(int count) throws IOException {
    List<Integer> ports = new ArrayList<>();
    try (Closer sockets = Closer.create()) {
      while (ports.size() < count) {
        ports.add(
            sockets
                .register(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
                .getLocalPort());
      }
    }
    return ports;
  }

  /**
   * Runs {@code serve} for one machine on another thread. The future completes when that machine is
   * ready.
   */
  private CompletableFuture<Void> serve(int port, String... flags) {
    CompletableFuture<Void> ready = new CompletableFuture<>();
    Writer out =
        new StringWriter() {
          @Override
          public void flush() {
            if (getBuffer().indexOf("is ready") >= 0) {
              ready.complete(null);
            }
          }
        };
    threads.execute(() -> {
      int exitCode =
          Main.commandLine(
                  Map.of(
                      "KITTEN_CLUSTER_SECRET",
                      secret,
                      "KITTEN_MIN_FREE",
                      "0",
                      "KITTEN_ROOT_USER",
                      TrainingStore.S3_USER,
                      "KITTEN_ROOT_PASSWORD",
                      secret))
              .setOut(new PrintWriter(out, true))
              .execute(
                  ObjectArrays.concat(
                      new String[] {
                        "serve", home(port).toString(), "--host=127.0.0.1", "--port=" + port
                      },
                      flags,
                      String.class));
      ready.completeExceptionally(new IOException("serve has ended with " + exitCode));
    });
    return ready;
  }

  private Path home(int port) {
    return directory.resolve(Integer.toString(port));
  }
}
