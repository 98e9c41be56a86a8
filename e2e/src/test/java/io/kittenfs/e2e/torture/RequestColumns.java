package io.kittenfs.e2e.torture;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.simulation.history.Operation;
import java.util.HashMap;
import java.util.Map;

/** The number of requests by node, interval and outcome. */
final class RequestColumns {
  private static final int LOWEST = 2;

  private record Column(String node, int step) {}

  private final Map<Column, Multiset<Outcome>> columns = new HashMap<>();
  private final int steps;
  private final int highest;

  /**
   * @param step length of an interval in nanoseconds
   * @param steps number of intervals
   */
  RequestColumns(RoundResult round, long step, int steps) {
    this.steps = steps;
    for (Operation operation : round.operations()) {
      String node = round.nodeOf(operation);
      columns
          .computeIfAbsent(
              new Column(node, (int) (operation.end() / step)),
              it -> EnumMultiset.create(Outcome.class))
          .add(Outcome.of(operation));
    }
    this.highest = columns.values().stream().mapToInt(Multiset::size).max().orElse(1);
  }

  /** The maximum number of requests in one column. */
  int highest() {
    return highest;
  }

  /**
   * Draws the columns of a node as vertical lines one unit apart, which start at zero, with the
   * outcomes on top of each other.
   *
   * @param height of the highest column of all nodes
   */
  String draw(String node, int height) {
    StringBuilder elements = new StringBuilder();
    int[] tops = new int[steps];
    for (Outcome outcome : Outcome.values()) {
      StringBuilder lines = new StringBuilder();
      for (int i = 0; i < steps; i++) {
        Multiset<Outcome> requests = columns.get(new Column(node, i));
        if (requests != null && requests.contains(outcome)) {
          // Even a single request among hundreds must be visible.
          int length = Math.max(LOWEST, requests.count(outcome) * height / highest);
          lines.append('M').append(i).append(' ').append(tops[i]).append('v').append(length);
          tops[i] += length;
        }
      }
      if (!lines.isEmpty()) {
        elements.append("<path class=\"").append(outcome.style()).append("\" d=\"");
        elements.append(lines).append("\"/>");
      }
    }
    return elements.toString();
  }
}
