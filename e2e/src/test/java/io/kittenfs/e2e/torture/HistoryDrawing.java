package io.kittenfs.e2e.torture;

import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Draws a few operations of one key: a row for each client, and a bar for each operation from its
 * start to its end. Time is stretched until each bar has room for its text, because only the order
 * of starts and ends matters.
 */
final class HistoryDrawing {
  private static final int HEIGHT = 54;
  private static final int GAP = 10;
  private static final int STEP = 14;
  private static final int PADDING = 10;
  private static final int MAX_TEXT = 60;

  /** The start or the end of an operation. */
  private record Instant(long time, boolean isEnd, Operation operation) {
    /**
     * The order of instants at the same time: a client receives a response before its next request.
     */
    int rank() {
      boolean hasBegunBefore = operation.start() < time;
      return hasBegunBefore ? 0 : isEnd ? 2 : 1;
    }
  }

  private final List<Operation> operations;
  private final Map<Operation, Integer> starts = new HashMap<>();
  private final Map<Operation, Integer> ends = new HashMap<>();

  HistoryDrawing(List<Operation> operations) {
    this.operations = operations;
  }

  String html() {
    int width = place();
    Drawing drawing = new Drawing("Requests of each client in the order of time");
    List<Integer> clients = operations.stream().map(Operation::client).distinct().toList();
    for (int i = 0; i < clients.size(); i++) {
      drawing.name("client " + clients.get(i), i * (HEIGHT + GAP) + HEIGHT / 2);
      drawing.box(0, i * (HEIGHT + GAP) + HEIGHT / 2, width, 1, "line");
    }
    Operation last = last();
    for (Operation operation : operations) {
      int row = clients.indexOf(operation.client());
      draw(drawing, operation, row * (HEIGHT + GAP) + 1, operation.equals(last));
    }
    return drawing.html(width, clients.size() * (HEIGHT + GAP));
  }

  /** Places all starts and ends in their order, and returns the position of the last. */
  private int place() {
    List<Instant> instants = new ArrayList<>();
    for (Operation operation : operations) {
      instants.add(new Instant(operation.start(), false, operation));
      instants.add(new Instant(operation.end(), true, operation));
    }
    instants.sort(Comparator.comparingLong(Instant::time).thenComparingInt(Instant::rank));
    int x = 0;
    for (Instant instant : instants) {
      Operation operation = instant.operation();
      if (instant.isEnd()) {
        x = Math.max(x, starts.get(operation) + width(texts(operation)) + 2 * PADDING);
        ends.put(operation, x);
      } else {
        starts.put(operation, x);
      }
      x += STEP;
    }
    return x;
  }

  /** The width of an operation, whose first text is bold and whose last is small. */
  private static int width(List<String> texts) {
    int first = Text.width(texts.get(0)) * 11 / 10;
    int last = Text.width(texts.get(2)) * 9 / 10;
    return Math.max(first, Math.max(Text.width(texts.get(1)), last));
  }

  /** The operation that ended last: without its response, there was an order. */
  private Operation last() {
    return operations.stream()
        .filter(it -> Outcome.of(it) == Outcome.ANSWERED)
        .max(Comparator.comparingLong(Operation::end))
        .orElseThrow();
  }

  private void draw(Drawing drawing, Operation operation, int y, boolean isLast) {
    int x = starts.get(operation);
    String style = isLast ? "operation wrong" : "operation " + Outcome.of(operation).style();
    drawing.box(x + 1, y, ends.get(operation) - x, HEIGHT - 2, style);
    List<String> texts = texts(operation);
    drawing.text(x + PADDING, y + 16, "request", texts.get(0));
    drawing.text(x + PADDING, y + 31, "answer", texts.get(1));
    drawing.text(x + PADDING, y + 46, "quiet", texts.get(2));
  }

  private static List<String> texts(Operation operation) {
    String answer =
        operation.answer() instanceof Answer.Unknown ? "? no answer yet" : "" + operation.answer();
    String time =
        String.format(
            Locale.ROOT,
            "%.3f s + %.1f ms, %s",
            operation.start() / 1e9,
            (operation.end() - operation.start()) / 1e6,
            operation.via());
    return Stream.of(operation.request().toString(), "→ " + answer, time)
        .map(it -> Text.shorten(it, MAX_TEXT))
        .toList();
  }
}
