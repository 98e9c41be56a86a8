package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.Closer;
import io.kittenfs.http.OneConnection;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A page that follows the feed with {@code EventSource} learns of failures, and outlasts them. */
@NeedsChromium
class EventSourceIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  private static final String FEED = "/kv:changes?prefix=event-source/";
  private static final String PAGE =
      """
      window.seen = [];
      const source = new EventSource(arguments[0]);
      source.onmessage = event => seen.push(JSON.parse(event.data).key);
      source.addEventListener('cursor', () => seen.push('cursor'));
      for (const type of ['gone', 'problem']) {
        source.addEventListener(type, event => seen.push(type + ' ' + JSON.parse(event.data).status));
      }
      source.addEventListener('gone', () => source.close());
      source.onerror = () => source.readyState === EventSource.CLOSED && seen.push('closed');
      """;

  private static void follow(String target) {
    SETUP.browser().get("http://127.0.0.1:" + SETUP.cluster().worker().port() + "/health");
    SETUP.browser().executeScript(PAGE, target);
  }

  private static String seen() {
    return (String) SETUP.browser().executeScript("return seen.join()");
  }

  private static String firstSeen() {
    return await().until(EventSourceIT::seen, events -> !events.isEmpty());
  }

  @Test
  void aStaleCursorIsAnEvent() {
    String cursor = SETUP.cluster().worker().send("GET", FEED).json().path("cursor").asText();
    String ofAnotherCluster = "0".repeat(12) + cursor.substring(12);
    follow(FEED + "&since=" + ofAnotherCluster);
    assertThat(firstSeen()).isEqualTo("gone 410");
  }

  @Test
  void aWrongRequestIsNotRepeated() {
    follow(FEED + "&since=nonsense");
    assertThat(firstSeen()).isEqualTo("closed");
  }

  @Test
  void aFullNodeIsAskedAgain() throws IOException {
    try (Closer others = Closer.create()) {
      String head;
      do {
        OneConnection other = others.register(new OneConnection(SETUP.cluster().worker().port()));
        head = other.ask(OneConnection.get(FEED, "Accept: application/x-ndjson"));
      } while (head.startsWith("HTTP/1.1 200"));
      follow(FEED);
      assertThat(firstSeen()).startsWith("problem 503");
    }
    await().until(() -> seen().contains("cursor"));
    SETUP.cluster().put("event-source/cat", "meow");
    await().until(() -> seen().contains("event-source/cat"));
  }
}
