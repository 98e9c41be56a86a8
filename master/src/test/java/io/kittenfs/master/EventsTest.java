package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Iterables;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.master.events.EventHistory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that connect late, or reconnect, get the earlier events of the cluster. */
class EventsTest {
  @TempDir Path data;
  private final FakeClock clock = new FakeClock();
  private MasterFixture master;
  private FakeCluster cluster;
  private RawClient client;

  @BeforeEach
  void start() {
    master = new MasterFixture(data, clock, Duration.ZERO);
    client = new RawClient(URI.create(master.server().url()).getPort());
    cluster = new FakeCluster(master);
    cluster.join();
    clock.move(Duration.ofSeconds(1));
    // Before the worker claims the slots. Otherwise they would count as slots that it had before.
    awaitEvent("slots-given");
    cluster.awaitOwners();
    awaitEvent("slots-claimed");
  }

  private void awaitEvent(String type) {
    await().until(() -> events().findValuesAsText("type").contains(type));
  }

  @AfterEach
  void stop() {
    cluster.close();
    master.close();
  }

  private JsonNode events(String... headers) {
    return client.send("GET", "/events", headers).json();
  }

  @Test
  void theNewestIsLast() {
    JsonNode events = events();
    assertThat(events.findValuesAsText("type"))
        .startsWith("master-opened", "worker-joined")
        .contains("slots-given");
    JsonNode joined = events.path(1);
    assertThat(joined.path("text").asText()).startsWith("Disk 0 joined at http://127.0.0.1:");
    assertThat(joined.path("level").asText()).isEqualTo("info");
    assertThat(joined.path("time").asText()).startsWith(clock.instant().toString().substring(0, 4));
    assertThat(events("Last-Event-ID: " + joined.path("id").asLong())).hasSize(events.size() - 2);
  }

  @Test
  void aFeedGoesOnWhereItBrokeOff() throws Exception {
    long first = events().path(0).path("id").asLong();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(master.server().url() + "/events"))
            .header("Accept", "text/event-stream")
            .header("Last-Event-ID", Long.toString(first))
            .build();
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                HttpClient.newHttpClient().send(request, BodyHandlers.ofInputStream()).body(),
                StandardCharsets.UTF_8))) {
      assertThat(lines.readLine()).startsWith("id: ");
      assertThat(lines.readLine()).startsWith("data: {").contains("Disk 0 joined");
      cluster.join();
      awaitLine(lines, "Disk 1 joined");
    }
  }

  private static void awaitLine(BufferedReader lines, String text) throws IOException {
    String line = lines.readLine();
    while (!line.contains(text)) {
      line = lines.readLine();
    }
  }

  @Test
  void feedsOfEventsLeaveRoomForThoseOfARebalance() throws Exception {
    HttpClient http = HttpClient.newHttpClient();
    List<InputStream> open = new ArrayList<>();
    HttpResponse<InputStream> response;
    do {
      response = http.send(feed("/events"), BodyHandlers.ofInputStream());
      open.add(response.body());
    } while (response.statusCode() == 200);
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(http.send(feed("/rebalance"), BodyHandlers.ofString()).statusCode()).isEqualTo(200);
    for (InputStream each : open) {
      each.close();
    }
  }

  @Test
  void whoAsksForTheHeadOfAFeedHoldsNothing() {
    for (int i = 0; i < 20; i++) {
      Reply head = client.send("HEAD", "/events", "Accept: text/event-stream");
      assertThat(head.status()).isEqualTo(200);
      assertThat(head.header("Content-Type")).isEqualTo("text/event-stream");
    }
  }

  private HttpRequest feed(String path) {
    return HttpRequest.newBuilder(URI.create(master.server().url() + path))
        .header("Accept", "text/event-stream")
        .build();
  }

  @Test
  void whatIsNoIdIsRefused() {
    Reply refused = client.send("GET", "/events", "Last-Event-ID: latest");
    assertThat(refused.status()).isEqualTo(400);
    assertThat(refused.detail()).contains("Last-Event-ID");
  }

  @Test
  void onlyTheLastThousandAreKept() {
    EventHistory history = new EventHistory(clock);
    IntStream.range(0, 1500)
        .forEach(i -> history.add("type", EventHistory.Level.INFO, Integer.toString(i)));
    List<EventHistory.Event> kept = history.after(0);
    assertThat(kept).hasSize(1000).isSortedAccordingTo((a, b) -> Long.compare(a.id(), b.id()));
    assertThat(Iterables.getLast(kept).text()).isEqualTo("1499");
  }
}
