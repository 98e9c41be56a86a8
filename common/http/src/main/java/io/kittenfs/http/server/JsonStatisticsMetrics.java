package io.kittenfs.http.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import io.kittenfs.http.Json;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Exports every number and flag in the JSON statistics of a node as a gauge: {@code {"total":
 * {"keys": 2}}} is {@code kittenfs_total_keys}. Objects in a list are labelled with their first
 * member: {@code {"groups": [{"group": 7, "lag": 1}]}} is {@code kittenfs_groups_lag{group="7"}}.
 * So the metrics always agree with the JSON. The member {@code problems} becomes {@code
 * kittenfs_problems{type="…"}}. Safe for use by many threads.
 */
final class JsonStatisticsMetrics implements MultiCollector {
  private static final String PROBLEMS_METRIC_NAME = "kittenfs_problems";

  private final Supplier<Object> statistics;
  private final Predicate<String> mayReadPrefix;

  /**
   * @param statistics the statistics, as Jackson writes them; null when there are none now
   * @param mayReadPrefix whether the reader may read all keys with a prefix
   */
  JsonStatisticsMetrics(Supplier<Object> statistics, Predicate<String> mayReadPrefix) {
    this.statistics = statistics;
    this.mayReadPrefix = mayReadPrefix;
  }

  @Override
  public MetricSnapshots collect() {
    Map<String, List<GaugeDataPointSnapshot>> gauges = new TreeMap<>();
    Object now = statistics.get();
    if (now != null) {
      collect("kittenfs", Json.tree(now), Labels.EMPTY, gauges);
    }
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    gauges.forEach((name, points) -> {
      GaugeSnapshot.Builder gauge =
          GaugeSnapshot.builder()
              .name(name)
              .help(
                  name.equals(PROBLEMS_METRIC_NAME)
                      ? "The number of problems of each type"
                      : "Same as in the JSON statistics of the node");
      points.forEach(gauge::dataPoint);
      all.metricSnapshot(gauge.build());
    });
    return all.build();
  }

  private void collect(
      String name, JsonNode node, Labels labels, Map<String, List<GaugeDataPointSnapshot>> gauges) {
    if (node.isNumber() || node.isBoolean()) {
      double value = node.isBoolean() ? (node.asBoolean() ? 1 : 0) : node.asDouble();
      gauges
          .computeIfAbsent(name, _ -> new ArrayList<>())
          .add(GaugeDataPointSnapshot.builder().value(value).labels(labels).build());
    } else if (node.isObject() && name.equals(PROBLEMS_METRIC_NAME)) {
      node.forEachEntry((type, problems) ->
          collect(name, countVisible(problems), Labels.of("type", type), gauges));
    } else if (node.isObject()) {
      collect(name, node.properties().stream(), labels, gauges);
    } else if (node.isArray()) {
      for (JsonNode element : node) {
        if (element.isObject()
            && !element.isEmpty()
            && (!element.has("bucket")
                || mayReadPrefix.test(element.get("bucket").asText() + "/"))) {
          Map.Entry<String, JsonNode> first = element.properties().iterator().next();
          Labels which = Labels.of(first.getKey(), first.getValue().asText());
          collect(name, element.properties().stream().skip(1), which, gauges);
        }
      }
    }
  }

  private void collect(
      String name,
      Stream<Map.Entry<String, JsonNode>> members,
      Labels labels,
      Map<String, List<GaugeDataPointSnapshot>> gauges) {
    members.forEach(
        member -> collect(name + "_" + member.getKey(), member.getValue(), labels, gauges));
  }

  /**
   * Counts the problems that the reader of the metrics may see. In the JSON, each problem is a list
   * of prefixes, and is visible only to a reader who may read all of them.
   */
  private JsonNode countVisible(JsonNode problems) {
    return LongNode.valueOf(
        problems
            .valueStream()
            .filter(
                prefixes -> prefixes.valueStream().map(JsonNode::asText).allMatch(mayReadPrefix))
            .count());
  }
}
