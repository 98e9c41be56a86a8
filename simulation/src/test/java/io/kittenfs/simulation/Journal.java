package io.kittenfs.simulation;

import java.io.Closeable;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** What the processes of one simulation log, and the faults, with their virtual times. */
final class Journal {
  private final LongSupplier nanos;
  private final List<String> lines = new ArrayList<>();

  /** Words in the errors that the faults of this simulation explain. */
  private final Set<String> expected = new HashSet<>();

  Journal(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Sends what simulated processes log to their journals, until the result is closed. */
  static Closeable captureLogs() {
    PrintStream before = System.err;
    System.setErr(
        new PrintStream(before, true, StandardCharsets.UTF_8) {
          @Override
          public void println(String line) {
            if (Thread.currentThread() instanceof Simulator.Carrier carrier) {
              // Without the real time, with which the logger begins a line.
              carrier.log(line.replaceFirst("^[0-9]{4}-\\S+ ", ""));
            } else {
              before.println(line);
            }
          }

          @Override
          public void println(Object line) {
            println(String.valueOf(line));
          }
        });
    return () -> System.setErr(before);
  }

  void add(String who, String line) {
    lines.add(String.format(Locale.ROOT, "%8.3f %s: %s", nanos.getAsLong() / 1e9, who, line));
  }

  List<String> lines() {
    return List.copyOf(lines);
  }

  /** Allows nodes to log errors that contain these words. */
  void allowErrors(String... words) {
    expected.addAll(List.of(words));
  }

  List<String> unexpectedErrors() {
    return IntStream.range(0, lines.size())
        .filter(i -> lines.get(i).contains(": ERROR "))
        // With the next line, which has the cause.
        .mapToObj(i -> String.join("\n", lines.subList(i, Math.min(i + 2, lines.size()))))
        .filter(error -> expected.stream().noneMatch(error::contains))
        .toList();
  }

  /** The number of lines that contain these words. */
  long count(String words) {
    return lines.stream().filter(line -> line.contains(words)).count();
  }
}
