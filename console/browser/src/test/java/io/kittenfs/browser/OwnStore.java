package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ObjectArrays;
import io.kittenfs.http.Reply;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives each test class its own store with tokens, because locks and counts concern all of a store.
 */
abstract class OwnStore {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  static SmallCluster store;
  static ConsolePage page;

  @BeforeAll
  static void start(@TempDir Path directory) {
    store = SmallCluster.guarded(directory);
    page =
        new ConsolePage(
            SETUP.browser(), "http://" + Chromium.HOST_NAME + ":" + store.master().port());
  }

  @AfterAll
  static void stop() {
    SETUP.browser().openNewWindow();
    store.close();
  }

  /** Sends a request as an admin, which must succeed. */
  static Reply send(String method, String target, String body, String... headers) {
    Reply reply =
        store
            .master()
            .sendText(
                method, target, body, ObjectArrays.concat(WithAndWithoutSecret.ADMIN, headers));
    assertThat(reply.status()).as(reply.text()).isBetween(200, 299);
    return reply;
  }

  static JsonNode get(String target) {
    return store.master().send("GET", target, WithAndWithoutSecret.ADMIN).json();
  }

  /** A token that may read and write one bucket. */
  static String ownerOf(String bucket) {
    return store.token(List.of("read", "write"), List.of(bucket + "/"));
  }
}
