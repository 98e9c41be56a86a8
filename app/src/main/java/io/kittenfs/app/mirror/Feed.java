package io.kittenfs.app.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The changes below a prefix, page by page. */
record Feed(RemoteKeys keys, String prefix) {
  static final String START = "start";

  /** See {@code GET /kv:changes}. */
  record Page(
      List<JsonNode> changes,
      String cursor,
      String cluster,
      boolean more,
      Optional<String> delayed) {
    /** Whether it has all changes that were acknowledged before it was asked for. */
    boolean isComplete() {
      return !more && delayed.isEmpty();
    }
  }

  /** The page after a cursor; if it waits, up to twenty seconds for a change. */
  Page next(String since, boolean waits) throws IOException {
    JsonNode page =
        keys.read(
            keys.url(KvProtocol.CHANGES)
                .addQueryParameter("prefix", prefix)
                .addQueryParameter("since", since)
                .addQueryParameter("wait", waits ? "20s" : "0s"));
    if (!page.path("changes").isArray() || !page.hasNonNull("cursor")) {
      throw new CommandFailure("The answer is no page of changes. Check KITTEN_URL.");
    }
    return new Page(
        page.path("changes").valueStream().toList(),
        page.path("cursor").asText(),
        page.path("cluster").asText(),
        page.path("more").asBoolean(),
        Optional.ofNullable(page.path("delayed").asText(null)));
  }
}
