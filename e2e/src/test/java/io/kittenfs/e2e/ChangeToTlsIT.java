package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.fixture.TestAuthority;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster changes to TLS node by node, in the steps of docs/nodes.md, and answers throughout. */
class ChangeToTlsIT {
  private static final int KEYS = 8;

  @TempDir private Path directory;
  private final TestAuthority authority = new TestAuthority();
  private final SSLContext trusting = authority.trusting().sslContext();
  private final Map<String, Integer> ports =
      Map.of(
          "master", LeasedPorts.next(),
          "worker0", LeasedPorts.next(),
          "worker1", LeasedPorts.next());
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private TlsFiles files;

  @BeforeEach
  void start() throws Exception {
    files = authority.node(directory.resolve("tls"));
    inClear("master", "--new-cluster");
    inClear("worker0", "--master", "http://127.0.0.1:" + ports.get("master"));
    inClear("worker1", "--master", "http://127.0.0.1:" + ports.get("master"));
    await("every key has an owner").until(() -> status("master", "/ready") == 200);
    for (int key = 0; key < KEYS; key++) {
      assertThat(
              nodes
                  .get("master")
                  .send(
                      "PUT",
                      "/kv/" + key,
                      BodyPublishers.ofString("value" + key),
                      BodyHandlers.ofString())
                  .statusCode())
          .isEqualTo(201);
    }
  }

  @AfterEach
  void stop() {
    nodes.values().forEach(Node::close);
  }

  @Test
  void everyKeyIsThereAfterEachStep() throws Exception {
    String clearMaster = "http://127.0.0.1:" + ports.get("master");
    String master = "https://127.0.0.1:" + ports.get("master");
    overTls("worker0", "--master", clearMaster);
    assertEveryNodeAnswers();
    overTls("worker1", "--master", clearMaster);
    assertEveryNodeAnswers();
    overTls("master");
    overTls("worker0", "--master", master);
    overTls("worker1", "--master", master);
    assertEveryNodeAnswers();
    assertThat(nodes.get("master").send("GET", "/workers").body()).doesNotContain("http://");
  }

  private void inClear(String name, String... flags) throws Exception {
    restart(
        name, setup(name).flags("--tls-ca", files.authorities().orElseThrow().toString()), flags);
  }

  private void overTls(String name, String... flags) throws Exception {
    restart(name, setup(name).tls(files, trusting), flags);
  }

  private NodeSetup setup(String name) {
    NodeSetup setup =
        name.equals("master")
            ? NodeSetup.master(directory, name)
            : NodeSetup.worker(directory, name);
    return setup.at(ports.get(name));
  }

  private void restart(String name, NodeSetup setup, String... flags)
      throws IOException, InterruptedException {
    if (nodes.containsKey(name)) {
      nodes.get(name).stop();
    }
    nodes.put(name, setup.flags(flags).start());
  }

  private int status(String name, String path) throws InterruptedException {
    return nodes.get(name).send("GET", path).statusCode();
  }

  private void assertEveryNodeAnswers() {
    for (Node node : nodes.values()) {
      for (int key = 0; key < KEYS; key++) {
        String path = "/kv/" + key;
        String value = "value" + key;
        await(node.url(path))
            .untilAsserted(() -> assertThat(node.send("GET", path).body()).isEqualTo(value));
      }
    }
  }
}
