package io.kittenfs.simulation;

import com.google.common.base.Stopwatch;
import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.fixture.SideBySide;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Runs many seeds, on all cores, until one fails. This is {@code tests/simulate.sh}. */
public final class ManyRuns {
  private static final int FOUND_AN_ERROR = 3;

  private final Path directory;

  /** What each seed plays: random, promises, accounts or events. */
  private final String kind = System.getProperty("kittenfs.run", "random");

  private final AtomicLong next;
  private final long end;
  private final PassedSeeds passed;
  private final LongAdder completed = new LongAdder();
  private final LongAdder answered = new LongAdder();
  private final Multiset<String> faults = ConcurrentHashMultiset.create();

  /** By seed. */
  private final NavigableMap<Long, String> failures = new ConcurrentSkipListMap<>();

  private ManyRuns(Path directory, long first, long count, PassedSeeds passed) {
    this.passed = passed;
    this.directory = directory;
    this.next = new AtomicLong(first);
    this.end = first + count;
  }

  /**
   * Prints a summary, or the failure of the lowest seed.
   *
   * @param arguments a directory for files, the first seed, the number of seeds, and optionally the
   *     file of the {@link PassedSeeds}
   */
  public static void main(String[] arguments) throws IOException {
    long count = Long.parseLong(arguments[2]);
    Stopwatch time = Stopwatch.createStarted();
    PassedSeeds passed = new PassedSeeds(Stream.of(arguments).skip(3).map(Path::of).findFirst());
    ManyRuns runs = run(Path.of(arguments[0]), Long.parseLong(arguments[1]), count, passed);
    if (!runs.failures.isEmpty()) {
      System.out.println(runs.failures.firstEntry().getValue());
      System.exit(FOUND_AN_ERROR);
    }
    System.out.printf(
        Locale.ROOT,
        "No error in %,d seeds, %d s%s%n",
        runs.completed.sum(),
        time.elapsed().toSeconds(),
        !runs.kind.equals("random")
            ? ""
            : String.format(
                Locale.ROOT,
                ": %,d requests, of which %,d were carried out",
                runs.completed.sum() * RandomRun.REQUESTS,
                runs.answered.sum()));
    if (runs.completed.sum() < count) {
      System.out.printf(
          Locale.ROOT,
          "%,d further seeds passed earlier with these sources; --fresh runs them again%n",
          count - runs.completed.sum());
    }
    new TreeSet<>(runs.faults.elementSet())
        .forEach(
            kind -> System.out.printf(Locale.ROOT, "%,8d %s%n", runs.faults.count(kind), kind));
  }

  /** Runs seeds from the first one on. */
  static ManyRuns run(Path directory, long first, long count) throws IOException {
    return run(directory, first, count, new PassedSeeds(Optional.empty()));
  }

  private static ManyRuns run(Path directory, long first, long count, PassedSeeds passed)
      throws IOException {
    ManyRuns runs = new ManyRuns(directory, first, count, passed);
    Closeable logs = Journal.captureLogs();
    int threads = Runtime.getRuntime().availableProcessors();
    try (logs) {
      SideBySide.forEach(Collections.nCopies(threads, runs), ManyRuns::work);
    }
    return runs;
  }

  List<String> failures() {
    return List.copyOf(failures.values());
  }

  /** How many requests were neither refused nor left without an answer. */
  long carriedOut() {
    return answered.sum();
  }

  private void work() {
    for (long seed = next.getAndIncrement();
        seed < end && failures.isEmpty();
        seed = next.getAndIncrement()) {
      if (passed.contains(seed)) {
        continue;
      }
      try {
        switch (kind) {
          case "promises" -> new PromiseRun(seed).run(directory);
          case "accounts" -> AccountsRun.run(seed, directory);
          case "events" -> EventsRun.run(seed, directory);
          default -> {
            RandomRun run = new RandomRun(seed).run(directory);
            answered.add(run.carriedOut());
            faults.addAll(run.faults());
          }
        }
        completed.increment();
        passed.add(seed);
      } catch (AssertionError e) {
        failures.put(seed, e.getMessage());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
