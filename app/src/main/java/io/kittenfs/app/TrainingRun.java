package io.kittenfs.app;

import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import okhttp3.OkHttpClient;

/**
 * The workload that trains Java's AOT cache: first one machine without TLS, then three machines
 * with TLS and three copies. They share this process, so that the cache covers the work of leaders
 * and of followers.
 */
final class TrainingRun {
  /** The system property with the seconds of load; {@code archive.sh} sets it. */
  private static final String SECONDS_PROPERTY = "kittenfs.training";

  /** The system property of the process that trains the cache of the commands. */
  private static final String REHEARSAL_PROPERTY = "kittenfs.rehearsal";

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final LongAdder completeRounds = new LongAdder();
  private final LongAdder failedRounds = new LongAdder();

  /** A client, which sends a few requests in each round. Not thread-safe. */
  interface Client {
    /** Throws at the first request that fails. */
    void runRound() throws IOException;
  }

  private TrainingRun() {}

  /** Runs the training if a system property asks for it. The machines stop with the process. */
  static void runIfRequested() {
    try {
      if ("commands".equals(System.getProperty(REHEARSAL_PROPERTY))) {
        rehearseCommands();
      }
      int seconds = Integer.getInteger(SECONDS_PROPERTY, 0);
      if (seconds > 0) {
        new TrainingRun().run(Duration.ofSeconds(seconds));
      }
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      System.err.println("The training failed: " + e);
      System.exit(1);
    }
  }

  /** The file in which the training leaves the variables of its store with TLS. */
  private static Path variablesFile() {
    return Path.of(System.getProperty("java.io.tmpdir"), "training-store.json");
  }

  private static void rehearseCommands() throws IOException {
    TrainingCommands commands = new TrainingCommands(Files.createTempDirectory("rehearsal"));
    commands.runAll(System.getenv());
    commands.runFew(
        WireJson.read(Files.readAllBytes(variablesFile()), TrainingStore.class).variables());
  }

  private void run(Duration length) throws IOException, GeneralSecurityException {
    TrainingServers servers = new TrainingServers(Files.createTempDirectory("training"), threads);
    load(servers.startOneMachine(), 12, 4, length.dividedBy(3));
    TrainingStore cluster = servers.startThreeMachines();
    load(cluster, 6, 18, length.minus(length.dividedBy(3)));
    Files.write(variablesFile(), WireJson.write(cluster));
    System.err.printf(
        "The training has completed %d rounds of requests; %d failed.%n",
        completeRounds.sum(), failedRounds.sum());
  }

  private void load(TrainingStore store, int s3Clients, int kvClients, Duration length) {
    OkHttpClient http = store.connect(s3Clients + kvClients);
    long end = System.nanoTime() + length.toNanos();
    List<CompletableFuture<Void>> runs = new ArrayList<>();
    for (int number = 0; number < s3Clients + kvClients; number++) {
      TrainingRequests requests =
          new TrainingRequests(
              http, store.urls().get(number % store.urls().size()), new Random(number));
      Client client =
          number < s3Clients
              ? new TrainingObjects(requests, store.secret(), InstantSource.system())
              : new TrainingKeys(requests, store.secret());
      runs.add(CompletableFuture.runAsync(() -> repeat(client, end), threads));
    }
    runs.forEach(CompletableFuture::join);
  }

  private void repeat(Client client, long deadlineNanos) {
    while (System.nanoTime() - deadlineNanos < 0) {
      try {
        client.runRound();
        completeRounds.increment();
      } catch (IOException e) {
        // A request may fail during an election on a slow machine. That code is worth training,
        // too.
        failedRounds.increment();
      }
    }
  }
}
