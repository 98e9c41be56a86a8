package io.kittenfs.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.error.KittenException;
import io.kittenfs.files.DirectoryLock;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.http.RawClient;
import io.kittenfs.worker.WorkerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers share a JVM, and leave nothing behind in it. */
class KittenServerTest {
  @TempDir private Path directory;

  private final int firstPort = LeasedPorts.next();
  private final int secondPort = LeasedPorts.next();

  private KittenServer start(String name, int port) throws IOException {
    return KittenServer.start(ServerSettings.of(directory.resolve(name), port, Map.of()));
  }

  private static RawClient client(KittenServer server) {
    return new RawClient(server.address().port());
  }

  /** The second round needs the ports and the locks of the first. */
  private Void useTwoServersTwice() throws IOException {
    try (KittenServer one = start("one", firstPort);
        KittenServer two = start("two", secondPort)) {
      assertThat(client(one).sendText("PUT", "/kv/box/cat", "Tom").status()).isEqualTo(201);
      assertThat(client(two).sendText("PUT", "/kv/box/cat", "Kit").status()).isEqualTo(201);
    }
    try (KittenServer one = start("one", secondPort);
        KittenServer two = start("two", firstPort)) {
      assertThat(client(one).send("GET", "/kv/box/cat").text()).isEqualTo("Tom");
      assertThat(client(two).send("GET", "/kv/box/cat").text()).isEqualTo("Kit");
    }
    return null;
  }

  @Test
  void twoServersLeaveNoThreadPortOrLock() throws Exception {
    // Threads inherit their group, which tells them from those of other tests.
    ThreadGroup group = new ThreadGroup("servers");
    FutureTask<Void> use = new FutureTask<>(this::useTwoServersTwice);
    new Thread(group, use).start();
    use.get();

    await().untilAsserted(() -> assertThat(threadsOf(group)).isEmpty());
  }

  private static List<String> threadsOf(ThreadGroup group) {
    Thread[] threads = new Thread[1000];
    return Arrays.stream(threads, 0, group.enumerate(threads)).map(Thread::getName).toList();
  }

  @Test
  void aNewDiskFoundsNoClusterBesideOneWithData() throws IOException {
    try (KittenServer server = start("old", firstPort)) {
      assertThat(client(server).sendText("PUT", "/kv/box/cat", "Tom").status()).isEqualTo(201);
    }
    // The master's data were lost with a disk. It would accept the first worker as the founder.
    ServerSettings fresh = ServerSettings.of(directory.resolve("new"), firstPort, Map.of());
    WorkerSettings old = ServerSettings.of(directory.resolve("old")).workers().get(0);
    ServerSettings both =
        new ServerSettings(fresh.order(), fresh.master(), List.of(fresh.workers().get(0), old));

    try (KittenServer server = KittenServer.start(both)) {
      assertThat(client(server).send("GET", "/kv/box/cat").text()).isEqualTo("Tom");
      assertThat(server.workerAddresses()).hasSize(2);
    }
  }

  @Test
  void aFailedStartFreesWhatItHadTaken() throws IOException {
    DirectoryLock other = DirectoryLock.acquire(directory.resolve("one/worker"));
    try (other) {
      assertThatThrownBy(() -> start("one", firstPort)).isInstanceOf(KittenException.class);
    }

    try (KittenServer server = start("one", firstPort)) {
      assertThat(client(server).send("GET", "/ready").status()).isEqualTo(200);
    }
  }
}
