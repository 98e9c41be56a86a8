package io.kittenfs.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.event.EventRule;
import io.kittenfs.model.event.WebhookTarget;
import io.kittenfs.transport.Webhook;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The receiver of a webhook. While it is unreliable, it is slow or down, loses its answers, or
 * fails after taking an event.
 */
final class SimulatedReceiver {
  static final String NAME = "receiver";

  /** Sends the events of a bucket to it. */
  static final String RULE =
      "<NotificationConfiguration><QueueConfiguration><Queue>%s</Queue><Event>s3:ObjectCreated:*</Event><Event>s3:ObjectRemoved:*</Event></QueueConfiguration></NotificationConfiguration>"
          .formatted(EventRule.arnOf(NAME));

  /** The settings of a master that knows it. */
  static final S3Settings SETTINGS =
      new S3Settings(
          List.of(),
          false,
          List.of(),
          Optional.empty(),
          false,
          LockRule.DEFAULT_MAX_RETENTION,
          false,
          Optional.empty(),
          Map.of(NAME, new WebhookTarget(okhttp3.HttpUrl.get("http://receiver.invalid/"), "")));

  private final Simulator simulator;

  /** The object in the event with the highest sequencer, by key. */
  private final Map<String, JsonNode> last = new TreeMap<>();

  private final List<JsonNode> events = new ArrayList<>();
  private boolean isUnreliable;
  private long downUntil;
  private long maxWaiting = 1_000_000;

  SimulatedReceiver(Simulator simulator) {
    this.simulator = simulator;
  }

  void setUnreliable(boolean isSo) {
    isUnreliable = isSo;
  }

  void setDownFor(Duration time) {
    downUntil = simulator.now() + time.toNanos();
  }

  /** All that it has taken, in that order. */
  List<JsonNode> events() {
    return events;
  }

  /** The limit of the masters that start from now on. */
  void setMaxWaiting(long limit) {
    maxWaiting = limit;
  }

  long maxWaiting() {
    return maxWaiting;
  }

  /** The ETags of the objects that exist according to their last events. */
  Map<String, String> objects() {
    return Maps.transformValues(
        Maps.filterValues(last, object -> object.has("eTag")),
        object -> object.path("eTag").asText());
  }

  Webhook from(SimulatedProcess sender) {
    return json -> {
      int fate = isUnreliable ? simulator.random().nextInt(40) : -1;
      if (fate == 0) {
        setDownFor(simulator.between(0, 20_000));
      }
      sender.sleepUninterruptibly(simulator.between(0, fate == 1 ? 10_000 : 5));
      boolean isUp = simulator.now() >= downUntil && sender.isAlive();
      if (isUp) {
        take(json);
      }
      return isUp && fate != 2
          ? Optional.empty()
          : Optional.of(new Webhook.Rejection("timeout.", false, Duration.ZERO));
    };
  }

  private void take(String json) {
    try {
      JsonNode event = WireJson.read(json.getBytes(StandardCharsets.UTF_8), JsonNode.class);
      events.add(event);
      last.merge(
          event.path("Key").asText(),
          event.findValue("object"),
          BinaryOperator.maxBy(Comparator.comparing(object -> object.path("sequencer").asText())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
