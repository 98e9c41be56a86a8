package io.kittenfs.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.Reply;
import io.kittenfs.store.keys.BodyRules;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that the HTTP server cannot parse. */
class UnreadableRequestTest {
  /**
   * The response has a body, even if the request was a HEAD. A client that reused the connection
   * would take that body for the response to its next request.
   */
  @Test
  void isTheLastOnItsConnectionAndTheAnswerSaysSo(@TempDir Path directory) {
    BodyRules bodies = BodyRules.withImports(Long.MAX_VALUE, Optional.empty());
    try (TestNode node = TestNode.start(directory, bodies, routes -> {})) {
      Reply refused = node.client().send("GET", "/get/k?a b=1");

      assertThat(refused.status()).isEqualTo(400);
      assertThat(refused.header("Connection")).isEqualTo("close");
    }
  }
}
