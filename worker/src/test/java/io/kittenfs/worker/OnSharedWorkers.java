package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.RawClient;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests that change nothing but keys share two workers. Each test finds them empty. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OnSharedWorkers {
  TwoWorkers workers;

  /** Of the first worker. */
  RawClient client;

  @BeforeAll
  void startWorkers(@TempDir Path data) {
    workers = new TwoWorkers(data);
    client = workers.first.client();
  }

  @AfterEach
  void deleteAllKeys() {
    assertThat(client.send("DELETE", "/kv?prefix=&exact&forever").status()).isEqualTo(200);
    assertThat(client.send("DELETE", "/clear").status()).as("the node-local keys").isEqualTo(200);
  }

  @AfterAll
  void stopWorkers() {
    workers.close();
  }
}
