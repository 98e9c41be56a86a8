package io.kittenfs.app;

import com.google.common.io.Closer;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.home.Protection;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import okhttp3.ConnectionPool;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/**
 * The workload that trains Java's AOT cache: three machines with TLS and three copies, used through
 * {@code /kv} and S3. They share this process, so that the cache covers the work of leaders and of
 * followers.
 */
final class TrainingRun {
  /** The system property with the seconds of load; {@code archive.sh} sets it. */
  private static final String SECONDS_PROPERTY = "kittenfs.training";

  private static final int MACHINES = 3;
  private static final int CLIENTS = 24;

  /** The number of clients that use the S3 API. The others use {@code /kv}. */
  private static final int S3_CLIENTS = 6;

  private static final String S3_USER = "training";
  private static final int KEY_COUNT = 500;
  private static final int LARGE_BYTES = 300_000;

  private final Path directory;
  private final String secret = UUID.randomUUID().toString();
  private final LongAdder storedS3Objects = new LongAdder();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private TrainingRun(Path directory) {
    this.directory = directory;
  }

  /** Runs the training if a system property asks for it. The machines stop with the process. */
  static void runIfRequested() {
    try {
      if ("commands".equals(System.getProperty("kittenfs.rehearsal"))) {
        trainCommands(WireJson.read(Files.readAllBytes(variablesFile()), Variables.class).values());
      }
      int seconds = Integer.getInteger(SECONDS_PROPERTY, 0);
      if (seconds > 0) {
        new TrainingRun(Files.createTempDirectory("training")).run(Duration.ofSeconds(seconds));
      }
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      System.err.println("The training failed: " + e);
      System.exit(1);
    }
  }

  /** Runs commands on the store of this process's variables, and on the three machines. */
  private static void trainCommands(Map<String, String> machines) throws IOException {
    new TrainingCommands(Files.createTempDirectory("rehearsal")).run(System.getenv());
    TrainingCommands commands = new TrainingCommands(Files.createTempDirectory("rehearsal"));
    commands.run(machines);
    commands.moveIn(
        machines.get("KITTEN_URL"),
        Map.of(
            "KITTEN_URL", System.getenv("KITTEN_URL"),
            "AWS_ACCESS_KEY_ID", S3_USER,
            "AWS_SECRET_ACCESS_KEY", machines.get("KITTEN_TOKEN"),
            "AWS_CA_BUNDLE", machines.get("KITTEN_TLS_CA")));
  }

  /** The variables with which a command reaches the machines of the training, over TLS. */
  record Variables(Map<String, String> values) {}

  /** The file of the {@link Variables}. The script gives both trainings one temporary directory. */
  private static Path variablesFile() {
    return Path.of(System.getProperty("java.io.tmpdir"), "training-variables.json");
  }

  private void saveVariables(int port) throws IOException {
    Path authority = new Home(home(port)).tlsDirectory().resolve("ca.pem");
    Map<String, String> values =
        Map.of(
            "KITTEN_URL",
            "https://127.0.0.1:" + port,
            "KITTEN_TOKEN",
            secret,
            "KITTEN_TLS_CA",
            authority.toString());
    Files.write(variablesFile(), WireJson.write(new Variables(values)));
  }

  private void run(Duration length) throws IOException, GeneralSecurityException {
    List<Integer> ports = freePorts();
    String all = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    for (int port : ports) {
      // On loopback, only a machine that has a certificate uses TLS.
      Home home = new Home(Files.createDirectory(home(port)));
      Protection.saveSecret(home, secret);
      var _ = NodeFlags.forOtherMachines(home, "127.0.0.1", "127.0.0.1", List.of());
    }
    List<CompletableFuture<Void>> starts = ports.stream().map(port -> serve(port, all)).toList();
    starts.forEach(CompletableFuture::join);
    OkHttpClient http = client(new Home(home(ports.get(0))));
    long end = System.nanoTime() + length.toNanos();
    List<CompletableFuture<Void>> clients =
        IntStream.range(0, CLIENTS)
            .mapToObj(client ->
                CompletableFuture.runAsync(
                    () -> {
                      int port = ports.get(client % MACHINES);
                      if (client < S3_CLIENTS) {
                        useS3(http, port, new Random(client), end);
                      } else {
                        useKvApi(http, port, new Random(client), end);
                      }
                    },
                    threads))
            .toList();
    clients.forEach(CompletableFuture::join);
    saveVariables(ports.get(0));
    System.err.println("The training has stored " + storedS3Objects.sum() + " objects through S3.");
  }

  /** Ports that are free together with the next two, which a machine needs for its disk. */
  private static List<Integer> freePorts() throws IOException {
    List<Integer> ports = new ArrayList<>();
    try (Closer sockets = Closer.create()) {
      while (ports.size() < MACHINES) {
        int port = sockets.register(listenOn(0)).getLocalPort();
        try {
          sockets.register(listenOn(port + 1));
          sockets.register(listenOn(port + 2));
          ports.add(port);
        } catch (BindException e) {
          // A connection that has just ended keeps its port for a minute.
        }
      }
    }
    return ports;
  }

  private static ServerSocket listenOn(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }

  /**
   * Runs {@code serve} for one machine on another thread. The future completes when that machine is
   * ready.
   */
  private CompletableFuture<Void> serve(int port, String joinAddresses) {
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
                      S3_USER,
                      "KITTEN_ROOT_PASSWORD",
                      secret))
              .setOut(new PrintWriter(out, true))
              .execute(
                  "serve",
                  home(port).toString(),
                  "--host=127.0.0.1",
                  "--port=" + port,
                  "--join=" + joinAddresses);
      ready.completeExceptionally(new IOException("serve has ended with " + exitCode));
    });
    return ready;
  }

  private Path home(int port) {
    return directory.resolve(Integer.toString(port));
  }

  /** Sends requests as curl does: over HTTP/1.1, with the key in the path. */
  private void useKvApi(OkHttpClient http, int port, Random random, long deadlineNanos) {
    while (System.nanoTime() - deadlineNanos < 0) {
      Request.Builder request =
          new Request.Builder()
              .url("https://127.0.0.1:" + port + "/kv/training/" + random.nextInt(KEY_COUNT))
              .header("Authorization", "Bearer " + secret);
      if (random.nextInt(4) > 0) {
        request.put(
            RequestBody.create(
                new byte[random.nextInt(200) == 0 ? LARGE_BYTES : 100],
                random.nextBoolean() ? MediaType.get("image/png") : null));
      }
      try (Response answer = http.newCall(request.build()).execute()) {
        var _ = answer.body().bytes();
      } catch (IOException e) {
        // A request may fail during an election on a slow machine. That code is worth training,
        // too.
      }
    }
  }

  private void useS3(OkHttpClient http, int port, Random random, long deadlineNanos) {
    TrainingObjects s3 =
        new TrainingObjects(http, "127.0.0.1:" + port, S3_USER, secret, InstantSource.system());
    while (System.nanoTime() - deadlineNanos < 0) {
      try {
        storedS3Objects.add(s3.storeAndRead(random) ? 1 : 0);
      } catch (IOException e) {
        // A request may fail during an election on a slow machine. That code is worth training,
        // too.
      }
    }
  }

  private static OkHttpClient client(Home home) {
    try (NodeTls tls =
        new NodeTls(
            new TlsFiles(Optional.empty(), Optional.of(home.tlsDirectory().resolve("ca.pem"))))) {
      return new OkHttpClient.Builder()
          .sslSocketFactory(tls.clientContext().getSocketFactory(), tls.trustManager())
          .protocols(List.of(Protocol.HTTP_1_1))
          .connectionPool(new ConnectionPool(CLIENTS, 1, TimeUnit.MINUTES))
          .build();
    }
  }
}
