package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.DevNode;
import io.kittenfs.e2e.dev.WorkerSetup;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.fixture.TestAuthority;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tls.TlsFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The faults that users of a cluster meet. {@code GET /} of the master and {@code kittenfs status}
 * name each of them with its remedy, which ends it; the console shows the same sentences. The
 * simulation has full disks and damaged values.
 */
class HealthSentenceIT {

  @TempDir private Path directory;

  /**
   * The sentence about a problem of this type, once the master reports it and the command shows the
   * same. Both are asked until they agree, because the cluster may change in between. The command
   * leaves out the remedy of a problem that only follows from another.
   */
  private static String sentence(DevCluster cluster, String type) {
    // Before the wait: the first command builds the class archive, which takes long on a busy
    // machine.
    ProcessBuilder status = AppJar.command(Map.of("KITTEN_URL", cluster.master().url()), "status");
    AtomicReference<String> found = new AtomicReference<>();
    await(type)
        .untilAsserted(() -> {
          found.set(null);
          String shown = "";
          for (JsonNode problem : cluster.master().send("GET", "/").json().path("problems")) {
            if (problem.path("type").asText().equals(type)) {
              String text = problem.path("text").asText();
              found.set(text + " " + problem.path("remedy").asText());
              shown = problem.path("secondary").asBoolean() ? text : found.get();
            }
          }
          assertThat(found.get()).isNotNull();

          assertThat(EndedProcess.of(status).output()).contains(shown);
        });
    return found.get();
  }

  private static void awaitNoProblem(DevCluster cluster) {
    await()
        .untilAsserted(
            () -> assertThat(cluster.master().send("GET", "/").json().get("problems")).isEmpty());
  }

  @Test
  void aWorkerIsDown() throws Exception {
    try (DevCluster cluster = DevCluster.start(directory, 2)) {
      cluster.worker(1).stop();
      // In real time: with awaitDown, worker 0 would still report its last answer as recent.
      assertThat(sentence(cluster, "worker-down"))
          .startsWith("Disk 1 at " + cluster.worker(1).url() + " is down since ")
          .contains("Start its server again.");
      assertThat(sentence(cluster, "not-ready"))
          .endsWith("Start the servers of the disks that are down.");

      cluster.worker(1).start();
      awaitNoProblem(cluster);
    }
  }

  @Test
  void aClockIsAhead() throws Exception {
    try (DevCluster cluster = DevCluster.start(directory, 2)) {
      AtomicLong ahead = new AtomicLong(60);
      cluster.addWorker(worker -> worker.clockedBy(() -> Instant.now().plusSeconds(ahead.get())));
      assertThat(sentence(cluster, "clock-apart"))
          .startsWith("The clock of the machine with disk 2 is ")
          .contains(" ahead of ")
          .endsWith("Set it, for example with NTP.");

      ahead.set(0);
      awaitNoProblem(cluster);
    }
  }

  @Test
  void aWorkerCannotBeReached() throws Exception {
    try (DevCluster cluster = DevCluster.start(directory, 1)) {
      String closed = "http://127.0.0.1:" + LeasedPorts.next();
      WorkerSetup setup = anotherWorker(cluster);
      Closeable wrong = start(setup.advertised(closed));
      try (wrong) {
        assertThat(sentence(cluster, "worker-unreachable"))
            .startsWith("Disk 1 runs, but other servers cannot connect to " + closed + ".")
            .contains("--advertise");
      }

      Closeable right = start(setup);
      try (right) {
        awaitNoProblem(cluster);
      }
    }
  }

  @Test
  void aCertificateEndsSoonAndNobodyTrustsIt() throws Exception {
    Instant now = Instant.now();
    TlsFiles.Identity issued =
        new TestAuthority()
            .issue(
                directory.resolve("tls"),
                now.minus(Duration.ofDays(360)),
                now.plus(Duration.ofDays(5)),
                "127.0.0.1");
    try (DevCluster cluster = DevCluster.start(directory, 1)) {
      TlsFiles tls = new TlsFiles(Optional.of(issued), Optional.empty());
      Closeable worker = start(anotherWorker(cluster).withTls(tls));
      try (worker) {
        assertThat(sentence(cluster, "certificate-ends"))
            .startsWith("The certificate of disk 1 ends at ")
            .endsWith("Replace its files; a restart is not needed.");
        assertThat(sentence(cluster, "worker-unreachable"))
            .contains("they do not accept its certificate")
            .endsWith("for this address from an authority in --tls-ca.");

        new TestAuthority()
            .issue(directory.resolve("tls"), now, now.plus(Duration.ofDays(365)), "127.0.0.1");
        await().until(() -> !cluster.master().send("GET", "/").text().contains("certificate-ends"));
      }
    }
  }

  private WorkerSetup anotherWorker(DevCluster cluster) {
    return WorkerSetup.usual(
        directory.resolve("another"),
        LeasedPorts.next(),
        NodeUrl.parse(cluster.master().url()),
        LeasedPorts.next(),
        InstantSource.system());
  }

  private static Closeable start(WorkerSetup worker) throws IOException {
    return worker.start(reason -> {});
  }

  /** As when a disk is unmounted: open files can still be written, but no new ones created. */
  @Test
  void aDiskFailed() throws Exception {
    try (DevCluster cluster = DevCluster.start(directory, 1)) {
      DevNode worker = cluster.worker(0);
      Path mounted = directory.resolve("worker-0/cluster");
      Path unmounted = directory.resolve("unmounted");
      Files.move(mounted, unmounted);
      String value = "v".repeat(20_000);
      while (worker.send("PUT", "/kv/cat", value).status() < 500) {
        // The store has not needed a new file yet.
      }
      assertThat(sentence(cluster, "disk-failed"))
          .startsWith("Disk 0 failed")
          .contains("Repair the disk, then restart its server.");
      assertThat(sentence(cluster, "not-ready"))
          .endsWith("Restart the servers whose disks failed.");
      Files.move(unmounted, mounted);
      worker.restart();
      awaitNoProblem(cluster);
    }
  }

  @Test
  void theStoreOfTheMasterIsClosed() throws Exception {
    try (DevCluster cluster = DevCluster.start(directory, 1)) {
      assertThat(cluster.master().send("POST", "/close").status()).isEqualTo(200);
      assertThat(sentence(cluster, "master-closed")).endsWith("Restart the server to open it.");

      cluster.master().restart();
      awaitNoProblem(cluster);
    }
  }
}
