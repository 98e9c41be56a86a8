package io.kittenfs.e2e.torture;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs one round after the other until the time is over, and writes a report. Started by {@code
 * tests/torture.sh}, which explains the options.
 */
@Command(name = "torture.sh")
public final class Torture implements Callable<Integer> {
  /** Duration of the faults in a round. */
  private static final Duration FAULTS = Duration.ofSeconds(60);

  /** Minimum duration of the faults, below which it is not worth starting a cluster. */
  private static final Duration MIN_DURATION = Duration.ofSeconds(15);

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final int WRONG = 3;

  @Option(names = "--seed", required = true)
  private long seed;

  @Option(names = "--minutes", required = true)
  private int minutes;

  /** Alternates between one and three by default. */
  @Option(names = "--replicas")
  private Integer replicas;

  /** For the report, and for the data and logs of the current round. */
  @Option(names = "--directory", required = true)
  private Path directory;

  /** Whether this process has separate network and mount namespaces. */
  @Option(names = "--own-namespaces")
  private boolean ownNamespaces;

  /** Whether the output is a terminal. */
  @Option(names = "--terminal")
  private boolean terminal;

  /** Whether to stop after the first round with errors. */
  @Option(names = "--until-wrong")
  private boolean untilWrong;

  /** Exits with 3 if there were errors; 1 and 2 mean that the test could not start. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new Torture()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    Awaitility.setDefaultTimeout(TIMEOUT);
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Files.createDirectories(directory);
    if (ownNamespaces && !directory.toRealPath().startsWith("/dev/shm")) {
      // libfaketime leaves files there when its process is killed.
      var _ = Commands.works("mount", "-t", "tmpfs", "tmpfs", "/dev/shm");
    }
    Means means = Means.find(ownNamespaces, directory);
    means.missing().forEach(it -> System.out.println("Not tested here: " + it));
    Path page = directory.resolve("report.html");
    Report report = new Report(page, "KittenFS torture test");
    Summary summary = new Summary(terminal);
    long end = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
    long left = Duration.ofMinutes(minutes).toNanos();
    for (long next = seed;
        left > MIN_DURATION.toNanos() && !(untilWrong && !summary.hasPassed());
        next++) {
      Duration faults = Duration.ofNanos(Math.min(left, FAULTS.toNanos()));
      report.add(play(next, faults, means, summary));
      left = end - System.nanoTime();
    }
    System.out.println(summary.verdict());
    System.out.println("Report: " + page);
    return summary.hasPassed() ? 0 : WRONG;
  }

  private RoundResult play(long number, Duration faults, Means means, Summary summary)
      throws IOException {
    int copies = replicas == null ? number % 2 == 0 ? 1 : 3 : replicas;
    Path place = Files.createDirectory(directory.resolve("seed-" + number));
    RoundResult result;
    try (Slowdown slowdown = new Slowdown()) {
      result =
          new Round(number, copies, means, slowdown, what -> summary.progress(number, what))
              .play(place, faults);
      summary.add(result, slowdown.factor());
    }
    if (Summary.hasPassed(result)) {
      MoreFiles.deleteRecursively(place, RecursiveDeleteOption.ALLOW_INSECURE);
    }
    return result;
  }
}
