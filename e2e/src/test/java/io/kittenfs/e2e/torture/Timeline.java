package io.kittenfs.e2e.torture;

import io.kittenfs.simulation.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Draws a round: for each node a lane with its faults, and below them the outcomes of the requests
 * that it received.
 */
final class Timeline {
  private static final int WIDTH = 1100;
  private static final int HEIGHT_OF_COLUMNS = 40;
  private static final int HEIGHT_OF_LABEL = 18;
  private static final int GAP = 14;
  private static final int MAX_COLUMNS = 300;
  private static final int MAX_TICKS = 12;
  private static final long MIN_STEP = TimeUnit.MILLISECONDS.toNanos(200);
  private static final int[] SECONDS_BETWEEN_TICKS = {1, 2, 5, 10, 20, 30, 60, 120, 300, 600};

  private final RoundResult round;
  private final long duration;
  private final long step;
  private final RequestColumns columns;
  private final Drawing drawing = new Drawing("Requests and faults of each node over time");

  Timeline(RoundResult round) {
    this.round = round;
    long lastAnswer = round.operations().stream().mapToLong(Operation::end).max().orElse(0);
    long lastFault = round.incidents().stream().mapToLong(Incident::end).max().orElse(0);
    this.duration = 1 + Math.max(MIN_STEP, Math.max(lastAnswer, lastFault));
    this.step = Math.max(MIN_STEP, duration / MAX_COLUMNS);
    this.columns = new RequestColumns(round, step, (int) (duration / step) + 1);
  }

  /** The drawing with its legend. */
  String html() {
    int y = 0;
    for (String node : nodes()) {
      y = drawLane(node, y) + GAP;
    }
    drawAxis(y);
    return drawing.html(WIDTH, y + 8) + legend();
  }

  /** All nodes, including those without a name, so that no request is missing. */
  private Set<String> nodes() {
    Set<String> nodes = new LinkedHashSet<>(round.nodes().values());
    round.incidents().forEach(it -> nodes.addAll(it.nodes()));
    round.operations().forEach(it -> nodes.add(round.nodeOf(it)));
    return nodes;
  }

  /** Draws the lane of a node, and returns its lower end. */
  private int drawLane(String node, int top) {
    List<Incident> faults =
        round.incidents().stream()
            .filter(it -> it.nodes().contains(node))
            .sorted(Comparator.comparingLong(Incident::start))
            .toList();
    List<Integer> rows = rows(faults);
    int labels = rows.stream().mapToInt(it -> it + 1).max().orElse(0) * HEIGHT_OF_LABEL;
    int bottom = top + labels + HEIGHT_OF_COLUMNS;
    for (int i = 0; i < faults.size(); i++) {
      drawFault(faults.get(i), top + rows.get(i) * HEIGHT_OF_LABEL, bottom);
    }
    double width = Math.round(1000.0 * WIDTH * step / duration) / 1000.0;
    String place = "translate(" + width / 2 + " " + bottom + ") scale(" + width + " -1)";
    drawing.add("<g transform=\"" + place + "\">" + columns.draw(node, HEIGHT_OF_COLUMNS) + "</g>");
    drawing.box(0, bottom, WIDTH, 1, "line");
    drawing.name(node, bottom - HEIGHT_OF_COLUMNS / 2);
    return bottom;
  }

  /** The row for the label of each fault, so that labels do not overlap. */
  private List<Integer> rows(List<Incident> faults) {
    List<Integer> rows = new ArrayList<>();
    List<Integer> ends = new ArrayList<>();
    for (Incident fault : faults) {
      int row = 0;
      while (row < ends.size() && ends.get(row) > leftOf(fault)) {
        row++;
      }
      int end = Math.max(x(fault.end()), leftOf(fault) + Text.width(fault.what())) + 8;
      if (row == ends.size()) {
        ends.add(end);
      } else {
        ends.set(row, end);
      }
      rows.add(row);
    }
    return rows;
  }

  private void drawFault(Incident fault, int top, int bottom) {
    int left = x(fault.start());
    int width = Math.max(3, x(fault.end()) - left);
    int bar = top + HEIGHT_OF_LABEL - 4;
    drawing.box(left, bar, width, bottom - bar, "during");
    drawing.box(left, bar, width, 3, "fault");
    drawing.text(leftOf(fault), bar - 3, "label", fault.what());
  }

  /** The left end of a label: at the start of the fault, or further left if it would not fit. */
  private int leftOf(Incident fault) {
    return Math.max(0, Math.min(x(fault.start()), WIDTH - Text.width(fault.what())));
  }

  private int x(long time) {
    return (int) (time * (double) WIDTH / duration);
  }

  private void drawAxis(int y) {
    int seconds = 0;
    for (int between : SECONDS_BETWEEN_TICKS) {
      seconds = between;
      if (duration / TimeUnit.SECONDS.toNanos(between) <= MAX_TICKS) {
        break;
      }
    }
    for (int at = 0; TimeUnit.SECONDS.toNanos(at) < duration; at += seconds) {
      int x = x(TimeUnit.SECONDS.toNanos(at));
      drawing.box(x, y - GAP, 1, 5, "line");
      if (x < WIDTH - Text.width(at + " s")) {
        drawing.text(x, y + 4, "quiet", at + " s");
      }
    }
  }

  private String legend() {
    StringBuilder legend = new StringBuilder("<p class=\"legend\">");
    for (Outcome outcome : Outcome.values()) {
      legend.append("<span class=\"").append(outcome.style()).append("\">");
      legend.append(outcome.words()).append("</span> ");
    }
    return legend
        + "<span class=\"fault\">fault</span> The highest column stands for "
        + Text.count(columns.highest(), "request")
        + " in "
        + TimeUnit.NANOSECONDS.toMillis(step)
        + " ms.</p>\n";
  }
}
